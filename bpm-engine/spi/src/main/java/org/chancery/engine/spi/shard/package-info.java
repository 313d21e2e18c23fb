/** The shards of a node, as a module sees them. */
package org.chancery.engine.spi.shard;
