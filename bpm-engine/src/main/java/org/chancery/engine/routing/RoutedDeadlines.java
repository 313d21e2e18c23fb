package org.chancery.engine.routing;

import org.chancery.engine.Deadlines;

/** The deadlines of all shards. */
public record RoutedDeadlines(RunningShards shards) implements Deadlines {}
