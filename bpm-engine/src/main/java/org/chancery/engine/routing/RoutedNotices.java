package org.chancery.engine.routing;

import org.chancery.engine.Notices;

/** The notices of all shards. */
public record RoutedNotices(RunningShards shards) implements Notices {}
