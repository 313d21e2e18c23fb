package org.chancery.features.ratings;

import java.time.Instant;
import org.chancery.engine.CaseService.Status;
import org.chancery.engine.ServiceTaskHandler.Context;
import org.chancery.rules.LegalClock;

/** Sets the deadlines of a rating follow-up, in working days. */
record FollowUpDeadlines(LegalClock clock) {

    /** The decision or review result for a rating that remains valid. */
    static final String NOT_EXCLUDED = "none";

    private static final int CONTACT_DAYS = 1;

    /** Covers remedy, answer and call-back, counted from the rating. */
    private static final int ANSWER_DAYS = 15;

    /** For appealing and for reviewing an appeal. Set by the office. */
    private static final int APPEAL_DAYS = 5;

    void start(Context context) {
        if (context.variable("answerDue").isPresent()) {
            return; // a case that was moved back manually retains its deadlines
        }
        Instant contact = dueIn(CONTACT_DAYS, context);
        Instant answer = dueIn(ANSWER_DAYS, context);
        context.setVariable("appealed", false);
        context.setVariable("contactDue", contact);
        context.setVariable("answerDue", answer);
        context.setDeadlines(contact, answer);
    }

    /** Switches the promised deadline to the answer, once contact is made. */
    static void promiseAnswer(Context context) {
        context.setDeadlines(answerDue(context), answerDue(context));
    }

    /** A late answer stays late, even if the answer after an appeal is on time. */
    static void recordAnswer(Context context) {
        boolean before =
                context.variable("answeredInTime").map(Boolean.class::cast).orElse(true);
        context.setVariable("answeredInTime", before && !context.now().isAfter(answerDue(context)));
    }

    /** Also moves the office's deadlines, because the rater's time does not count. */
    void offerAppeal(Context context) {
        Instant due = dueIn(APPEAL_DAYS, context);
        context.setVariable("appealDue", due);
        Instant after =
                clock.workingDays(due, 1).at(); // otherwise a case that ends without an appeal would count as late
        context.setDeadlines(after, after);
        context.setStatus(Status.SUPPLEMENT_ASKED);
    }

    void acceptAppeal(Context context) {
        context.setVariable("appealed", true);
        promise(APPEAL_DAYS, context);
        context.setStatus(Status.OPEN);
    }

    void reopen(Context context) {
        context.setVariable("excludedAs", NOT_EXCLUDED);
        promise(ANSWER_DAYS, context);
    }

    private void promise(int workingDays, Context context) {
        Instant due = dueIn(workingDays, context);
        context.setVariable("answerDue", due);
        context.setDeadlines(due, due);
    }

    private Instant dueIn(int workingDays, Context context) {
        return clock.workingDays(context.now(), workingDays).at();
    }

    private static Instant answerDue(Context context) {
        return (Instant) context.variable("answerDue").orElseThrow();
    }
}
