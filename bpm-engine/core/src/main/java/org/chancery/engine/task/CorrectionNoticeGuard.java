package org.chancery.engine.task;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.sql.Jdbc;
import org.operaton.bpm.engine.delegate.DelegateExecution;
import org.operaton.bpm.engine.delegate.ExecutionListener;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;

/**
 * Enforces that all defects are reported in a single correction notice (一次性告知, 行政许可法 Art 32 (4)). A notice opens a
 * correction round, which only the applicant's response closes. Until then, no other notice step can start, by any
 * path.
 */
final class CorrectionNoticeGuard implements ExecutionListener {

    private record Round(int number, boolean answered) {}

    @Override
    public void notify(DelegateExecution started) {
        ExecutionEntity execution = (ExecutionEntity) started;
        Connection connection = TaskAuthorizationSession.connection();
        String caseKey = CaseLock.acquire(execution);
        List<Round> rounds = findRounds(caseKey);
        if (rounds.stream().anyMatch(round -> !round.answered())) {
            throw new NotPermitted("case.second-correction-notice", Map.of());
        }
        int round = rounds.size() + 1;
        Jdbc.update(
                connection,
                "insert into CH_CORRECTION_NOTICE (CASE_, ROUND_, GIVEN_AT_) values (?, ?, ?)",
                caseKey,
                round,
                TaskAuthorizationSession.current().now());
        CaseEventRecorder transitions = new CaseEventRecorder(connection, execution.getRootProcessInstanceId());
        transitions.add(transitions.newTransition("defects-notice").with("round", round));
    }

    /** Closes the open round if the completed task is a response to a correction notice. */
    static void onTaskCompleted(ExecutionEntity execution, String element) {
        if (TaskConstraints.of(execution).responseTasks().contains(element)) {
            String caseKey = CaseLock.acquire(execution);
            findRounds(caseKey).stream()
                    .filter(round -> !round.answered())
                    .forEach(round -> Jdbc.update(
                            TaskAuthorizationSession.connection(),
                            "update CH_CORRECTION_NOTICE set ANSWERED_AT_ = ? where CASE_ = ? and ROUND_ = ?",
                            TaskAuthorizationSession.current().now(),
                            caseKey,
                            round.number()));
        }
    }

    private static List<Round> findRounds(String caseKey) {
        return Jdbc.query(
                TaskAuthorizationSession.connection(),
                "select ROUND_, ANSWERED_AT_ from CH_CORRECTION_NOTICE where CASE_ = ?",
                row -> new Round(
                        row.getInt(1), Jdbc.instant(row, "ANSWERED_AT_").isPresent()),
                caseKey);
    }
}
