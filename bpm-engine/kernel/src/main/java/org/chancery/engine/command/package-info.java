/**
 * The path of every service call (ADR 0057). A proxy turns the call into a value and passes it along a chain of
 * interceptors: route to the shard, forward to the leader, deduplicate, translate exceptions, record denials, execute.
 */
package org.chancery.engine.command;
