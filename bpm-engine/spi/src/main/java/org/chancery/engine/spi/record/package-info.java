/** Writes and reads the transitions of ledger records. */
package org.chancery.engine.spi.record;
