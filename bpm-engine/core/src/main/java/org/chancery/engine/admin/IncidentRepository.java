package org.chancery.engine.admin;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.api.admin.ProcessAdminService.Cause;
import org.chancery.engine.api.admin.ProcessAdminService.Incident;
import org.chancery.engine.api.admin.ProcessAdminService.Source;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.engine.task.UnclaimableTaskMonitor;

/** Queries the engine's root cause incidents, ignoring the copies propagated to calling processes. */
record IncidentRepository(Connection connection) {

    private static final String ELEMENT = "coalesce(i.FAILED_ACTIVITY_ID_, i.ACTIVITY_ID_, '')";
    private static final String FAILURE = "coalesce(i.INCIDENT_MSG_, '')";
    private static final String FROM = " from ACT_RU_INCIDENT i join ACT_RE_PROCDEF d on d.ID_ = i.PROC_DEF_ID_";
    private static final String ORIGINAL = " where i.ID_ = i.ROOT_CAUSE_INCIDENT_ID_";

    /** An incident with its cause id and root process instance id, which is empty if no instance has started. */
    record IncidentRow(Incident incident, String cause, String root) {}

    /** Returns the causes, unordered and without notes. */
    List<Cause> findCauses() {
        return Jdbc.query(
                connection,
                "select KEY_, ELEMENT_, TYPE_, FAILURE_, max(DEFINITION_), count(*), min(AT_), max(AT_) from (select d.KEY_, "
                        + ELEMENT + " ELEMENT_, i.INCIDENT_TYPE_ TYPE_, " + FAILURE
                        + " FAILURE_, d.ID_ DEFINITION_, i.INCIDENT_TIMESTAMP_ AT_" + FROM + ORIGINAL
                        + ") x group by KEY_, ELEMENT_, TYPE_, FAILURE_",
                row -> new Cause(
                        cause(row),
                        row.getString(1),
                        row.getString(5),
                        row.getString(2),
                        source(row),
                        row.getString(4),
                        row.getLong(6),
                        row.getTimestamp(7).toInstant(),
                        row.getTimestamp(8).toInstant(),
                        Optional.empty()));
    }

    Optional<Cause> cause(String id) {
        return findCauses().stream().filter(cause -> cause.id().equals(id)).findFirst();
    }

    /** Returns the incidents of a cause, oldest first. */
    List<Incident> findByCause(Cause cause, int limit) {
        return query(
                        "d.KEY_ = ? and " + ELEMENT + " = ? and " + FAILURE + " = ?"
                                + " order by i.INCIDENT_TIMESTAMP_, i.ID_ fetch first ? rows only",
                        cause.service(),
                        cause.element(),
                        cause.failure(),
                        limit)
                .stream()
                .map(IncidentRow::incident)
                .toList();
    }

    List<Incident> findByCase(String rootId) {
        return query("e.ROOT_PROC_INST_ID_ = ?", rootId).stream()
                .map(IncidentRow::incident)
                .sorted(Comparator.comparing(Incident::at))
                .toList();
    }

    Optional<IncidentRow> findById(String id) {
        return query("i.CONFIGURATION_ = ?", id).stream().findFirst();
    }

    private List<IncidentRow> query(String condition, Object... values) {
        return Jdbc.query(
                connection,
                "select d.KEY_, " + ELEMENT + ", i.INCIDENT_TYPE_, " + FAILURE
                        + ", i.CONFIGURATION_, c.NUMBER_, i.INCIDENT_TIMESTAMP_, e.ROOT_PROC_INST_ID_" + FROM
                        + " left join ACT_RU_EXECUTION e on e.ID_ = i.PROC_INST_ID_"
                        + " left join CH_CASE c on c.ROOT_ID_ = e.ROOT_PROC_INST_ID_" + ORIGINAL + " and " + condition,
                row -> new IncidentRow(
                        new Incident(
                                row.getString(5),
                                Objects.toString(row.getString(6), ""),
                                row.getString(2),
                                source(row),
                                row.getTimestamp(7).toInstant()),
                        cause(row),
                        Objects.toString(row.getString(8), "")),
                values);
    }

    /** Derives the cause id from the first four columns, so it is the same on every node and shard. */
    private static String cause(ResultSet row) throws SQLException {
        String all = String.join("\n", row.getString(1), row.getString(2), row.getString(3), row.getString(4));
        return RecordId.format(UUID.nameUUIDFromBytes(all.getBytes(StandardCharsets.UTF_8)));
    }

    private static Source source(ResultSet row) throws SQLException {
        return switch (row.getString(3)) {
            case "failedJob" -> Source.JOB;
            case "failedExternalTask" -> Source.WORKER;
            case UnclaimableTaskMonitor.INCIDENT -> Source.TASK;
            default -> Source.MESSAGE;
        };
    }
}
