package org.chancery.engine.routing;

import org.chancery.engine.Ratings;

/** The ratings of all shards. */
public record RoutedRatings(RunningShards shards) implements Ratings {}
