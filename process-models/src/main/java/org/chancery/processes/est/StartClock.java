package org.chancery.processes.est;

import java.util.Map;
import org.chancery.engine.Cases.Status;
import org.chancery.engine.Limits;
import org.chancery.engine.Limits.Days;
import org.chancery.engine.Limits.Ground;
import org.chancery.engine.Work;

/**
 * Starts the clock once the papers are complete, or a refusal is proposed: time the applicant takes to supply what is
 * missing is not the office's.
 */
final class StartClock implements Work {

    /**
     * The office promises one working day. The law demands three, and lets the head of the office add three (市场主体登记管理条例
     * Art 19 (1)). How long a pause may last is a parameter of the office, not of the law.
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
        if (context.variable(Limits.STATUTORY_DUE).isEmpty()) { // a case that was put back by hand keeps its clock
            context.set("calendarProvisional", context.startClock(LIMITS));
        }
        context.status(Status.OPEN);
    }
}
