/** The shards of a node, as a module sees them. */
@NullMarked
package org.chancery.engine.spi.shard;

import org.jspecify.annotations.NullMarked;
