/** What a module can read and change of a case within the engine's transaction. */
@NullMarked
package org.chancery.engine.spi.cases;

import org.jspecify.annotations.NullMarked;
