package org.chancery.engine.recovery;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.engine.gate.GatedDataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies the listener when the commit gate opens or closes. Confined to the recovery thread, except {@link #attach}.
 */
final class GateStateNotifier {

    private static final Logger LOG = LoggerFactory.getLogger(GateStateNotifier.class);

    private final GatedDataSource gated;
    private volatile RecoveryCoordinator.GateListener listener;
    private boolean notifiedOpen;
    private boolean staleLocks;
    private Optional<Thread> closing = Optional.empty();

    GateStateNotifier(GatedDataSource gated) {
        this.gated = gated;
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
                    + " LOCK_EXP_TIME_ = null where LOCK_OWNER_ is not null or LOCK_EXP_TIME_ is not null")) {
                release.executeUpdate();
            }
            connection.commit();
        } catch (SQLException e) {
            LOG.warn("Job locks were not released; they will expire", e);
        }
    }
}
