package org.chancery.perf.faults;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.perf.history.CaseTaskModel;
import org.chancery.perf.history.HistoryOperation;
import org.chancery.perf.history.LinearizabilityChecker;
import org.chancery.perf.history.LinearizabilityChecker.Verdict;

/** A case that several clients use concurrently, with the history of their calls and responses. */
final class ContendedCase {

    private final String key;
    private final List<HistoryOperation<CaseTaskModel.Call, String>> history = new ArrayList<>();
    private volatile String number = "";
    private volatile String task = "";

    /** @param key the idempotency key of the submission */
    ContendedCase(String key) {
        this.key = key;
    }

    String key() {
        return key;
    }

    String number() {
        return number;
    }

    /** Returns the shard encoded in a case number. */
    static String shardOf(String number) {
        return number.toLowerCase(Locale.ROOT).endsWith("-" + ConsistencyChecker.EAST)
                ? ConsistencyChecker.EAST
                : ShardRegistry.MAIN;
    }

    String task() {
        return task;
    }

    /** Marks the case as submitted, so that other clients can use it. */
    void markSubmitted(String newNumber, String newTask) {
        number = newNumber;
        task = newTask;
    }

    synchronized void add(HistoryOperation<CaseTaskModel.Call, String> operation) {
        history.add(operation);
    }

    synchronized int operationCount() {
        return history.size();
    }

    /** Returns a violation report with the full history; empty if the history is linearizable. */
    synchronized Optional<String> checkLinearizable() {
        var result = LinearizabilityChecker.check(new CaseTaskModel(), history);
        if (result.verdict() == Verdict.LINEARIZABLE) {
            return Optional.empty();
        }
        long start =
                history.stream().mapToLong(HistoryOperation::invokedAt).min().orElse(0);
        return Optional.of(history.stream()
                .sorted(Comparator.comparingLong(HistoryOperation::invokedAt))
                .map(operation -> format(operation, start))
                .collect(Collectors.joining(
                        "\n",
                        "case " + number + ", submitted as " + key + ", is " + result.verdict() + " at "
                                + result.stuckAt().map(HistoryOperation::call) + ":\n",
                        "")));
    }

    /** Formats an operation, with times in milliseconds since the first call. */
    private static String format(HistoryOperation<CaseTaskModel.Call, String> operation, long start) {
        return "  %8.1f to %8s  %s: %s → %s"
                .formatted(
                        (operation.invokedAt() - start) / 1e6,
                        operation
                                .response()
                                .map(known -> "%.1f".formatted((operation.completedAt() - start) / 1e6))
                                .orElse("?"),
                        operation.client(),
                        operation.call(),
                        operation.response().orElse("?"));
    }
}
