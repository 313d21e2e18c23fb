package org.chancery.engine.routing;

import org.chancery.engine.Statistics;

/** The statistics of all shards. */
public record RoutedStatistics(RunningShards shards) implements Statistics {}
