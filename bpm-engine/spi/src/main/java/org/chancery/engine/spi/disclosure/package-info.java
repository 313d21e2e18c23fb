/** The gate that a module asks before it shows personal or closed data. */
@NullMarked
package org.chancery.engine.spi.disclosure;

import org.jspecify.annotations.NullMarked;
