package org.chancery.engine.task;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.identity.Acting;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/**
 * Four eyes and separation of duties in one case: nobody has a hand in two steps that its model keeps apart. A step done
 * by a deputy counts for both persons. Changing the course of the case by hand could leave any step out, so it is kept
 * apart from them all. No role is excepted.
 */
final class FourEyes {

    /** In the place of an element: the course was changed by hand. */
    private static final String COURSE = "*";

    private record Hand(String process, String element, String person) {}

    private final ExecutionEntity execution;
    private final ModelDuties model;
    private final String process;

    /** Null until they are needed, which in most models is never. */
    private List<Hand> hands;

    FourEyes(ExecutionEntity execution) {
        this.execution = execution;
        this.model = ModelDuties.of(execution);
        this.process = execution.getProcessDefinition().getKey();
    }

    boolean bars(String element, String personId) {
        Set<String> apart = model.separateFrom(element);
        return !apart.isEmpty()
                && hands().stream()
                        .filter(hand -> hand.person().equals(personId))
                        .anyMatch(hand -> hand.element().equals(COURSE)
                                || hand.process().equals(process) && apart.contains(hand.element()));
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
        if (!model.separateFrom(element).isEmpty()) {
            String name = CaseLock.take(execution);
            hands = null;
            refuseBarred(element, actor, forWhom);
            note(name, new Hand(process, element, actor));
            note(name, new Hand(process, element, forWhom));
        }
    }

    /** The process is about to be modified or migrated. */
    void intervened() {
        Acting.current().map(Actor::personId).ifPresent(person -> {
            String name = CaseLock.take(execution);
            if (hands().stream()
                    .anyMatch(hand ->
                            hand.person().equals(person) && !hand.element().equals(COURSE))) {
                throw new NotPermitted("task.four-eyes-course", Map.of());
            }
            if (!model.separate().isEmpty()) {
                note(name, new Hand(process, COURSE, person));
            }
        });
    }

    private void note(String name, Hand hand) {
        if (!hands().contains(hand)) {
            hands.add(hand);
            Sql.change(
                    DutySession.connection(),
                    "insert into CH_HAND (CASE_, PROCESS_, ELEMENT_, PERSON_ID_) values (?, ?, ?, ?)",
                    name,
                    hand.process(),
                    hand.element(),
                    hand.person());
        }
    }

    private List<Hand> hands() {
        if (hands == null) {
            hands = new ArrayList<>(Sql.ask(
                    DutySession.connection(),
                    "select PROCESS_, ELEMENT_, PERSON_ID_ from CH_HAND where CASE_ = ?",
                    row -> new Hand(row.getString(1), row.getString(2), row.getString(3)),
                    CaseLock.name(execution)));
            hands.addAll(beforeMigration());
        }
        return hands;
    }

    /** Who completed these tasks under a model that did not keep them apart yet, only the engine's history knows. */
    private List<Hand> beforeMigration() {
        return Sql.ask(
                        DutySession.connection(),
                        "select TASK_DEF_KEY_, ASSIGNEE_ from ACT_HI_TASKINST where PROC_INST_ID_ = ?"
                                + " and DELETE_REASON_ = 'completed' and ASSIGNEE_ is not null",
                        row -> new Hand(process, row.getString(1), row.getString(2)),
                        execution.getProcessInstanceId())
                .stream()
                .filter(hand -> model.separate().containsKey(hand.element()))
                .toList();
    }
}
