/** FEEL expressions and DMN decisions. */
package org.chancery.engine.spi.expression;
