package org.chancery.engine.spi.sql;

import java.sql.Connection;
import java.sql.SQLException;

/** Reads from the projection. It must not write, close the connection, or wait for a lock in the database. */
@FunctionalInterface
public interface ProjectionQuery<T> {
    T run(Connection projection) throws SQLException;
}
