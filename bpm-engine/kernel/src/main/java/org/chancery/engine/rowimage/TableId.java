package org.chancery.engine.rowimage;

/**
 * Identifies a table in ledger records. Adding or removing a module does not change the ids of other modules' tables.
 *
 * @param module the module that owns the table, see {@link SchemaModules}
 * @param number the table's position in its module, from 0: ordered by the version that added it, then by name
 */
public record TableId(String module, int number) {}
