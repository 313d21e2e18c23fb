package org.chancery.audit.witness;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.audit.conformance.ConformanceStatement;
import org.chancery.ledger.CheckerFailure;
import org.chancery.ledger.witness.CheckpointPoller;
import org.chancery.ledger.witness.SplitViewDetector;
import org.chancery.ledger.witness.WitnessComparisonTracker;
import org.chancery.ledger.witness.WitnessedLog;

/** Prints a standalone witness's status for one log, only when it changes. */
final class WitnessStatusLogger {

    private final WitnessMessages messages;
    private final PrintStream out;
    private final PrintStream err;
    private final Set<Path> reportedSplitViews = new HashSet<>();
    private String lastPoll = "";
    private String lastStatement = "";
    private String lastFailure = "";
    private List<String> missing = List.of();
    private List<String> lastComparisons = List.of();

    WitnessStatusLogger(WitnessMessages messages, PrintStream out, PrintStream err) {
        this.messages = messages;
        this.out = out;
        this.err = err;
    }

    /** @return whether the log is cosigned up to its served checkpoint */
    boolean logPoll(CheckpointPoller.Result result) {
        String sentence = messages.describePoll(result);
        boolean good = result instanceof CheckpointPoller.Result.Cosigned
                || result instanceof CheckpointPoller.Result.Unchanged;
        if (!sentence.equals(lastPoll)) {
            (good ? out : err).println(sentence);
            lastPoll = sentence;
        }
        return good;
    }

    void logSplitViews(Collection<WitnessedLog> logs) {
        for (WitnessedLog log : logs) {
            log.splitViews().stream()
                    .filter(reportedSplitViews::add)
                    .forEach(pair -> err.println(messages.format("split", pair)));
        }
    }

    void logPeers(List<WitnessComparisonTracker.Status> statuses) {
        List<String> sentences = statuses.stream().map(messages::describeStatus).toList();
        for (int i = 0; i < statuses.size(); i++) {
            if (!lastComparisons.contains(sentences.get(i))) {
                boolean same = statuses.get(i).result() instanceof SplitViewDetector.Result.Consistent;
                (same ? out : err).println(sentences.get(i));
            }
        }
        lastComparisons = sentences;
    }

    /** Reports the peers that could not be compared. */
    void logNotCompared(List<WitnessComparisonTracker.Status> statuses) {
        List<String> left = statuses.stream()
                .filter(one -> !one.result().isCompared())
                .map(one -> one.peer().toString())
                .toList();
        err.println(messages.format("peer.left", left.size(), statuses.size(), String.join(", ", left)));
    }

    /** @return true if there is no checker or it has not failed */
    boolean logConformance(RemoteLogMonitor monitor) {
        if (monitor.auditor().isEmpty()) {
            return true;
        }
        RemoteLogAuditor auditor = monitor.auditor().get();
        auditor.latestStatement().ifPresent(this::logStatement);
        Optional<CheckerFailure> failure = auditor.failure();
        String message = failure.map(
                        found -> messages.format(found.permanent() ? "judge.stopped" : "judge.silent", found.reason()))
                .orElse("");
        if (!message.equals(lastFailure) && !message.isEmpty()) {
            err.println(message);
        }
        lastFailure = message;
        List<String> nowMissing = auditor.missingModelReasons();
        nowMissing.stream()
                .filter(reason -> !missing.contains(reason))
                .forEach(reason -> err.println(messages.format("judge.missing", reason)));
        missing = nowMissing;
        return failure.isEmpty();
    }

    private void logStatement(ConformanceStatement statement) {
        if (statement.note().equals(lastStatement)) {
            return;
        }
        lastStatement = statement.note();
        long size = statement.head().size();
        out.println(
                statement.findings().isEmpty()
                        ? messages.format("stated.all", size)
                        : messages.format(
                                "stated.but",
                                size,
                                count(statement, ConformanceFinding.Deviation.class),
                                count(statement, ConformanceFinding.Unchecked.class)));
    }

    private static long count(ConformanceStatement statement, Class<? extends ConformanceFinding> kind) {
        return statement.findings().stream().filter(kind::isInstance).count();
    }
}
