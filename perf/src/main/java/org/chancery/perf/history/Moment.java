package org.chancery.perf.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A call or response in the linked list of events not yet linearized. It can be unlinked and restored in place. */
final class Moment<C, A> {

    /** The operation's index, from 0. */
    final int number;

    final Operation<C, A> operation;

    /** The response to this call; null if there is none, or if this node is a response. */
    final Moment<C, A> answer;

    private final boolean call;
    private final long at;
    Moment<C, A> next;
    private Moment<C, A> previous;

    private Moment(int number, Operation<C, A> operation, Moment<C, A> answer, boolean call, long at) {
        this.number = number;
        this.operation = operation;
        this.answer = answer;
        this.call = call;
        this.at = at;
    }

    /** Links all events by time behind a sentinel. At equal times calls come first, so those operations overlap. */
    static <C, A> Moment<C, A> line(List<Operation<C, A>> history) {
        List<Moment<C, A>> moments = new ArrayList<>();
        for (int i = 0; i < history.size(); i++) {
            Operation<C, A> operation = history.get(i);
            Moment<C, A> answer = null;
            if (operation.answer().isPresent()) {
                answer = new Moment<>(i, operation, null, false, operation.answered());
                moments.add(answer);
            }
            moments.add(new Moment<>(i, operation, answer, true, operation.called()));
        }
        moments.sort(
                Comparator.comparingLong((Moment<C, A> moment) -> moment.at).thenComparing(moment -> !moment.call));
        Moment<C, A> start = new Moment<>(-1, null, null, true, Long.MIN_VALUE);
        Moment<C, A> last = start;
        for (Moment<C, A> moment : moments) {
            last.next = moment;
            moment.previous = last;
            last = moment;
        }
        return start;
    }

    boolean isCall() {
        return call;
    }

    void leave() {
        previous.next = next;
        if (next != null) {
            next.previous = previous;
        }
    }

    /** Restores this node. Nodes must be restored in reverse order of removal. */
    void comeBack() {
        previous.next = this;
        if (next != null) {
            next.previous = this;
        }
    }
}
