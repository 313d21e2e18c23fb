package org.chancery.engine.api.bundle;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.sla.BusinessCalendar;
import org.chancery.engine.api.sla.SlaPolicy;
import org.jspecify.annotations.Nullable;

/**
 * A handler that a model calls by name. It runs in the engine's transaction on the leader only, and its effects are
 * replicated as row images. It may therefore use the clock and randomness, but must have no external side effects; use
 * an external task or an outbox entry for those. An exception rolls back the transaction and becomes an incident.
 */
@FunctionalInterface
public interface ServiceTaskHandler {

    void run(Context context);

    /** Returns the effects that model validation may rely on. By default, a handler declares none. */
    default Effects effects() {
        return Effects.settingStatus();
    }

    /**
     * @param startsClock whether the case has promised and statutory deadlines afterwards
     * @param statuses the handler always sets one of these; empty if it may set none
     */
    record Effects(boolean startsClock, Set<CaseService.Status> statuses) {

        public static final Effects CLOCK = new Effects(true, Set.of());

        public Effects {
            statuses = Set.copyOf(statuses);
        }

        public static Effects settingStatus(CaseService.Status... oneOf) {
            return new Effects(false, Set.of(oneOf));
        }

        /** Wraps a handler so that it declares these effects. */
        public ServiceTaskHandler declareFor(ServiceTaskHandler handler) {
            return new ServiceTaskHandler() {
                @Override
                public void run(Context context) {
                    handler.run(context);
                }

                @Override
                public Effects effects() {
                    return Effects.this;
                }
            };
        }
    }

    /** A handler's view of the case. */
    interface Context {

        String caseNumber();

        /** Returns a process variable, if set. */
        Optional<Object> variable(String name);

        /** Sets a non-personal variable to any value that {@code docs/reference/values.md} lists. */
        void setVariable(String name, @Nullable Object value);

        /**
         * Returns the plaintext of a personal field, unless it is missing or erased. Never store it in a variable.
         * Lists are JSON; an erased entry in a list of persons is an empty object.
         */
        Optional<String> personalField(String field);

        /**
         * Stores a result about a person as a read-only personal field. It is encrypted with that person's key and
         * becomes unreadable on erasure. Nothing is stored for an erased person. The applicant sees it only if it is
         * marked as a result or is on the form of their own task. They do see variables and the case's path, so neither
         * may depend on a confidential finding until a clerk has examined the case.
         *
         * @param subject the data subject, as in the form's {@code subject} property; {@code applicant} for the
         *     applicant
         * @param value in form input format, e.g. {@code true}
         */
        void setPersonalField(String field, String subject, String value);

        /** Sets the case's public status. */
        void setStatus(CaseService.Status status);

        /**
         * Starts the case's legal clock now, closing any previous one. The variables {@link SlaPolicy#PROMISED_DUE} and
         * {@link SlaPolicy#STATUTORY_DUE} then hold its deadlines, and tasks and timers that use
         * exactly one of them as their date move with it. The service must provide a {@link BusinessCalendar}. An
         * operator can rerun a handler, so check whether the variables are set if a rerun must not extend the deadline.
         *
         * @return whether the deadlines depend on an unconfirmed calendar
         */
        boolean startClock(SlaPolicy policy);

        /** Returns whether a legal clock was started for the case. */
        boolean hasClock();

        /**
         * Gives a called process the deadline variables of the running clock.
         *
         * @return whether the deadlines depend on an unconfirmed calendar
         */
        boolean followClock();

        Optional<Instant> statutoryDeadline();

        /** Returns the office's rules for counting days. */
        BusinessCalendar calendar();

        /** Sets fixed deadlines on a case without a clock. They cannot be paused, extended or escalated. */
        void setDeadlines(Instant promised, Instant statutory);

        /** Returns the registers that handlers share across cases. */
        KeyValueStore registers();

        /** Returns the engine's current time. */
        Instant now();
    }
}
