package org.chancery.engine.operaton;

import java.util.concurrent.atomic.AtomicLong;

/** The number of process engines that this JVM has built for nodes, shards, sandboxes and history. Tests limit it. */
public final class ProcessEngineCount {

    private static final AtomicLong BUILT = new AtomicLong();

    private ProcessEngineCount() {}

    public static void increment() {
        BUILT.incrementAndGet();
    }

    public static long get() {
        return BUILT.get();
    }
}
