package org.chancery.engine.routing;

import org.chancery.engine.Operations;

/** The operations of all shards. */
public record RoutedOperations(RunningShards shards) implements Operations {}
