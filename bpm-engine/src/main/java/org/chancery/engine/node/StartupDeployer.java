package org.chancery.engine.node;

import java.util.concurrent.atomic.AtomicBoolean;
import org.chancery.engine.DaemonThreads;

/** Deploys new or changed services once: at start-up, or when a standby first becomes leader. */
public final class StartupDeployer {

    private final Runnable deployment;
    private final AtomicBoolean done = new AtomicBoolean();

    public StartupDeployer(Runnable deployment) {
        this.deployment = deployment;
    }

    public void deployOnce() {
        if (done.compareAndSet(false, true)) {
            boolean deployed = false;
            try {
                deployment.run();
                deployed = true;
            } finally {
                done.set(deployed); // after a failure, retry when the gate next opens
            }
        }
    }

    public void deployOnceAsync() {
        if (!done.get()) {
            DaemonThreads.named("deploy-services").start(this::deployOnce);
        }
    }
}
