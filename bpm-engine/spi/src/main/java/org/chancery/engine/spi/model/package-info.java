/** Parsed processes, and the checks that a module adds to a deployment. */
@NullMarked
package org.chancery.engine.spi.model;

import org.jspecify.annotations.NullMarked;
