package org.chancery.processes.est;

import java.util.Map;
import org.chancery.engine.Cases.Status;
import org.chancery.engine.Limits;
import org.chancery.engine.Limits.Days;
import org.chancery.engine.Limits.Ground;
import org.chancery.engine.Work;

/**
 * Starts the legal clock once the application is complete or a rejection is proposed. Time that the applicant spends on
 * corrections does not count.
 */
final class StartClock implements Work {

    /**
     * The office promises one working day. The statutory limit is three, which the head of the office may extend by
     * three (市场主体登记管理条例 Art 19 (1)). The pause limits are set by the office, not by law.
     */
    static final Limits LIMITS = new Limits(
            "amr",
            Days.working(1),
            Days.working(3),
            3,
            1,
            Map.of(
                    Ground.SUPPLEMENT, Days.working(5),
                    Ground.INSPECTION, Days.working(5),
                    Ground.HEARING, Days.working(20)));

    @Override
    public void run(Context context) {
        context.set("closed", false);
        if (context.variable(Limits.STATUTORY_DUE).isEmpty()) { // a case that was moved back manually retains its clock
            context.set("calendarProvisional", context.startClock(LIMITS));
        }
        context.status(Status.OPEN);
    }
}
