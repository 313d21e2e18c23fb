/** The rules that a module adds to the checks of witnesses. */
package org.chancery.engine.spi.conformance;
