package org.chancery.processes.registration;

import org.chancery.engine.CaseService.Status;
import org.chancery.engine.ServiceTaskHandler;
import org.chancery.rules.LegalClock;

/** Issues a single correction notice (市场主体登记管理条例 Art 19 (2)) and sets the applicant's deadline. */
final class RequestCorrectionHandler implements ServiceTaskHandler {

    /** Set by the office, not by law. */
    private static final int WORKING_DAYS = 5;

    private final LegalClock clock;

    RequestCorrectionHandler(LegalClock clock) {
        this.clock = clock;
    }

    @Override
    public void run(Context context) {
        long rounds = context.variable("supplementRounds")
                .map(Number.class::cast)
                .map(Number::longValue)
                .orElse(0L);
        context.setVariable("supplementRounds", rounds + 1);
        context.setVariable(
                "supplementDue", clock.workingDays(context.now(), WORKING_DAYS).at());
        context.setStatus(Status.SUPPLEMENT_ASKED);
    }
}
