/** Transactions, and SQL on a module's own tables. */
package org.chancery.engine.spi.sql;
