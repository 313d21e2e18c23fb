package org.chancery.engine.spi.cases;

import java.sql.Connection;
import java.util.List;
import java.util.function.Function;
import org.chancery.engine.spi.sql.ProjectionQuery;

/** Runs SQL across open and archived cases (ADR 0062), within one transaction. */
public interface ProjectionReader {

    /** Returns the current transaction's connection. */
    Connection database();

    /** Runs SQL on the projection, which has open and archived cases, and all changes but this transaction's own. */
    <T> T query(ProjectionQuery<T> query);

    /**
     * Runs a query on the database and, if it finds nothing, on the projection. Use it to find the case of a key that
     * never changes.
     */
    <T> List<T> queryWithDatabase(Function<Connection, List<T>> query);
}
