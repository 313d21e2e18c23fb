package org.chancery.startup;

/** Adds texts to the console, as a bean. A feature names its bundles in its {@code EngineModule} instead. */
public record MessageBundleName(String baseName) {}
