package org.chancery.processes.registration;

import java.util.List;
import org.chancery.engine.ServiceTaskHandler;

/**
 * One of the departments that work in parallel after registration.
 *
 * @param key the organisation code, after which its task, form and variables are named
 */
record DepartmentBranch(String key) {

    /** In diagram order. Together with the registration, these are the seven steps (环节). */
    static final List<DepartmentBranch> ALL = List.of("seal", "tax", "hrss", "nhsa", "hpf", "bank").stream()
            .map(DepartmentBranch::new)
            .toList();

    private static final String APPROVED = "approve";

    /** Returns whether the department approved, either initially or after a remedy. */
    boolean isGranted(ServiceTaskHandler.Context context) {
        return isApproved(context, key + "Outcome") || isApproved(context, key + "RemedyOutcome");
    }

    /** Returns whether the department rejected and has not yet decided again. */
    boolean isBeingRemedied(ServiceTaskHandler.Context context) {
        return !isApproved(context, key + "Outcome")
                && context.variable(key + "RemedyOutcome").isEmpty();
    }

    private static boolean isApproved(ServiceTaskHandler.Context context, String variable) {
        return context.variable(variable).filter(APPROVED::equals).isPresent();
    }
}
