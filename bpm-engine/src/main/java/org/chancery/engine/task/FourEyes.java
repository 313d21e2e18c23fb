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
 * Four eyes and separation of duties in one case: nobody has a hand in two steps that the model of one of its processes
 * keeps apart. A step done by a deputy counts for both persons. Changing the course of the case by hand could leave any
 * step out, so it is kept apart from them all. No role is excepted.
 */
final class FourEyes {

    /** In the place of an element: the course was changed by hand. */
    private static final String COURSE = "*";

    private record Hand(Step step, String person) {

        boolean changedCourse() {
            return step.element().equals(COURSE);
        }
    }

    private final ExecutionEntity execution;
    private final StepsApart apart;
    private final String process;

    /** Null until they are needed, which in most models is never. */
    private List<Hand> hands;

    FourEyes(ExecutionEntity execution) {
        this.execution = execution;
        this.apart = new StepsApart(execution);
        this.process = execution.getProcessDefinition().getKey();
    }

    /** Whether this step has to be another person's than some other. */
    boolean binds(String element) {
        return apart.binds(new Step(process, element));
    }

    boolean bars(String element, String personId) {
        Set<Step> others = apart.from(new Step(process, element));
        return !others.isEmpty()
                && handsOf(personId).anyMatch(hand -> hand.changedCourse() || others.contains(hand.step()));
    }

    /** @param forWhom the actor again, if they act for themselves */
    void refuseBarred(String element, String actor, String forWhom) {
        if (bars(element, actor)) {
            throw new NotPermitted("task.four-eyes", Map.of());
        }
        if (bars(element, forWhom)) {
            throw new NotPermitted("task.four-eyes-deputy", Map.of());
        }
    }

    /** A step is being completed: the one place that every way in passes. */
    void done(String element, String actor, String forWhom) {
        if (binds(element) || mayBindLater()) {
            String name = CaseLock.take(execution);
            hands = null;
            refuseBarred(element, actor, forWhom);
            note(name, new Hand(new Step(process, element), actor));
            note(name, new Hand(new Step(process, element), forWhom));
        }
    }

    /** The process is about to be modified or migrated. */
    void intervened() {
        Acting.current().map(Actor::personId).ifPresent(person -> {
            String name = CaseLock.take(execution);
            if (handsOf(person).anyMatch(hand -> apart.binds(hand.step()))) {
                throw new NotPermitted("task.four-eyes-course", Map.of());
            }
            // also if nothing is kept apart yet: the version to which the case is migrated may do so
            note(name, new Hand(new Step(process, COURSE), person));
        });
    }

    /** A process that the case calls may get a new version before it begins, and that may name any step. */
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
            // Who completed tasks under a model that did not keep them apart yet, only the engine's history knows.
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
