package org.chancery.perf.history;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A string register with read, write, append and compare-and-set. It is initially unset. */
public record Register() implements Model<String, Register.Call, String> {

    /** The value before the first write. */
    public static final String NOTHING = "nil";

    /** The response to a write or a successful compare-and-set. */
    public static final String DONE = "ok";

    /** The response to a compare-and-set that found a different value. */
    public static final String OTHER = "other";

    /** @param words the value to write, or the expected and the new value */
    public record Call(Kind kind, List<String> words) {

        /** Parses the format of {@link #toString}: {@code read}, {@code write 1}, {@code replace 1 2}. */
        static Call of(String text) {
            List<String> words = List.of(text.split(" "));
            return new Call(Kind.valueOf(words.getFirst().toUpperCase(Locale.ROOT)), words.subList(1, words.size()));
        }

        @Override
        public String toString() {
            return (kind.name().toLowerCase(Locale.ROOT) + " " + String.join(" ", words)).strip();
        }
    }

    public enum Kind {
        READ,
        WRITE,
        APPEND,
        REPLACE
    }

    @Override
    public String initial() {
        return NOTHING;
    }

    @Override
    public Optional<String> after(String state, Call call, Optional<String> answer) {
        return switch (call.kind()) {
            case READ -> told(state, answer, state);
            case WRITE -> told(DONE, answer, call.words().getFirst());
            case APPEND ->
                told(
                        DONE,
                        answer,
                        (state.equals(NOTHING) ? "" : state) + call.words().getFirst());
            case REPLACE ->
                state.equals(call.words().getFirst())
                        ? told(DONE, answer, call.words().getLast())
                        : told(OTHER, answer, state);
        };
    }

    private static Optional<String> told(String expected, Optional<String> answer, String after) {
        return answer.isEmpty() || answer.get().equals(expected) ? Optional.of(after) : Optional.empty();
    }
}
