package org.chancery.engine.model;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Cases.Status;
import org.chancery.engine.Limits;
import org.chancery.engine.Work;

/**
 * The work behind an element template, which every node offers and a task sets up by its extension properties. With
 * these an analyst makes a whole service without a programmer.
 */
public sealed interface Template extends Work {

    /** The names by which models call them. */
    Set<String> WORKS = Set.of(Issue.WORK, Notify.WORK, StartClock.WORK);

    /** Gives the case the next number of a register, and enters there whose it is. */
    record Issue(String register, String prefix, String numberIn) implements Template {

        static final String WORK = "issue";

        /** Keeps models from the registers of the engine, and from those of work that is written in Java. */
        private static final String OF_MODELS = "issued.";

        @Override
        public void run(Context context) {
            String name = OF_MODELS + register;
            Optional<String> holder = context.variable(numberIn)
                    .flatMap(number -> context.registers().find(name, number.toString()));
            if (holder.filter(context.caseNumber()::equals).isPresent()) {
                return; // a case that comes here again keeps its number
            }
            String number = prefix
                    + String.format(Locale.ROOT, "%06d", context.registers().next(name));
            if (!context.registers().enter(name, number, context.caseNumber())) {
                throw new IllegalStateException("the register " + register + " already contains this number");
            }
            context.set(numberIn, number);
        }
    }

    /** Sets what the public sees of the case, of which the applicant gets a notice. */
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

    /** Starts the legal clock, once: a case that comes here again gains no time. */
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
