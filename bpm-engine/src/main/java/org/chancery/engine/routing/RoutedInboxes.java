package org.chancery.engine.routing;

import org.chancery.engine.Inboxes;

/** The inboxes of all shards. */
public record RoutedInboxes(RunningShards shards) implements Inboxes {}
