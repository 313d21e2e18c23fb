/** Moves ended cases out of the database, and answers Operaton's history queries from the ledger (ADR 0062). */
package org.chancery.engine.archive;
