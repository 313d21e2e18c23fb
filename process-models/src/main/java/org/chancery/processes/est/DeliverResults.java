package org.chancery.processes.est;

import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.chancery.engine.Cases.Status;
import org.chancery.engine.Limits;
import org.chancery.engine.Work;

/** Reports all departments' decisions to the applicant at once. One rejection does not affect the other decisions. */
final class DeliverResults implements Work {

    /** A remedy gets as many working days as the statutory limit for the registration. */
    static final Limits REMEDY = Limits.of(StartClock.LIMITS.office(), StartClock.LIMITS.statutory());

    @Override
    public void run(Context context) {
        summarise(context);
        context.set("closed", true);
        if (Branch.ALL.stream().anyMatch(branch -> branch.isBeingRemedied(context))) {
            context.startClock(REMEDY); // the registration's clock has stopped, and no other is running
        }
    }

    /** Sets the granted and rejected steps and the public status. */
    static void summarise(Context context) {
        Predicate<Branch> granted = branch -> branch.isGranted(context);
        boolean all = Branch.ALL.stream().allMatch(granted);
        context.set("grantedSteps", keys(granted));
        context.set("rejectedSteps", keys(granted.negate()));
        context.set("allGranted", all);
        context.status(all ? Status.GRANTED : Status.GRANTED_IN_PART);
    }

    private static String keys(Predicate<Branch> which) {
        return Branch.ALL.stream().filter(which).map(Branch::key).collect(Collectors.joining(","));
    }
}
