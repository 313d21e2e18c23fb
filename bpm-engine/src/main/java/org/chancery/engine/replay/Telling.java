package org.chancery.engine.replay;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.gate.GatedDataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies the listener when the commit gate opens or closes. Confined to the recovery thread, except {@link #attach}.
 */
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

    /** Sets the listener, which is notified from the next iteration on. */
    void attach(Keeper.Dependants newDependants) {
        dependants = newDependants;
    }

    void replayed(Set<String> tables) {
        Keeper.Dependants told = dependants;
        if (told != null) {
            told.replayed(tables);
        }
    }

    /** Marks existing job locks as stale after the gate has reopened. */
    void newEpoch() {
        staleLocks = true;
    }

    /**
     * Notifies that the gate is open. Deferred until the close callback has ended, since its jobs still own their
     * locks.
     */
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

    /** Notifies that the gate is closed, on a separate thread. */
    void closed() {
        if (toldOpen) {
            toldOpen = false;
            closing = Optional.of(
                    Thread.ofPlatform().name("gate-closing").daemon().start(dependants::closed));
        }
    }

    /** Releases stale locks, held by a former leader or by this node before the gate closed. */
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
