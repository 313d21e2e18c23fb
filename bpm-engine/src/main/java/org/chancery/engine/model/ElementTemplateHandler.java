package org.chancery.engine.model;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.CaseService.Status;
import org.chancery.engine.ServiceTaskHandler;
import org.chancery.engine.SlaPolicy;

/**
 * The built-in service task handler behind an element template, configured by the task's extension properties.
 * Templates let an analyst build a complete service without code.
 */
public sealed interface ElementTemplateHandler extends ServiceTaskHandler {

    /** The names by which models call them. */
    Set<String> NAMES = Set.of(Issue.NAME, Notify.NAME, StartClock.NAME);

    /** Issues the next number of a register and records it for the case. */
    record Issue(String register, String prefix, String numberIn) implements ElementTemplateHandler {

        static final String NAME = "issue";

        /** Prevents models from accessing the registers of the engine and of Java handlers. */
        private static final String REGISTER_PREFIX = "issued.";

        @Override
        public void run(Context context) {
            String name = REGISTER_PREFIX + register;
            Optional<String> owner = context.variable(numberIn)
                    .flatMap(number -> context.registers().find(name, number.toString()));
            if (owner.filter(context.caseNumber()::equals).isPresent()) {
                return; // idempotent: the case keeps its number
            }
            String number = prefix
                    + String.format(Locale.ROOT, "%06d", context.registers().next(name));
            if (!context.registers().putIfAbsent(name, number, context.caseNumber())) {
                throw new IllegalStateException("the register " + register + " already contains this number");
            }
            context.setVariable(numberIn, number);
        }
    }

    /** Sets the public status of the case, which notifies the applicant. */
    record Notify(Status status) implements ElementTemplateHandler {

        static final String NAME = "notify";

        @Override
        public void run(Context context) {
            context.setStatus(status);
        }

        @Override
        public Effects effects() {
            return Effects.settingStatus(status);
        }
    }

    /** Starts the legal clock. Repeating the step does not restart it. */
    record StartClock(SlaPolicy limits) implements ElementTemplateHandler {

        static final String NAME = "startLegalClock";
        static final String PROVISIONAL = "calendarProvisional";

        @Override
        public void run(Context context) {
            if (context.variable(SlaPolicy.STATUTORY_DUE).isEmpty()) {
                context.setVariable(PROVISIONAL, context.startClock(limits));
            }
        }

        @Override
        public Effects effects() {
            return Effects.CLOCK;
        }
    }
}
