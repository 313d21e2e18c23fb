/** FEEL expressions and DMN decisions. */
@NullMarked
package org.chancery.engine.spi.expression;

import org.jspecify.annotations.NullMarked;
