package org.chancery.engine.sla;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToIntBiFunction;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.NextAction;
import org.chancery.engine.api.sla.SlaService.WaitState;
import org.chancery.engine.api.sla.SlaService.WaitState.Reason;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.nextaction.NextActionReader;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.engine.waiting.WaitingStepBehavior;
import org.operaton.bpm.engine.impl.persistence.entity.SuspensionState;

/** Determines what a running case is waiting for, from its tokens and the department's queue. */
record WaitStateReader(
        Connection connection, DeploymentResourceCache files, ToIntBiFunction<String, String> queuePosition) {

    /** Only process instance executions store their root id. */
    private static final String OF_CASE = " join ACT_RU_EXECUTION e on e.ID_ = t.EXECUTION_ID_"
            + " join ACT_RU_EXECUTION p on p.ID_ = e.PROC_INST_ID_ where p.ROOT_PROC_INST_ID_ = ?";

    private static final int SUSPENDED = SuspensionState.SUSPENDED.getStateCode();

    private record OpenStep(
            String id, Reason reason, String definitionId, String element, String group, Optional<Instant> due) {}

    /** Returns a supplier to call after the transaction, because counting the in-memory queue may block. */
    Supplier<WaitState> read(Actor actor, CaseEntity caseEntity) {
        List<OpenStep> tasks = findTasks(caseEntity).stream()
                .filter(task -> !files.process(task.definitionId())
                        .steps()
                        .get(task.element())
                        .optional())
                .toList();
        Map<String, List<NextAction>> actions = new NextActionReader(connection, files).findAll(caseEntity);
        Optional<String> awaited = Stream.concat(Stream.of(actor.personId()), actions.keySet().stream())
                .filter(actions::containsKey)
                .findFirst();
        OpenStep open = findStep("ACT_RU_INCIDENT", "ACTIVITY_ID_", Reason.STUCK, caseEntity)
                .or(() -> awaited.map(
                        person -> toStep(actions.get(person).getFirst(), person.equals(caseEntity.applicant()))))
                .or(() -> tasks.stream().min(Comparator.comparing(OpenStep::reason)))
                .or(() -> findStep("ACT_RU_EXT_TASK", "ACT_ID_", Reason.SYSTEM, caseEntity))
                .orElse(new OpenStep("", Reason.SYSTEM, caseEntity.definitionId(), "", "", Optional.empty()));
        Reason reason = isSuspended(caseEntity) ? Reason.SUSPENDED : open.reason();
        boolean mine = actor.personId().equals(awaited.orElse(caseEntity.applicant()))
                && (open.reason() != Reason.PARTY || !actor.personId().equals(caseEntity.applicant()));
        boolean request = awaited.filter(
                        person -> actions.get(person).getFirst().kind() == NextAction.Kind.REQUEST)
                .isPresent();
        String template =
                request ? WaitState.REQUEST : reason == Reason.SYSTEM ? findTemplate(caseEntity, open.element()) : "";
        return () -> new WaitState(
                reason,
                open.definitionId(),
                open.element(),
                files.process(open.definitionId()).names().getOrDefault(open.element(), ""),
                open.group(),
                reason == Reason.QUEUE ? queuePosition.applyAsInt(open.id(), open.group()) : 0,
                tasks.size() - (tasks.stream().anyMatch(task -> task.element().equals(open.element())) ? 1 : 0),
                open.due(),
                mine,
                template);
    }

    private static OpenStep toStep(NextAction action, boolean ofApplicant) {
        Reason reason = ofApplicant && action.kind() != NextAction.Kind.INVITATION ? Reason.APPLICANT : Reason.PARTY;
        return new OpenStep(action.id(), reason, action.definitionId(), action.element(), "", action.due());
    }

    private String findTemplate(CaseEntity caseEntity, String element) {
        return Jdbc.strings(
                        connection,
                        "select t.TOPIC_NAME_ from ACT_RU_EXT_TASK t" + OF_CASE + " and t.ACT_ID_ = ?",
                        caseEntity.rootId(),
                        element)
                .stream()
                .flatMap(topic -> WaitingStepBehavior.findTemplate(topic).stream())
                .findFirst()
                .orElse("");
    }

    private boolean isSuspended(CaseEntity caseEntity) {
        return Jdbc.query(
                        connection,
                        "select SUSPENSION_STATE_ from ACT_RU_EXECUTION where ID_ = ?",
                        row -> row.getInt(1),
                        caseEntity.rootId())
                .contains(SUSPENDED);
    }

    /** Returns the open tasks, least urgent first, since that one will be completed last. */
    private List<OpenStep> findTasks(CaseEntity caseEntity) {
        return Jdbc.query(
                connection,
                "select t.ID_, t.PROC_DEF_ID_, t.TASK_DEF_KEY_, t.ASSIGNEE_, t.DUE_DATE_, (select min(l.GROUP_ID_) from"
                        + " ACT_RU_IDENTITYLINK l where l.TASK_ID_ = t.ID_ and l.TYPE_ = 'candidate') as GROUP_"
                        + " from ACT_RU_TASK t" + OF_CASE
                        + " order by t.DUE_DATE_ desc nulls first, t.TASK_DEF_KEY_, t.ID_",
                WaitStateReader::mapTask,
                caseEntity.rootId());
    }

    private static OpenStep mapTask(ResultSet row) throws SQLException {
        String group = Objects.requireNonNullElse(row.getString("GROUP_"), "");
        Reason staffReason = row.getString("ASSIGNEE_") == null ? Reason.QUEUE : Reason.IN_PROGRESS;
        return new OpenStep(
                row.getString("ID_"),
                group.isEmpty() ? Reason.APPLICANT : staffReason,
                row.getString("PROC_DEF_ID_"),
                row.getString("TASK_DEF_KEY_"),
                group,
                Optional.ofNullable(row.getTimestamp("DUE_DATE_")).map(Timestamp::toInstant));
    }

    private Optional<OpenStep> findStep(String table, String element, Reason reason, CaseEntity caseEntity) {
        return Jdbc.first(
                connection,
                "select e.PROC_DEF_ID_, t." + element + " from " + table + " t" + OF_CASE + " order by t.ID_",
                row -> new OpenStep(
                        "",
                        reason,
                        row.getString(1),
                        Objects.requireNonNullElse(row.getString(2), ""),
                        "",
                        Optional.empty()),
                caseEntity.rootId());
    }
}
