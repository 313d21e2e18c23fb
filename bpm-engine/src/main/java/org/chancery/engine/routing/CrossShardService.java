package org.chancery.engine.routing;

/**
 * The base of the methods of a service that span shards. Declare a public interface that extends both this and the
 * service, and override those methods as default methods. {@link ShardRouter} handles all the others.
 */
public interface CrossShardService {

    /** Returns this node's shards. Supplied by the engine. */
    DefaultShardRegistry shards();
}
