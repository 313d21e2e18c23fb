package org.chancery.perf.faults;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.engine.Shards;
import org.chancery.perf.history.CaseTask;
import org.chancery.perf.history.Linearizability;
import org.chancery.perf.history.Linearizability.Verdict;
import org.chancery.perf.history.Operation;

/** A case that several clients use concurrently, with the history of their calls and responses. */
final class SharedCase {

    private final String key;
    private final List<Operation<CaseTask.Call, String>> history = new ArrayList<>();
    private volatile String number = "";
    private volatile String task = "";

    /** @param key the idempotency key of the submission */
    SharedCase(String key) {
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
        return number.toLowerCase(Locale.ROOT).endsWith("-" + Reckoning.EAST) ? Reckoning.EAST : Shards.MAIN;
    }

    String task() {
        return task;
    }

    /** Marks the case as submitted, so that other clients can use it. */
    void filed(String newNumber, String newTask) {
        number = newNumber;
        task = newTask;
    }

    synchronized void add(Operation<CaseTask.Call, String> operation) {
        history.add(operation);
    }

    synchronized int acts() {
        return history.size();
    }

    /** Returns a violation report with the full history; empty if the history is linearizable. */
    synchronized Optional<String> fault() {
        var result = Linearizability.check(new CaseTask(), history);
        if (result.verdict() == Verdict.LINEARIZABLE) {
            return Optional.empty();
        }
        long begun = history.stream().mapToLong(Operation::called).min().orElse(0);
        return Optional.of(history.stream()
                .sorted(Comparator.comparingLong(Operation::called))
                .map(operation -> told(operation, begun))
                .collect(Collectors.joining(
                        "\n",
                        "case " + number + ", filed as " + key + ", is " + result.verdict() + " at "
                                + result.stuckAt().map(Operation::call) + ":\n",
                        "")));
    }

    /** Formats an operation, with times in milliseconds since the first call. */
    private static String told(Operation<CaseTask.Call, String> operation, long begun) {
        return "  %8.1f to %8s  %s: %s → %s"
                .formatted(
                        (operation.called() - begun) / 1e6,
                        operation
                                .answer()
                                .map(known -> "%.1f".formatted((operation.answered() - begun) / 1e6))
                                .orElse("?"),
                        operation.client(),
                        operation.call(),
                        operation.answer().orElse("?"));
    }
}
