/** Transactions, and SQL on a module's own tables. */
@NullMarked
package org.chancery.engine.spi.sql;

import org.jspecify.annotations.NullMarked;
