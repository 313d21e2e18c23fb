package org.chancery.testkit;

/** Counts the process engines that this JVM has started. The engine's test kit provides it as a service. */
public interface EngineCounter {

    long startedEngines();
}
