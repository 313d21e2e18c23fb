package org.chancery.engine.replay;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import javax.sql.DataSource;
import org.chancery.engine.EngineException;
import org.chancery.engine.Workload;
import org.chancery.engine.gate.DatabaseAway;

/** Counts a node's pending work. It bypasses the gate, so it also works while the gate is closed. */
public final class WorkCount {

    /** A case is a root process instance. */
    private static final String COUNT = """
            select (select count(*) from ACT_RU_EXECUTION
                     where PARENT_ID_ is null and SUPER_EXEC_ is null),
                   (select count(*) from ACT_RU_JOB
                     where RETRIES_ > 0 and SUSPENSION_STATE_ = 1 and (DUEDATE_ is null or DUEDATE_ <= ?)),
                   (select count(*) from ACT_RU_INCIDENT)""";

    private WorkCount() {}

    /**
     * @param database the ungated database
     * @throws EngineException if the database is unavailable
     */
    public static Workload at(Instant now, DataSource database) {
        try (Connection connection = database.getConnection();
                PreparedStatement query = connection.prepareStatement(COUNT)) {
            query.setTimestamp(1, Timestamp.from(now));
            try (ResultSet row = query.executeQuery()) {
                row.next();
                return new Workload(row.getLong(1), row.getLong(2), row.getLong(3));
            } finally {
                connection.rollback();
            }
        } catch (SQLException e) {
            throw DatabaseAway.reason(e)
                    .orElseGet(() -> new EngineException.Failed("the workload could not be counted", e));
        }
    }
}
