package org.chancery.engine;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * A named piece of work that a model may call. It runs inside the engine's transaction, on the leader only, and its
 * effects reach other nodes as row images: it may use the clock and chance, but must not act on the outside world
 * (that is an external task or an outbox entry). A thrown exception rolls the transaction back and becomes an incident.
 */
@FunctionalInterface
public interface Work {

    void run(Context context);

    /** What the checks of a service may rely on. Work that does not tell it counts as doing neither. */
    default Effects effects() {
        return Effects.setting();
    }

    /**
     * @param startsClock whether the case has a promised and a statutory date afterwards
     * @param statuses of which it sets one; empty if it does not always set one
     */
    record Effects(boolean startsClock, Set<Cases.Status> statuses) {

        public static final Effects CLOCK = new Effects(true, Set.of());

        public Effects {
            statuses = Set.copyOf(statuses);
        }

        public static Effects setting(Cases.Status... oneOf) {
            return new Effects(false, Set.of(oneOf));
        }

        /** This work, telling that it has these effects. */
        public Work of(Work work) {
            return new Work() {
                @Override
                public void run(Context context) {
                    work.run(context);
                }

                @Override
                public Effects effects() {
                    return Effects.this;
                }
            };
        }
    }

    /** The case as the work sees it. */
    interface Context {

        String caseNumber();

        /** A process variable, or empty. */
        Optional<Object> variable(String name);

        /** Sets a typed, small, non-personal variable: text up to 4,000 characters, number, boolean or date. */
        void set(String name, Object value);

        /**
         * A personal field of the case in clear, if it exists and was not erased; never put it into a variable. A list
         * is JSON; of a list of persons an entry that was erased has no members.
         */
        Optional<String> personal(String field);

        /**
         * Keeps what the work found out about a person, as a personal field that forms show and do not take in: sealed
         * under that person's key, and unreadable once they are erased. Of whoever was erased nothing is kept.
         *
         * @param subject whom it is about, as the forms' {@code subject} says it; {@code applicant} for the applicant
         * @param value in the form's typed text, e.g. {@code true}
         */
        void found(String field, String subject, String value);

        /** Sets what the public sees of the case. */
        void status(Cases.Status status);

        /**
         * Starts the case's legal clock now; one that it had is closed. From then on the variables {@link
         * Limits#PROMISED_DUE} and {@link Limits#STATUTORY_DUE} hold its dates, and tasks and timers of the case's own
         * process whose date is just one of them move with it. The service must bring a {@link Counting}.
         * An operator can have work run again: if that is to gain no time, look first whether the variables are set.
         *
         * @return whether the dates rest on a calendar that is still to be confirmed
         */
        boolean startClock(Limits limits);

        /** Holds a case that has no clock to dates alone: nothing pauses or extends them, and none is escalated. */
        void deadlines(Instant promised, Instant statutory);

        /** What works keep across cases. */
        Registers registers();

        /** The engine's time. */
        Instant now();
    }
}
