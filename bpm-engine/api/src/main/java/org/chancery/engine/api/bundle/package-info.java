/** A service as a node receives it at start: its files, handlers and field checks. */
@NullMarked
package org.chancery.engine.api.bundle;

import org.jspecify.annotations.NullMarked;
