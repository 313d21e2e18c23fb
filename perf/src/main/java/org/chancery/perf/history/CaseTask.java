package org.chancery.perf.history;

import java.util.Locale;
import java.util.Optional;

/**
 * The sequential model of a case with one task. The case is submitted with an idempotency key, then clerks claim,
 * release or complete the task. A conflicting call gets {@code held CLERK} or {@code done CLERK}.
 */
public record CaseTask() implements Model<CaseTask.State, CaseTask.Call, String> {

    /** The response to a successful action. */
    public static final String DONE = "ok";

    private static final String UNKNOWN = "?";

    /** The available actions. */
    public enum Act {
        /** Submits the case; always returns the same case number. */
        APPLY,
        CLAIM,
        RELEASE,
        COMPLETE,
        /** Returns {@code free}, {@code held CLERK} or {@code done CLERK}. */
        LOOK
    }

    /** @param clerk the acting clerk; empty if irrelevant */
    public record Call(Act act, String clerk) {

        /** Parses the format of {@link #toString}. */
        static Call of(String text) {
            String[] words = text.split(" ");
            return new Call(Act.valueOf(words[0].toUpperCase(Locale.ROOT)), words.length > 1 ? words[1] : "");
        }

        @Override
        public String toString() {
            return (act.name().toLowerCase(Locale.ROOT) + " " + clerk).strip();
        }
    }

    /**
     * @param number the case number; empty before submission, {@code ?} if no client has received it yet
     * @param clerk the clerk who holds or completed the task; empty if none
     */
    public record State(String number, String clerk, boolean done) {

        /** Returns the response to a read. */
        String told() {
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
    public Optional<State> after(State state, Call call, Optional<String> answer) {
        if (call.act() == Act.APPLY) {
            return applied(state, answer);
        }
        boolean may = !state.done() && (state.clerk().isEmpty() || state.clerk().equals(call.clerk()));
        if (call.act() == Act.LOOK || !may) {
            return told(state.told(), answer, state);
        }
        return told(
                DONE, answer, state.with(call.act() == Act.RELEASE ? "" : call.clerk(), call.act() == Act.COMPLETE));
    }

    private static Optional<State> applied(State state, Optional<String> number) {
        if (state.number().isEmpty() || state.number().equals(UNKNOWN)) {
            return Optional.of(new State(number.orElse(UNKNOWN), state.clerk(), state.done()));
        }
        return told(state.number(), number, state);
    }

    private static Optional<State> told(String expected, Optional<String> answer, State after) {
        return answer.isEmpty() || answer.get().equals(expected) ? Optional.of(after) : Optional.empty();
    }
}
