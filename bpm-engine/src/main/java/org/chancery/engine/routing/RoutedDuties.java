package org.chancery.engine.routing;

import org.chancery.engine.Duties;

/** The duties of all shards. */
public record RoutedDuties(RunningShards shards) implements Duties {}
