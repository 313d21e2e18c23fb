package org.chancery.engine.spi.sql;

import java.sql.Connection;
import java.util.ServiceLoader;

/** Decides what becomes of a row that a query cannot read. The engine implements it. Thread-safe. */
public interface UnreadableRowHandler {

    UnreadableRowHandler INSTANCE = ServiceLoader.load(
                    UnreadableRowHandler.class, UnreadableRowHandler.class.getClassLoader())
            .findFirst()
            .orElseThrow();

    /**
     * Throws the failure, unless the ledger is shared. There, any organisation can put nonsense into a row that it owns,
     * and that must not break the others' queries. Leaving the row out is safe, because its owner could have deleted it.
     */
    void onUnreadableRow(Connection connection, RuntimeException failure);
}
