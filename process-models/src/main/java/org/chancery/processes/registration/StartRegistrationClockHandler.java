package org.chancery.processes.registration;

import java.util.Map;
import org.chancery.engine.CaseService.Status;
import org.chancery.engine.ServiceTaskHandler;
import org.chancery.engine.SlaPolicy;
import org.chancery.engine.SlaPolicy.Days;
import org.chancery.engine.SlaPolicy.PauseReason;

/**
 * Starts the legal clock once the application is complete or a rejection is proposed. Time that the applicant spends on
 * corrections does not count.
 */
final class StartRegistrationClockHandler implements ServiceTaskHandler {

    /**
     * The office promises one working day. The statutory limit is three, which the head of the office may extend by
     * three (市场主体登记管理条例 Art 19 (1)). The pause limits are set by the office, not by law.
     */
    static final SlaPolicy LIMITS = new SlaPolicy(
            "amr",
            Days.working(1),
            Days.working(3),
            3,
            1,
            Map.of(
                    PauseReason.SUPPLEMENT, Days.working(5),
                    PauseReason.INSPECTION, Days.working(5),
                    PauseReason.HEARING, Days.working(20)));

    @Override
    public void run(Context context) {
        context.setVariable("closed", false);
        if (context.variable(SlaPolicy.STATUTORY_DUE)
                .isEmpty()) { // a case that was moved back manually retains its clock
            context.setVariable("calendarProvisional", context.startClock(LIMITS));
        }
        context.setStatus(Status.OPEN);
    }
}
