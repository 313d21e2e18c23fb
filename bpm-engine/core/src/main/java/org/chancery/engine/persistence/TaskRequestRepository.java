package org.chancery.engine.persistence;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.api.task.StandardActionService.Kind;
import org.chancery.engine.api.task.StandardActionService.State;
import org.chancery.engine.spi.sql.Jdbc;

/** Accesses {@code CH_TASK_REQUEST}. Writers must {@linkplain CaseRepository#lock lock} the case. Lists are oldest first. */
public record TaskRequestRepository(Connection connection) {

    /**
     * @param id also the id of the comment with its text
     * @param stored never {@link State#EXPIRED}, which follows from the date
     * @param corrected the keys of the form fields that the answer has changed
     */
    public record TaskRequest(
            String id,
            String taskId,
            String element,
            Kind kind,
            State stored,
            String to,
            Instant at,
            Optional<Instant> due,
            Optional<Instant> closedAt,
            Optional<String> answerId,
            List<String> corrected) {

        public State state(Instant now) {
            return stored == State.OPEN && due.filter(now::isAfter).isPresent() ? State.EXPIRED : stored;
        }

        public boolean awaitsApplicant(Instant now) {
            return kind == Kind.APPLICANT && state(now) == State.OPEN;
        }
    }

    public List<TaskRequest> findByTask(String taskId) {
        return query("TASK_ID_ = ?", taskId);
    }

    /** Includes the requests of tasks that have ended. */
    public List<TaskRequest> findByCase(String caseNumber) {
        return query("CASE_NUMBER_ = ?", caseNumber);
    }

    public List<TaskRequest> findOfOpenTasks(String caseNumber) {
        return query("CASE_NUMBER_ = ? and exists (select 1 from ACT_RU_TASK t where t.ID_ = r.TASK_ID_)", caseNumber);
    }

    private List<TaskRequest> query(String condition, String value) {
        String sql = "select r.* from CH_TASK_REQUEST r where " + condition + " order by NUMBER_";
        return Jdbc.query(connection, sql, TaskRequestRepository::mapRow, value);
    }

    public void add(String caseNumber, TaskRequest request) {
        Jdbc.update(
                connection,
                "insert into CH_TASK_REQUEST (CASE_NUMBER_, NUMBER_, ID_, TASK_ID_, ELEMENT_, KIND_, STATE_, TO_, AT_,"
                        + " DUE_AT_) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                caseNumber,
                findByCase(caseNumber).size() + 1,
                request.id(),
                request.taskId(),
                request.element(),
                request.kind(),
                request.stored(),
                request.to(),
                request.at(),
                request.due());
    }

    public void close(String caseNumber, String id, State result, Instant at, Optional<String> answerId) {
        Jdbc.update(
                connection,
                "update CH_TASK_REQUEST set STATE_ = ?, CLOSED_AT_ = ?, ANSWER_ID_ = ? where CASE_NUMBER_ = ? and ID_ = ?",
                result,
                at,
                answerId.orElse(null),
                caseNumber,
                id);
    }

    public void setCorrected(String caseNumber, String id, List<String> fields) {
        String sql = "update CH_TASK_REQUEST set CORRECTED_ = ? where CASE_NUMBER_ = ? and ID_ = ?";
        Jdbc.update(connection, sql, String.join(" ", fields), caseNumber, id);
    }

    private static TaskRequest mapRow(ResultSet row) throws SQLException {
        return new TaskRequest(
                row.getString("ID_"),
                row.getString("TASK_ID_"),
                row.getString("ELEMENT_"),
                Kind.valueOf(row.getString("KIND_")),
                State.valueOf(row.getString("STATE_")),
                row.getString("TO_"),
                Jdbc.instant(row, "AT_").orElseThrow(),
                Jdbc.instant(row, "DUE_AT_"),
                Jdbc.instant(row, "CLOSED_AT_"),
                Optional.ofNullable(row.getString("ANSWER_ID_")),
                Stream.ofNullable(row.getString("CORRECTED_"))
                        .flatMap(keys -> Stream.of(keys.split(" ")))
                        .toList());
    }
}
