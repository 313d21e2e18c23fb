package org.chancery.engine.model;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Cases.Status;
import org.chancery.engine.Limits;
import org.chancery.engine.Work;

/**
 * The built-in service task handler behind an element template, configured by the task's extension properties.
 * Templates let an analyst build a complete service without code.
 */
public sealed interface Template extends Work {

    /** The names by which models call them. */
    Set<String> WORKS = Set.of(Issue.WORK, Notify.WORK, StartClock.WORK);

    /** Issues the next number of a register and records it for the case. */
    record Issue(String register, String prefix, String numberIn) implements Template {

        static final String WORK = "issue";

        /** Prevents models from accessing the registers of the engine and of Java handlers. */
        private static final String OF_MODELS = "issued.";

        @Override
        public void run(Context context) {
            String name = OF_MODELS + register;
            Optional<String> holder = context.variable(numberIn)
                    .flatMap(number -> context.registers().find(name, number.toString()));
            if (holder.filter(context.caseNumber()::equals).isPresent()) {
                return; // idempotent: the case keeps its number
            }
            String number = prefix
                    + String.format(Locale.ROOT, "%06d", context.registers().next(name));
            if (!context.registers().enter(name, number, context.caseNumber())) {
                throw new IllegalStateException("the register " + register + " already contains this number");
            }
            context.set(numberIn, number);
        }
    }

    /** Sets the public status of the case, which notifies the applicant. */
    record Notify(Status status) implements Template {

        static final String WORK = "notify";

        @Override
        public void run(Context context) {
            context.status(status);
        }

        @Override
        public Effects effects() {
            return Effects.setting(status);
        }
    }

    /** Starts the legal clock. Repeating the step does not restart it. */
    record StartClock(Limits limits) implements Template {

        static final String WORK = "startLegalClock";

        @Override
        public void run(Context context) {
            if (context.variable(Limits.STATUTORY_DUE).isEmpty()) {
                context.set("calendarProvisional", context.startClock(limits));
            }
        }

        @Override
        public Effects effects() {
            return Effects.CLOCK;
        }
    }
}
