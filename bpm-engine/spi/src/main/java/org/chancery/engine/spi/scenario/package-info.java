/** The sentences that a module adds to the scenario language. */
@NullMarked
package org.chancery.engine.spi.scenario;

import org.jspecify.annotations.NullMarked;
