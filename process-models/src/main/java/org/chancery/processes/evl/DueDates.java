package org.chancery.processes.evl;

import java.time.Instant;
import org.chancery.engine.Cases.Status;
import org.chancery.engine.Work.Context;
import org.chancery.rules.LegalClock;

/** The dates of a follow-up, in working days. */
record DueDates(LegalClock clock) {

    /** What the decision, and a review, say of a rating that stands. */
    static final String NOT_EXCLUDED = "none";

    private static final int CONTACT = 1;

    /** For remedy, answer and call-back, from the rating on. */
    private static final int ANSWER = 15;

    /** To appeal, and to review an appeal: parameters of the office. */
    private static final int APPEAL = 5;

    void start(Context context) {
        if (context.variable("answerDue").isPresent()) {
            return; // a case that was put back by hand keeps its dates
        }
        Instant contact = in(CONTACT, context);
        Instant answer = in(ANSWER, context);
        context.set("appealed", false);
        context.set("contactDue", contact);
        context.set("answerDue", answer);
        context.deadlines(contact, answer);
    }

    /** Contact is made; what is promised now is the answer. */
    static void promiseAnswer(Context context) {
        context.deadlines(answerDue(context), answerDue(context));
    }

    /** An answer that was late stays so, however quick the one after an appeal is. */
    static void noteAnswer(Context context) {
        boolean before =
                context.variable("answeredInTime").map(Boolean.class::cast).orElse(true);
        context.set("answeredInTime", before && !context.now().isAfter(answerDue(context)));
    }

    /** The office's dates move with it: the time that the rater takes is not the office's. */
    void offerAppeal(Context context) {
        Instant due = in(APPEAL, context);
        context.set("appealDue", due);
        Instant after =
                clock.workingDays(due, 1).at(); // or a case that ends for want of an appeal would be closed late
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
