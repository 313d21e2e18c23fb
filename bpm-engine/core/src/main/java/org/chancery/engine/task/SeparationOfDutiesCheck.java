package org.chancery.engine.task;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.identity.ActorContext;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.spi.sql.Jdbc;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/**
 * Enforces the four-eyes principle in a case: no person may perform two steps that a model separates. A step performed
 * by a substitute counts for both people. A manual modification or migration could skip any step, so it conflicts with
 * all separated steps. No role is exempt.
 */
final class SeparationOfDutiesCheck {

    /**
     * Begins the pseudo element id of a manual modification or migration. The number of staff tasks that other people
     * had completed by then follows, except in rows of version 1.0.0.
     */
    private static final String INTERVENTION = "*";

    /** The pseudo person id that marks a step as void, because the case was sent back over it. */
    private static final String VOID = "-";

    /** The pseudo element id of a migration that skipped nothing. It needs no review. */
    static final String EQUIVALENT_MIGRATION = INTERVENTION + "equivalent";

    /** The same for a migration that a release has approved. */
    static final String RELEASED_MIGRATION = INTERVENTION + "released";

    record Involvement(ProcessStepRef step, String person) {

        boolean isIntervention() {
            return step.element().startsWith(INTERVENTION);
        }

        /** Returns whether it is an intervention after which nobody else has completed a staff task. */
        boolean isUnreviewed(List<String> performers) {
            return step.element().equals(INTERVENTION + countOthers(performers, person));
        }
    }

    private final ExecutionEntity execution;
    private final SeparatedSteps separated;
    private final String process;

    /** Loaded lazily; most models never need it. */
    private List<Involvement> involvements;

    SeparationOfDutiesCheck(ExecutionEntity execution) {
        this.execution = execution;
        this.separated = new SeparatedSteps(execution);
        this.process = execution.getProcessDefinition().getKey();
    }

    Set<ProcessStepRef> separatedFrom(ProcessStepRef step) {
        return separated.separatedFrom(step);
    }

    /** Returns whether the step is separated from any other. */
    boolean appliesTo(String element) {
        return separated.contains(new ProcessStepRef(process, element));
    }

    boolean excludes(String element, String personId) {
        Set<ProcessStepRef> others = separated.separatedFrom(new ProcessStepRef(process, element));
        return !others.isEmpty()
                && involvementsOf(personId)
                        .anyMatch(involvement -> involvement.isIntervention() || others.contains(involvement.step()));
    }

    /** @param onBehalfOf equal to the actor unless they act as a substitute */
    void requireNotExcluded(String element, String actor, String onBehalfOf) {
        if (excludes(element, actor)) {
            throw new NotPermitted("task.four-eyes", Map.of());
        }
        if (excludes(element, onBehalfOf)) {
            throw new NotPermitted("task.four-eyes-substitute", Map.of());
        }
    }

    /** Checks and records a step's performer. Every entry point passes through here. */
    void onStepCompleted(String element, String actor, String onBehalfOf) {
        if (appliesTo(element) || mayApplyLater()) {
            String caseKey = CaseLock.acquire(execution);
            involvements = null;
            requireNotExcluded(element, actor, onBehalfOf);
            record(caseKey, new Involvement(new ProcessStepRef(process, element), actor));
            record(caseKey, new Involvement(new ProcessStepRef(process, element), onBehalfOf));
            if (involvements.remove(voidMark(new ProcessStepRef(process, element)))) {
                String sql = "delete from CH_STEP_PARTICIPANT where CASE_ = ? and PROCESS_ = ? and ELEMENT_ = ?"
                        + " and PERSON_ID_ = ?";
                Jdbc.update(TaskAuthorizationSession.connection(), sql, caseKey, process, element, VOID);
            }
        }
    }

    /** Makes these steps count as no approval until they are done again. Their performers stay excluded from others. */
    void voidSteps(List<String> elements) {
        String caseKey = CaseLock.acquire(execution);
        elements.stream()
                .filter(element -> appliesTo(element) || mayApplyLater())
                .forEach(element -> record(caseKey, voidMark(new ProcessStepRef(process, element))));
    }

