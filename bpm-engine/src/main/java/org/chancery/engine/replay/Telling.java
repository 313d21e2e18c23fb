package org.chancery.engine.replay;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.gate.GatedDataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells whoever hangs on the gate how it stands. Used by the keeper's thread, but for {@link #attach}. */
final class Telling {

    private static final Logger LOG = LoggerFactory.getLogger(Telling.class);

    private final GatedDataSource gated;
    private volatile Keeper.Dependants dependants;
    private boolean toldOpen;
    private boolean staleLocks;
    private Optional<Thread> closing = Optional.empty();

    Telling(GatedDataSource gated) {
        this.gated = gated;
    }

    /** Told from the next turn on. */
    void attach(Keeper.Dependants newDependants) {
        dependants = newDependants;
    }

    void replayed(Set<String> tables) {
        Keeper.Dependants told = dependants;
        if (told != null) {
            told.replayed(tables);
        }
    }

    /** The gate has opened anew: nobody of before holds a job. */
    void newEpoch() {
        staleLocks = true;
    }

    /** The gate is open. Not told before whatever ran behind the closed gate has ended: the locks are its own. */
    void opened() {
        if (closing.map(Thread::isAlive).orElse(false)) {
            return;
        }
        if (staleLocks) {
            staleLocks = false;
            releaseJobLocks();
        }
        Keeper.Dependants told = dependants;
        if (told != null && !toldOpen) {
            toldOpen = true;
            told.opened();
        }
    }

    /** The gate is closed. */
    void closed() {
        if (toldOpen) {
            toldOpen = false;
            closing = Optional.of(
                    Thread.ofPlatform().name("gate-closing").daemon().start(dependants::closed));
        }
    }

    /** Locks belong to threads that are gone: of a dead leader, or of this node before the gate closed. */
    private void releaseJobLocks() {
        try (Connection connection = gated.getConnection()) {
            connection.setAutoCommit(false);
            try (PreparedStatement release = connection.prepareStatement("update ACT_RU_JOB set LOCK_OWNER_ = null,"
                    + " LOCK_EXP_TIME_ = null where LOCK_OWNER_ is not null or LOCK_EXP_TIME_ is not null")) {
                release.executeUpdate();
            }
            connection.commit();
        } catch (SQLException e) {
            LOG.warn("Job locks were not released; they will expire", e);
        }
    }
}
