/** The interface through which a module registers its services and background tasks. Start here. */
@NullMarked
package org.chancery.engine.spi.module;

import org.jspecify.annotations.NullMarked;
