package org.chancery.perf.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A call or response in the linked list of events not yet linearized. It can be unlinked and restored in place. */
final class HistoryEventNode<C, A> {

    /** The operation's index, from 0. */
    final int index;

    final HistoryOperation<C, A> operation;

    /** The response to this call; null if there is none, or if this node is a response. */
    final HistoryEventNode<C, A> response;

    private final boolean call;
    private final long at;
    HistoryEventNode<C, A> next;
    private HistoryEventNode<C, A> previous;

    private HistoryEventNode(
            int index, HistoryOperation<C, A> operation, HistoryEventNode<C, A> response, boolean call, long at) {
        this.index = index;
        this.operation = operation;
        this.response = response;
        this.call = call;
        this.at = at;
    }

    /** Links all events by time behind a sentinel. At equal times calls come first, so those operations overlap. */
    static <C, A> HistoryEventNode<C, A> link(List<HistoryOperation<C, A>> history) {
        List<HistoryEventNode<C, A>> nodes = new ArrayList<>();
        for (int i = 0; i < history.size(); i++) {
            HistoryOperation<C, A> operation = history.get(i);
            HistoryEventNode<C, A> response = null;
            if (operation.response().isPresent()) {
                response = new HistoryEventNode<>(i, operation, null, false, operation.completedAt());
                nodes.add(response);
            }
            nodes.add(new HistoryEventNode<>(i, operation, response, true, operation.invokedAt()));
        }
        nodes.sort(Comparator.comparingLong((HistoryEventNode<C, A> node) -> node.at)
                .thenComparing(node -> !node.call));
        HistoryEventNode<C, A> head = new HistoryEventNode<>(-1, null, null, true, Long.MIN_VALUE);
        HistoryEventNode<C, A> last = head;
        for (HistoryEventNode<C, A> node : nodes) {
            last.next = node;
            node.previous = last;
            last = node;
        }
        return head;
    }

    boolean isCall() {
        return call;
    }

    void unlink() {
        previous.next = next;
        if (next != null) {
            next.previous = previous;
        }
    }

    /** Restores this node. Nodes must be restored in reverse order of removal. */
    void relink() {
        previous.next = this;
        if (next != null) {
            next.previous = this;
        }
    }
}
