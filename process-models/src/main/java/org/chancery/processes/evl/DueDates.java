package org.chancery.processes.evl;

import java.time.Instant;
import org.chancery.engine.Cases.Status;
import org.chancery.engine.Work.Context;
import org.chancery.rules.LegalClock;

/** Sets the deadlines of a rating follow-up, in working days. */
record DueDates(LegalClock clock) {

    /** The decision or review result for a rating that remains valid. */
    static final String NOT_EXCLUDED = "none";

    private static final int CONTACT = 1;

    /** Covers remedy, answer and call-back, counted from the rating. */
    private static final int ANSWER = 15;

    /** For appealing and for reviewing an appeal. Set by the office. */
    private static final int APPEAL = 5;

    void start(Context context) {
        if (context.variable("answerDue").isPresent()) {
            return; // a case that was moved back manually retains its deadlines
        }
        Instant contact = in(CONTACT, context);
        Instant answer = in(ANSWER, context);
        context.set("appealed", false);
        context.set("contactDue", contact);
        context.set("answerDue", answer);
        context.deadlines(contact, answer);
    }

    /** Switches the promised deadline to the answer, once contact is made. */
    static void promiseAnswer(Context context) {
        context.deadlines(answerDue(context), answerDue(context));
    }

    /** A late answer stays late, even if the answer after an appeal is on time. */
    static void noteAnswer(Context context) {
        boolean before =
                context.variable("answeredInTime").map(Boolean.class::cast).orElse(true);
        context.set("answeredInTime", before && !context.now().isAfter(answerDue(context)));
    }

    /** Also moves the office's deadlines, because the rater's time does not count. */
    void offerAppeal(Context context) {
        Instant due = in(APPEAL, context);
        context.set("appealDue", due);
        Instant after =
                clock.workingDays(due, 1).at(); // otherwise a case that ends without an appeal would count as late
        context.deadlines(after, after);
        context.status(Status.SUPPLEMENT_ASKED);
    }

    void takeAppeal(Context context) {
        context.set("appealed", true);
        promise(APPEAL, context);
        context.status(Status.OPEN);
    }

    void reopen(Context context) {
        context.set("excludedAs", NOT_EXCLUDED);
        promise(ANSWER, context);
    }

    private void promise(int workingDays, Context context) {
        Instant due = in(workingDays, context);
        context.set("answerDue", due);
        context.deadlines(due, due);
    }

    private Instant in(int workingDays, Context context) {
        return clock.workingDays(context.now(), workingDays).at();
    }

    private static Instant answerDue(Context context) {
        return (Instant) context.variable("answerDue").orElseThrow();
    }
}
