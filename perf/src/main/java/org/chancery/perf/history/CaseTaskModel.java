package org.chancery.perf.history;

import java.util.Locale;
import java.util.Optional;

/**
 * The sequential model of a case with one task. The case is submitted with an idempotency key, then clerks claim,
 * release or complete the task. A conflicting call gets {@code held CLERK} or {@code done CLERK}.
 */
public record CaseTaskModel() implements SequentialModel<CaseTaskModel.State, CaseTaskModel.Call, String> {

    /** The response to a successful action. */
    public static final String OK = "ok";

    private static final String UNKNOWN = "?";

    /** The available actions. */
    public enum Action {
        /** Submits the case; always returns the same case number. */
        APPLY,
        CLAIM,
        RELEASE,
        COMPLETE,
        /** Returns {@code free}, {@code held CLERK} or {@code done CLERK}. */
        READ
    }

    /** @param clerk the acting clerk; empty if irrelevant */
    public record Call(Action action, String clerk) {

        /** Parses the format of {@link #toString}. */
        static Call parse(String text) {
            String[] tokens = text.split(" ");
            return new Call(Action.valueOf(tokens[0].toUpperCase(Locale.ROOT)), tokens.length > 1 ? tokens[1] : "");
        }

        @Override
        public String toString() {
            return (action.name().toLowerCase(Locale.ROOT) + " " + clerk).strip();
        }
    }

    /**
     * @param number the case number; empty before submission, {@code ?} if no client has received it yet
     * @param clerk the clerk who holds or completed the task; empty if none
     */
    public record State(String number, String clerk, boolean done) {

        /** Returns the response to a read. */
        String describe() {
            return clerk.isEmpty() ? "free" : (done ? "done " : "held ") + clerk;
        }

        private State with(String newClerk, boolean completed) {
            return new State(number, newClerk, completed);
        }
    }

    @Override
    public State initial() {
        return new State("", "", false);
    }

    @Override
    public Optional<State> apply(State state, Call call, Optional<String> response) {
        if (call.action() == Action.APPLY) {
            return submit(state, response);
        }
        boolean allowed =
                !state.done() && (state.clerk().isEmpty() || state.clerk().equals(call.clerk()));
        if (call.action() == Action.READ || !allowed) {
            return expect(state.describe(), response, state);
        }
        return expect(
                OK,
                response,
                state.with(call.action() == Action.RELEASE ? "" : call.clerk(), call.action() == Action.COMPLETE));
    }

    private static Optional<State> submit(State state, Optional<String> number) {
        if (state.number().isEmpty() || state.number().equals(UNKNOWN)) {
            return Optional.of(new State(number.orElse(UNKNOWN), state.clerk(), state.done()));
        }
        return expect(state.number(), number, state);
    }

    private static Optional<State> expect(String expected, Optional<String> response, State after) {
        return response.isEmpty() || response.get().equals(expected) ? Optional.of(after) : Optional.empty();
    }
}
