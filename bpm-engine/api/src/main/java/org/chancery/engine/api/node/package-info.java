/** A node's engine: its configuration, its services, its shards and its place in the cluster. */
@NullMarked
package org.chancery.engine.api.node;

import org.jspecify.annotations.NullMarked;
