package org.chancery.perf.history;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A string register with read, write, append and compare-and-set. It is initially unset. */
public record RegisterModel() implements SequentialModel<String, RegisterModel.Call, String> {

    /** The value before the first write. */
    public static final String NIL = "nil";

    /** The response to a write or a successful compare-and-set. */
    public static final String OK = "ok";

    /** The response to a compare-and-set that found a different value. */
    public static final String MISMATCH = "other";

    /** @param arguments the value to write, or the expected and the new value */
    public record Call(Kind kind, List<String> arguments) {

        /** Parses the format of {@link #toString}: {@code read}, {@code write 1}, {@code replace 1 2}. */
        static Call parse(String text) {
            List<String> tokens = List.of(text.split(" "));
            return new Call(Kind.valueOf(tokens.getFirst().toUpperCase(Locale.ROOT)), tokens.subList(1, tokens.size()));
        }

        @Override
        public String toString() {
            return (kind.name().toLowerCase(Locale.ROOT) + " " + String.join(" ", arguments)).strip();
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
        return NIL;
    }

    @Override
    public Optional<String> apply(String state, Call call, Optional<String> response) {
        return switch (call.kind()) {
            case READ -> expect(state, response, state);
            case WRITE -> expect(OK, response, call.arguments().getFirst());
            case APPEND ->
                expect(
                        OK,
                        response,
                        (state.equals(NIL) ? "" : state) + call.arguments().getFirst());
            case REPLACE ->
                state.equals(call.arguments().getFirst())
                        ? expect(OK, response, call.arguments().getLast())
                        : expect(MISMATCH, response, state);
        };
    }

    private static Optional<String> expect(String expected, Optional<String> response, String after) {
        return response.isEmpty() || response.get().equals(expected) ? Optional.of(after) : Optional.empty();
    }
}
