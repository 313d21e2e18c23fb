/**
 * Coordination between shards (ADR 0028). Every node replicates all shards, so shards read each other locally. Global
 * data is in the main shard: the jurisdiction map, the models and the registers.
 */
package org.chancery.engine.shard;
