package org.chancery.perf.history;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A FIFO queue, as in Herlihy and Wing's examples. Calls are {@code enq x} and {@code deq}. */
public record Queue() implements Model<List<String>, String, String> {

    static final String DONE = "ok";
    private static final String PUT = "enq ";

    @Override
    public List<String> initial() {
        return List.of();
    }

    /** Applies a call. A dequeue blocks while the queue is empty. */
    @Override
    public Optional<List<String>> after(List<String> state, String call, Optional<String> answer) {
        if (call.startsWith(PUT)) {
            return Optional.of(Stream.concat(state.stream(), Stream.of(call.substring(PUT.length())))
                    .toList());
        }
        return state.isEmpty() || answer.isPresent() && !answer.get().equals(state.getFirst())
                ? Optional.empty()
                : Optional.of(state.subList(1, state.size()));
    }
}
