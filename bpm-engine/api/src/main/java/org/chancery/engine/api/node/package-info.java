/** A node's engine: its configuration, its services, its shards and its place in the cluster. */
package org.chancery.engine.api.node;
