package org.chancery.engine.casework;

import java.util.concurrent.atomic.AtomicBoolean;

/** Deploys new or changed services once: at start-up, or when a standby first becomes leader. */
public final class Deploying {

    private final Runnable deployment;
    private final AtomicBoolean done = new AtomicBoolean();

    public Deploying(Runnable deployment) {
        this.deployment = deployment;
    }

    public void once() {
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

    public void onceInBackground() {
        if (!done.get()) {
            Thread.ofPlatform().daemon().name("deploy-services").start(this::once);
        }
    }
}
