/** The rules that a module adds to the checks of witnesses. */
@NullMarked
package org.chancery.engine.spi.conformance;

import org.jspecify.annotations.NullMarked;
