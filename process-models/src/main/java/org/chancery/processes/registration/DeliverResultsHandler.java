package org.chancery.processes.registration;

import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.chancery.engine.CaseService.Status;
import org.chancery.engine.ServiceTaskHandler;
import org.chancery.engine.SlaPolicy;

/** Reports all departments' decisions to the applicant at once. One rejection does not affect the other decisions. */
final class DeliverResultsHandler implements ServiceTaskHandler {

    /** A remedy gets as many working days as the statutory limit for the registration. */
    static final SlaPolicy REMEDY = SlaPolicy.of(
            StartRegistrationClockHandler.LIMITS.office(), StartRegistrationClockHandler.LIMITS.statutory());

    @Override
    public void run(Context context) {
        summarise(context);
        context.setVariable("closed", true);
        if (DepartmentBranch.ALL.stream().anyMatch(branch -> branch.isBeingRemedied(context))) {
            context.startClock(REMEDY); // the registration's clock has stopped, and no other is running
        }
    }

    /** Sets the granted and rejected steps and the public status. */
    static void summarise(Context context) {
        Predicate<DepartmentBranch> granted = branch -> branch.isGranted(context);
        boolean all = DepartmentBranch.ALL.stream().allMatch(granted);
        context.setVariable("grantedSteps", keys(granted));
        context.setVariable("rejectedSteps", keys(granted.negate()));
        context.setVariable("allGranted", all);
        context.setStatus(all ? Status.GRANTED : Status.GRANTED_IN_PART);
    }

    private static String keys(Predicate<DepartmentBranch> filter) {
        return DepartmentBranch.ALL.stream()
                .filter(filter)
                .map(DepartmentBranch::key)
                .collect(Collectors.joining(","));
    }
}
