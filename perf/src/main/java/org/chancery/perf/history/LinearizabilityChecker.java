package org.chancery.perf.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Searches for a valid sequential order of a history's operations (Wing and Gong 1993), never revisiting the same state
 * with the same remaining operations (Lowe 2017).
 *
 * <p>Check each object separately: a history is linearizable if and only if each object's history is (Herlihy and Wing
 * 1990, theorem 1), and short histories are fast to check.
 */
public final class LinearizabilityChecker<S, C, A> {

    /** This many search states fit in memory and take less than a minute. */
    private static final int MAX_STATES = 5_000_000;

    private final SequentialModel<S, C, A> model;
    private final HistoryEventNode<C, A> head;
    private final Set<SearchState<S>> visited = new HashSet<>();
    private final BitSet linearized = new BitSet();
    private final Deque<Step<S, C, A>> order = new ArrayDeque<>();
    private int responsesLeft;
    private List<HistoryOperation<C, A>> longest = List.of();
    private Optional<HistoryOperation<C, A>> stuckAt = Optional.empty();

    /** The result of a check, ordered by severity. The combined verdict for several objects is the maximum. */
    public enum Verdict {
        LINEARIZABLE,
        /** The search space did not fit in memory. */
        UNDECIDED,
        NOT_LINEARIZABLE
    }

    /**
     * @param longest the longest partial order that ended at an operation that could not be placed
     * @param stuckAt that operation
     */
    public record Result<C, A>(
            Verdict verdict, List<HistoryOperation<C, A>> longest, Optional<HistoryOperation<C, A>> stuckAt) {}

    private record SearchState<S>(BitSet linearized, S state) {}

    private record Step<S, C, A>(HistoryEventNode<C, A> call, S before) {}

    private LinearizabilityChecker(SequentialModel<S, C, A> model, List<HistoryOperation<C, A>> history) {
        this.model = model;
        this.head = HistoryEventNode.link(history);
        this.responsesLeft = (int) history.stream()
                .filter(operation -> operation.response().isPresent())
                .count();
    }

    public static <S, C, A> Result<C, A> check(SequentialModel<S, C, A> model, List<HistoryOperation<C, A>> history) {
        LinearizabilityChecker<S, C, A> search = new LinearizabilityChecker<>(model, history);
        return new Result<>(search.search(), search.longest, search.stuckAt);
    }

    /** Runs the search. Operations without a response may never have taken effect, so they need not be placed. */
    private Verdict search() {
        S state = model.initial();
        HistoryEventNode<C, A> current = head.next;
        while (responsesLeft > 0) {
            if (visited.size() > MAX_STATES) {
                return Verdict.UNDECIDED;
            }
            if (current.isCall()) {
                Optional<S> after = model.apply(state, current.operation.call(), current.operation.response());
                if (after.isPresent() && markVisited(current.index, after.get())) {
                    order.push(new Step<>(current, state));
                    linearize(current);
                    state = after.get();
                    current = head.next;
                } else {
                    current = current.next;
                }
                continue;
            }
            recordDeadEnd(current.operation); // reached a response whose call has not been linearized
            if (order.isEmpty()) {
                return Verdict.NOT_LINEARIZABLE;
            }
            Step<S, C, A> last = order.pop();
            backtrack(last.call);
            state = last.before;
            current = last.call.next;
        }
        return Verdict.LINEARIZABLE;
    }

    private boolean markVisited(int index, S state) {
        BitSet extended = (BitSet) linearized.clone();
        extended.set(index);
        return visited.add(new SearchState<>(extended, state));
    }

    private void linearize(HistoryEventNode<C, A> call) {
        linearized.set(call.index);
        call.unlink();
        if (call.response != null) {
            call.response.unlink();
            responsesLeft--;
        }
    }

    private void backtrack(HistoryEventNode<C, A> call) {
        if (call.response != null) {
            call.response.relink();
            responsesLeft++;
        }
        call.relink();
        linearized.clear(call.index);
    }

    private void recordDeadEnd(HistoryOperation<C, A> stuck) {
        if (stuckAt.isEmpty() || order.size() > longest.size()) {
            List<HistoryOperation<C, A>> found = new ArrayList<>();
            order.descendingIterator().forEachRemaining(step -> found.add(step.call.operation));
            longest = List.copyOf(found);
            stuckAt = Optional.of(stuck);
        }
    }
}
