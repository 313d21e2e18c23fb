package org.chancery.engine.node;

import org.chancery.engine.api.concurrent.DaemonThreads;

/** Deploys new or changed services once: at start-up, or when a standby first becomes leader. */
public final class StartupDeployer {

    private final Runnable deployment;
    private volatile boolean done;

    public StartupDeployer(Runnable deployment) {
        this.deployment = deployment;
    }

    /** Returns when the services are deployed, by this thread or another. After a failure, the next call tries again. */
    public synchronized void deployOnce() {
        if (!done) {
            deployment.run();
            done = true;
        }
    }

    public void deployOnceAsync() {
        if (!done) {
            DaemonThreads.named("deploy-services").start(this::deployOnce);
        }
    }
}
