package org.chancery.perf.history;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A FIFO queue, as in Herlihy and Wing's examples. Calls are {@code enq x} and {@code deq}. */
public record QueueModel() implements SequentialModel<List<String>, String, String> {

    static final String OK = "ok";
    private static final String ENQUEUE = "enq ";

    @Override
    public List<String> initial() {
        return List.of();
    }

    /** Applies a call. A dequeue blocks while the queue is empty. */
    @Override
    public Optional<List<String>> apply(List<String> state, String call, Optional<String> response) {
        if (call.startsWith(ENQUEUE)) {
            return Optional.of(Stream.concat(state.stream(), Stream.of(call.substring(ENQUEUE.length())))
                    .toList());
        }
        return state.isEmpty() || response.isPresent() && !response.get().equals(state.getFirst())
                ? Optional.empty()
                : Optional.of(state.subList(1, state.size()));
    }
}
