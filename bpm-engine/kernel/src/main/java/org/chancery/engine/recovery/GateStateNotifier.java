package org.chancery.engine.recovery;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.gate.GatedDataSource;
import org.chancery.engine.spi.cases.OwnedRows;
import org.chancery.ledger.MemberScope;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies the listener when the commit gate opens or closes. Confined to the recovery thread, except {@link #attach}.
 */
final class GateStateNotifier {

    private static final Logger LOG = LoggerFactory.getLogger(GateStateNotifier.class);

    private final GatedDataSource gated;
    private final Supplier<MemberScope> scope;
    private volatile RecoveryCoordinator.GateListener listener;
    private boolean notifiedOpen;
    private boolean staleLocks;
    private Optional<Thread> closing = Optional.empty();

    GateStateNotifier(GatedDataSource gated, Supplier<MemberScope> scope) {
        this.gated = gated;
        this.scope = scope;
    }

    /** Sets the listener, which is notified from the next iteration on. */
    void attach(RecoveryCoordinator.GateListener newListener) {
        listener = newListener;
    }

    void notifyReplayed(Set<String> tables) {
        RecoveryCoordinator.GateListener current = listener;
        if (current != null) {
            current.onReplayed(tables);
        }
    }

    /** Marks existing job locks as stale after the gate has reopened. */
    void onNewEpoch() {
        staleLocks = true;
    }

    /**
     * Notifies that the gate is open. Deferred until the close callback has ended, since its jobs still own their
     * locks.
     */
    void notifyOpened() {
        if (closing.map(Thread::isAlive).orElse(false)) {
            return;
        }
        if (staleLocks) {
            staleLocks = false;
            releaseJobLocks();
        }
        RecoveryCoordinator.GateListener current = listener;
        if (current != null && !notifiedOpen) {
            notifiedOpen = true;
            current.onOpened();
        }
    }

    /** Like {@link #notifyOpened}, for a standby that submits its organisation's records. */
    void notifySubmitting() {
        if (listener != null) {
            staleLocks |= !notifiedOpen;
            notifyOpened();
        }
    }

    /** Notifies that the gate is closed, on a separate thread. */
    void notifyClosed() {
        if (notifiedOpen) {
            notifiedOpen = false;
            closing = Optional.of(DaemonThreads.named("gate-closing").start(listener::onClosed));
        }
    }

    /** Releases stale locks, held by a former leader or by this node before the gate closed. */
    private void releaseJobLocks() {
        try (Connection connection = gated.getConnection()) {
            connection.setAutoCommit(false);
            try (PreparedStatement release = connection.prepareStatement("update ACT_RU_JOB set LOCK_OWNER_ = null,"
                    + " LOCK_EXP_TIME_ = null where (LOCK_OWNER_ is not null or LOCK_EXP_TIME_ is not null)"
                    + OwnedRows.andJob(scope.get()))) {
                release.executeUpdate();
            }
            connection.commit();
        } catch (SQLException e) {
            LOG.warn("Job locks were not released; they will expire", e);
        }
    }
}
