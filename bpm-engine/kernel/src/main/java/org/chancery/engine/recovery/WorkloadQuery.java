package org.chancery.engine.recovery;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import javax.sql.DataSource;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.NodeWorkload;
import org.chancery.engine.spi.sql.DatabaseOutageClassifier;

/** Counts a node's pending work. */
public final class WorkloadQuery {

    /** A case is a root process instance. */
    private static final String COUNT = """
            select (select count(*) from ACT_RU_EXECUTION
                     where PARENT_ID_ is null and SUPER_EXEC_ is null),
                   (select count(*) from ACT_RU_JOB
                     where RETRIES_ > 0 and SUSPENSION_STATE_ = 1 and (DUEDATE_ is null or DUEDATE_ <= ?)),
                   (select count(*) from ACT_RU_INCIDENT)""";

    private WorkloadQuery() {}

    /**
     * Bypasses the gate, so it also works while the gate is closed.
     *
     * @param database the ungated database
     * @throws EngineException if the database is unavailable
     */
    public static NodeWorkload count(Instant now, DataSource database) {
        try (Connection connection = database.getConnection()) {
            try {
                return read(now, connection);
            } finally {
                connection.rollback();
            }
        } catch (SQLException e) {
            throw translate(e);
        }
    }

    /** Counts in a running transaction. */
    public static NodeWorkload count(Instant now, Connection connection) {
        try {
            return read(now, connection);
        } catch (SQLException e) {
            throw translate(e);
        }
    }

    private static NodeWorkload read(Instant now, Connection connection) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(COUNT)) {
            query.setTimestamp(1, Timestamp.from(now));
            try (ResultSet row = query.executeQuery()) {
                row.next();
                return new NodeWorkload(row.getLong(1), row.getLong(2), row.getLong(3));
            }
        }
    }

    private static EngineException translate(SQLException e) {
        return DatabaseOutageClassifier.classify(e)
                .orElseGet(() -> new EngineException.Failed("the workload could not be counted", e));
    }
}
