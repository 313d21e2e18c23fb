package org.chancery.engine.task;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Sql;
import org.operaton.bpm.engine.delegate.DelegateExecution;
import org.operaton.bpm.engine.delegate.ExecutionListener;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/**
 * Enforces that all defects are reported in a single correction notice (一次性告知, 行政许可法 Art 32 (4)). A notice opens a
 * correction round, which only the applicant's response closes. Until then, no other notice step can start, by any
 * path.
 */
final class DefectsNotice implements ExecutionListener {

    private record Round(int number, boolean answered) {}

    @Override
    public void notify(DelegateExecution begun) {
        ExecutionEntity execution = (ExecutionEntity) begun;
        Connection connection = DutySession.connection();
        String name = CaseLock.take(execution);
        List<Round> rounds = rounds(name);
        if (rounds.stream().anyMatch(round -> !round.answered())) {
            throw new NotPermitted("case.second-notice", Map.of());
        }
        int round = rounds.size() + 1;
        Sql.change(
                connection,
                "insert into CH_DEFECTS_NOTICE (CASE_, ROUND_, GIVEN_AT_) values (?, ?, ?)",
                name,
                round,
                DutySession.current().now());
        CaseTransitions transitions = new CaseTransitions(connection, execution.getRootProcessInstanceId());
        transitions.add(transitions.of("defects-notice").with("round", round));
    }

    /** Closes the open round if the completed task is a response to a correction notice. */
    static void answered(ExecutionEntity execution, String element) {
        if (ModelDuties.of(execution).answers().contains(element)) {
            String name = CaseLock.take(execution);
            rounds(name).stream()
                    .filter(round -> !round.answered())
                    .forEach(round -> Sql.change(
                            DutySession.connection(),
                            "update CH_DEFECTS_NOTICE set ANSWERED_AT_ = ? where CASE_ = ? and ROUND_ = ?",
                            DutySession.current().now(),
                            name,
                            round.number()));
        }
    }

    private static List<Round> rounds(String name) {
        return Sql.ask(
                DutySession.connection(),
                "select ROUND_, ANSWERED_AT_ from CH_DEFECTS_NOTICE where CASE_ = ?",
                row -> new Round(row.getInt(1), Sql.instant(row, "ANSWERED_AT_").isPresent()),
                name);
    }
}
