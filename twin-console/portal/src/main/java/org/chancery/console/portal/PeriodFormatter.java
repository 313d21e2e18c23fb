package org.chancery.console.portal;

import java.time.Duration;
import org.chancery.console.page.HtmlPage;
import org.chancery.engine.api.sla.SlaPolicy;

/** Words time limits and durations for the public. */
final class PeriodFormatter {

    private PeriodFormatter() {}

    static String format(SlaPolicy.Days days, HtmlPage page) {
        return count(days.kind() == SlaPolicy.Kind.WORKING ? "period.working-days" : "period.days", days.count(), page);
    }

    /** Rounds up, so that the office never looks faster than it was. */
    static String format(Duration duration, HtmlPage page) {
        long minutes = Math.max(1, Math.ceilDiv(duration.toSeconds(), 60));
        long hours = Math.ceilDiv(minutes, 60);
        if (minutes < 60) {
            return count("period.minutes", minutes, page);
        }
        return hours < 24 ? count("period.hours", hours, page) : count("period.days", Math.ceilDiv(hours, 24), page);
    }

    private static String count(String key, long count, HtmlPage page) {
        return page.t(count == 1 ? key + ".one" : key, count);
    }
}
