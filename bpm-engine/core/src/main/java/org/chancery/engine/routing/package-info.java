/**
 * The engine's services across all shards (ADR 0028). Calls for a case, task or definition go to its shard, and lists
 * are merged. Authorisation happens in the shards, never here.
 */
package org.chancery.engine.routing;
