package org.chancery.engine.backtest;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.chancery.engine.Backtests.Assumption;
import org.chancery.engine.Backtests.Doubt;
import org.chancery.engine.Cases.Status;
import org.chancery.engine.conformance.Node;

/** The outcome of one simulation of a case. */
final class Course {

    final Plan plan;
    final Clocks clocks;
    /** The number of completions of each {@linkplain #counts counted} element. */
    final Map<String, Integer> steps = new TreeMap<>();
    /** The number of times each flow from a {@linkplain #chooses choice} gateway was taken. */
    final Map<String, Integer> branches = new TreeMap<>();

    /** The variables visible to a Java handler or external worker in each execution, by element. */
    final Map<String, List<Map<String, Effect.Assigned>>> handed = new TreeMap<>();

    final List<Decided> decisions = new ArrayList<>();
    final Set<Assumption> assumed = new HashSet<>();

    Status status = Status.OPEN;
    Optional<Instant> ended = Optional.empty();
    Optional<Doubt> doubt = Optional.empty();
    boolean readWithheld;
    /** True if the simulation used step statistics from other cases. */
    boolean askedHabits;

    Course(Plan plan, Clocks clocks) {
        this.plan = plan;
        this.clocks = clocks;
    }

    static boolean counts(Node node) {
        return !node.isGateway()
                && !node.is(Node.Kind.PROCESS, Node.Kind.START)
                && !node.triggeredBy(Node.Trigger.LINK);
    }

    static boolean chooses(Node node) {
        return node.is(Node.Kind.EXCLUSIVE, Node.Kind.INCLUSIVE) && node.out().size() > 1;
    }

    /** Finds an element whose handler or worker lacks, or gets a different value for, an input of the other run. */
    Optional<String> handedOtherwise(Course other) {
        return other.handed.keySet().stream()
                .filter(element -> {
                    var then = other.handed.get(element);
                    var now = handed.getOrDefault(element, List.of());
                    return IntStream.range(0, Math.min(then.size(), now.size()))
                            .anyMatch(nth -> !now.get(nth)
                                    .entrySet()
                                    .containsAll(then.get(nth).entrySet()));
                })
                .findFirst();
    }

    /** Returns whether the steps, branches, decisions, status and deadlines match the records. */
    boolean reproduces(Past past) {
        return doubt.isEmpty()
                && status == past.status
                && ended.isPresent() == past.hasEnded()
                && past.dates.equals(clocks.ran.reversed().stream().findFirst().map(Clocks.Ran::dates))
                && past.visits.keySet().stream().allMatch(id -> plan.node(id) != null)
                && plan.model().nodes().values().stream().allMatch(node -> wentAlike(node, past))
                && decidedAlike(past);
    }

    private boolean wentAlike(Node node, Past past) {
        if (chooses(node)) {
            return node.out().stream()
                    .allMatch(
                            flow -> branches.getOrDefault(flow.id(), 0).equals(past.flows.getOrDefault(flow.id(), 0)));
        }
        long completed =
                past.at(node.id()).stream().filter(Past.Visit::completed).count();
        return !counts(node) || steps.getOrDefault(node.id(), 0) == completed;
    }

    /** Compares the decisions. Those with different keys may occur in any order. */
    private boolean decidedAlike(Past past) {
        List<Decided> left = new ArrayList<>(decisions);
        for (Told told : past.decisions) {
            String key = told.members().path("decision").path("key").asText();
            Optional<Decided> next =
                    left.stream().filter(one -> one.decision().id().equals(key)).findFirst();
            if (next.filter(one -> one.agreesWith(told.decided())).isEmpty()) {
                return false;
            }
            left.remove(next.get());
        }
        return left.isEmpty();
    }
}
