/** Writes and reads the transitions of ledger records. */
@NullMarked
package org.chancery.engine.spi.record;

import org.jspecify.annotations.NullMarked;