    /**
     * Excludes whoever sends a case back from a step as if they had done it. If they repeated a step that it checks, a
     * small office would have nobody left for this one. The step must be void, so that this is no approval.
     */
    void onSentBack(String element, Set<String> repeated, String person) {
        Set<ProcessStepRef> others = separatedFrom(new ProcessStepRef(process, element));
        if (repeated.stream().anyMatch(step -> others.contains(new ProcessStepRef(process, step)))) {
            record(CaseLock.acquire(execution), new Involvement(new ProcessStepRef(process, element), person));
        }
    }

    boolean isVoid(ProcessStepRef step) {
        return involvements().contains(voidMark(step));
    }

    private static Involvement voidMark(ProcessStepRef step) {
        return new Involvement(step, VOID);
    }

    /**
     * Called before the process is modified or migrated.
     *
     * @param approved the pseudo element id, if it is an approved migration
     */
    void onIntervention(Optional<String> approved) {
        ActorContext.current().map(Actor::personId).ifPresent(person -> {
            String caseKey = CaseLock.acquire(execution);
            if (involvementsOf(person).anyMatch(involvement -> separated.contains(involvement.step()))) {
                throw new NotPermitted("task.four-eyes-modification", Map.of());
            }
            // record it even if no steps are separated yet, because the target version may separate some
            String element = approved.orElseGet(() -> INTERVENTION + countOthers(findStaffPerformers(), person));
            record(caseKey, new Involvement(new ProcessStepRef(process, element), person));
        });
    }

    /** Returns whether nobody else has completed a department's task since some manual change. */
    boolean hasUnreviewedIntervention() {
        return involvements().stream()
                .anyMatch(
                        involvement -> involvement.isIntervention() && involvement.isUnreviewed(findStaffPerformers()));
    }

    private List<String> findStaffPerformers() {
        String root = execution.getRootProcessInstanceId();
        return Stream.concat(
                        CaseHistoryService.findStaffPerformers(TaskAuthorizationSession.connection(), root).stream(),
                        TaskAuthorizationSession.current().performers.getOrDefault(root, List.of()).stream())
                .toList();
    }

    private static long countOthers(List<String> performers, String person) {
        return performers.stream().filter(other -> !other.equals(person)).count();
    }

    /** A called process may get a new version before it starts, which may reference any step. */
    private boolean mayApplyLater() {
        return SeparatedSteps.spansProcesses(execution);
    }

    private void record(String caseKey, Involvement involvement) {
        if (!involvements().contains(involvement)) {
            involvements.add(involvement);
            Jdbc.update(
                    TaskAuthorizationSession.connection(),
                    "insert into CH_STEP_PARTICIPANT (CASE_, PROCESS_, ELEMENT_, PERSON_ID_) values (?, ?, ?, ?)",
                    caseKey,
                    involvement.step().process(),
                    involvement.step().element(),
                    involvement.person());
        }
    }

    private Stream<Involvement> involvementsOf(String personId) {
        return involvements().stream()
                .filter(involvement -> involvement.person().equals(personId));
    }

    List<Involvement> involvements() {
        if (involvements == null) {
            Connection connection = TaskAuthorizationSession.connection();
            involvements = new ArrayList<>(Jdbc.query(
                    connection,
                    "select PROCESS_, ELEMENT_, PERSON_ID_ from CH_STEP_PARTICIPANT where CASE_ = ?",
                    row -> new Involvement(new ProcessStepRef(row.getString(1), row.getString(2)), row.getString(3)),
                    CaseLock.caseKey(execution)));
            // Tasks completed before the model separated them appear only in the engine's history.
            for (var task : CaseHistoryService.findPerformers(connection, execution.getRootProcessInstanceId())) {
                involvements.add(new Involvement(new ProcessStepRef(task.process(), task.element()), task.person()));
            }
        }
        return involvements;
    }
}
