package org.chancery.engine.spi.template;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.bundle.ServiceTaskHandler;
import org.chancery.engine.spi.expression.StaticType;

/**
 * A {@link TaskTemplate} with the properties of one task. Implement it as a record: a backtest reuses a task's recorded
 * results only if both versions of the task are equal.
 */
public interface TemplateTask extends ServiceTaskHandler {

    /** Returns the variables that must be set on every path to the task, and must not be personal. */
    default Set<String> inputs() {
        return Set.of();
    }

    /** Returns the type that one of the {@link #inputs} must have. */
    default StaticType inputType(String variable) {
        return StaticType.ANY;
    }

    /** Returns the variables that are set after the task. */
    default Map<String, StaticType> outputs() {
        return Map.of();
    }

    /** Returns the variables and fields that must be set on every path to the task, but may be empty or personal. */
    default Set<String> personalInputs() {
        return Set.of();
    }

    /** Returns those of the {@link #inputs} that may be empty. */
    default Set<String> optionalInputs() {
        return Set.of();
    }

    /** Returns the variables that the task sets to personal values, which are stored encrypted. */
    default Set<String> personalOutputs() {
        return Set.of();
    }

    /** Returns the parties that the task expects something from. The pack must have a user task for each. */
    default Set<String> parties() {
        return Set.of();
    }

    /** Returns whether the task can end with a BPMN error, in which case it sets nothing. */
    default boolean throwsErrors() {
        return false;
    }

    /** Returns whether the task changes something that outlasts the case. After that, the applicant cannot withdraw. */
    default boolean hasLastingEffect() {
        return false;
    }

    /** Returns whether the task sends money out of the office, other than back to the account that paid it. */
    default boolean paysOut() {
        return false;
    }

    /** Returns whether the task waits for a payment by the applicant or by a party. */
    default boolean collectsPayment() {
        return false;
    }

    /** Returns the personal field whose data subject has to pay; empty for the applicant. */
    default Optional<String> payerField() {
        return Optional.empty();
    }

    /** Returns whether an operator may move a case past the task. */
    default boolean mayBeSkipped() {
        return true;
    }

    /** Returns whether an operator may move a case back so that the task runs again. */
    default boolean mayBeRepeated() {
        return !hasLastingEffect();
    }

    /** Returns the outputs that the case page shows as results. */
    default Set<String> results() {
        return Set.of();
    }
}
