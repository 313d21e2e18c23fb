package org.chancery.engine.routing;

import org.chancery.engine.Papers;

/** The papers of all shards. */
public record RoutedPapers(RunningShards shards) implements Papers {}
