package org.chancery.engine.deployment;

import java.sql.Connection;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.command.ServiceInvoker;

/** Decides when the bundled services and approved releases are deployed, in one shard. Thread-safe. */
public interface ReleaseScheduler {

    /** Deploys the bundled services, except those that would replace the office's own versions. */
    void deployBundled();

    /** Deploys due releases on the main shard's leader. Costs one short query if none is due. */
    void deployDue();

    /**
     * Ensures that due releases are deployed, after an application was rejected by a possibly outdated version. Must be
     * called outside a transaction.
     *
     * @return whether any release was due
     * @throws EngineException.NotCurrent if the main shard's leader did not deploy it in time
     */
    boolean awaitDueDeployments();

    /**
     * Returns whether the version is neither replaced nor due to be. Called at the end of a submission's transaction.
     */
    boolean isStillActive(Connection connection, ModelRevisionRef.DeployedVersion version);

    /** Returns the leader's background task that moves running cases to the versions that releases have deployed. */
    Runnable newMigrationTask();

    /** Returns the interceptor that records denied attempts to deploy. */
    ServiceInvoker recordDenials(ServiceInvoker next);
}
