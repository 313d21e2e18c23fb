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
public final class Linearizability<S, C, A> {

    /** This many search states fit in memory and take less than a minute. */
    private static final int MOST_TRIED = 5_000_000;

    private final Model<S, C, A> model;
    private final Moment<C, A> start;
    private final Set<Tried<S>> tried = new HashSet<>();
    private final BitSet placed = new BitSet();
    private final Deque<Step<S, C, A>> order = new ArrayDeque<>();
    private int answersLeft;
    private List<Operation<C, A>> longest = List.of();
    private Optional<Operation<C, A>> stuckAt = Optional.empty();

    /** The result of a check, ordered by severity. The combined verdict for several objects is the maximum. */
    public enum Verdict {
        LINEARIZABLE,
        /** The search space did not fit in memory. */
        NOT_DECIDED,
        NOT_LINEARIZABLE
    }

    /**
     * @param longest the longest partial order that ended at an operation that could not be placed
     * @param stuckAt that operation
     */
    public record Result<C, A>(Verdict verdict, List<Operation<C, A>> longest, Optional<Operation<C, A>> stuckAt) {}

    private record Tried<S>(BitSet placed, S state) {}

    private record Step<S, C, A>(Moment<C, A> call, S before) {}

    private Linearizability(Model<S, C, A> model, List<Operation<C, A>> history) {
        this.model = model;
        this.start = Moment.line(history);
        this.answersLeft =
                (int) history.stream().filter(done -> done.answer().isPresent()).count();
    }

    public static <S, C, A> Result<C, A> check(Model<S, C, A> model, List<Operation<C, A>> history) {
        Linearizability<S, C, A> search = new Linearizability<>(model, history);
        return new Result<>(search.search(), search.longest, search.stuckAt);
    }

    /** Runs the search. Operations without a response may never have taken effect, so they need not be placed. */
    private Verdict search() {
        S state = model.initial();
        Moment<C, A> now = start.next;
        while (answersLeft > 0) {
            if (tried.size() > MOST_TRIED) {
                return Verdict.NOT_DECIDED;
            }
            if (now.isCall()) {
                Optional<S> after = model.after(state, now.operation.call(), now.operation.answer());
                if (after.isPresent() && isNew(now.number, after.get())) {
                    order.push(new Step<>(now, state));
                    place(now);
                    state = after.get();
                    now = start.next;
                } else {
                    now = now.next;
                }
                continue;
            }
            remember(now.operation); // reached a response whose call has not been linearized
            if (order.isEmpty()) {
                return Verdict.NOT_LINEARIZABLE;
            }
            Step<S, C, A> last = order.pop();
            takeBack(last.call);
            state = last.before;
            now = last.call.next;
        }
        return Verdict.LINEARIZABLE;
    }

    private boolean isNew(int number, S state) {
        BitSet with = (BitSet) placed.clone();
        with.set(number);
        return tried.add(new Tried<>(with, state));
    }

    private void place(Moment<C, A> call) {
        placed.set(call.number);
        call.leave();
        if (call.answer != null) {
            call.answer.leave();
            answersLeft--;
        }
    }

    private void takeBack(Moment<C, A> call) {
        if (call.answer != null) {
            call.answer.comeBack();
            answersLeft++;
        }
        call.comeBack();
        placed.clear(call.number);
    }

    private void remember(Operation<C, A> stuck) {
        if (stuckAt.isEmpty() || order.size() > longest.size()) {
            List<Operation<C, A>> found = new ArrayList<>();
            order.descendingIterator().forEachRemaining(step -> found.add(step.call.operation));
            longest = List.copyOf(found);
            stuckAt = Optional.of(stuck);
        }
    }
}
