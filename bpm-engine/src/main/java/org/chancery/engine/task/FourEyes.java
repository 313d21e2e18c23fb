package org.chancery.engine.task;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.gate.VersionInForce;
import org.chancery.engine.identity.Acting;
import org.chancery.engine.image.SchemaVersions;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/**
 * Enforces the four-eyes principle in a case: no person may perform two steps that a model separates. A step performed
 * by a substitute counts for both people. A manual modification or migration could skip any step, so it conflicts with
 * all separated steps. No role is exempt.
 */
final class FourEyes {

    /** The pseudo element id of a manual modification or migration. */
    private static final String COURSE = "*";

    private record Hand(Step step, String person) {

        boolean changedCourse() {
            return step.element().equals(COURSE);
        }
    }

    private final ExecutionEntity execution;
    private final StepsApart apart;
    private final String process;

    /** Loaded lazily; most models never need it. */
    private List<Hand> hands;

    FourEyes(ExecutionEntity execution) {
        this.execution = execution;
        this.apart = new StepsApart(execution);
        this.process = execution.getProcessDefinition().getKey();
    }

    /** Returns whether the step is separated from any other. */
    boolean binds(String element) {
        return apart.binds(new Step(process, element));
    }

    boolean bars(String element, String personId) {
        Set<Step> others = apart.from(new Step(process, element));
        return !others.isEmpty()
                && handsOf(personId).anyMatch(hand -> hand.changedCourse() || others.contains(hand.step()));
    }

    /** @param forWhom equal to the actor unless they act as a substitute */
    void refuseBarred(String element, String actor, String forWhom) {
        if (bars(element, actor)) {
            throw new NotPermitted("task.four-eyes", Map.of());
        }
        if (bars(element, forWhom)) {
            throw new NotPermitted("task.four-eyes-deputy", Map.of());
        }
    }

    /** Checks and records a step's performer. Every entry point passes through here. */
    void done(String element, String actor, String forWhom) {
        if (binds(element) || mayBindLater()) {
            String name = CaseLock.take(execution);
            hands = null;
            refuseBarred(element, actor, forWhom);
            note(name, new Hand(new Step(process, element), actor));
            note(name, new Hand(new Step(process, element), forWhom));
        }
    }

    /** Called before the process is modified or migrated. */
    void intervened() {
        Acting.current().map(Actor::personId).ifPresent(person -> {
            String name = CaseLock.take(execution);
            if (handsOf(person).anyMatch(hand -> apart.binds(hand.step()))) {
                throw new NotPermitted("task.four-eyes-course", Map.of());
            }
            // record it even if no steps are separated yet, because the target version may separate some
            note(name, new Hand(new Step(process, COURSE), person));
        });
    }

    /** A called process may get a new version before it starts, which may reference any step. */
    private boolean mayBindLater() {
        return StepsApart.spansProcesses(execution);
    }

    private void note(String name, Hand hand) {
        if (!hands().contains(hand)) {
            hands.add(hand);
            Sql.change(
                    DutySession.connection(),
                    "insert into CH_HAND (CASE_, PROCESS_, ELEMENT_, PERSON_ID_) values (?, ?, ?, ?)",
                    name,
                    hand.step().process(),
                    hand.step().element(),
                    hand.person());
        }
    }

    private Stream<Hand> handsOf(String personId) {
        return hands().stream().filter(hand -> hand.person().equals(personId));
    }

    private List<Hand> hands() {
        if (hands == null) {
            hands = new ArrayList<>(ask(
                    "select PROCESS_, ELEMENT_, PERSON_ID_ from CH_HAND where CASE_ = ?", CaseLock.name(execution)));
            // Tasks completed before the model separated them appear only in the engine's history.
            hands.addAll(ask(
                    "select PROC_DEF_KEY_, TASK_DEF_KEY_, ASSIGNEE_ from ACT_HI_TASKINST where ROOT_PROC_INST_ID_ = ?"
                            + " and DELETE_REASON_ = 'completed' and ASSIGNEE_ is not null",
                    execution.getRootProcessInstanceId()));
        }
        return hands;
    }

    private static List<Hand> ask(String query, String value) {
        return Sql.ask(
                DutySession.connection(),
                query,
                row -> new Hand(new Step(row.getString(1), row.getString(2)), row.getString(3)),
                value);
    }
}
