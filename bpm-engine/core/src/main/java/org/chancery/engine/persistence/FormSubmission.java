package org.chancery.engine.persistence;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a submitted form changes in its case.
 *
 * @param variables the values of the fields that are not personal, and any variables that come with the form
 * @param copies the personal values that must also replace a variable of their name; {@code null} for an empty one
 * @param calledProcess the id of the process instance that gets the variables; empty for the case's own
 * @param localVariables the names of those variables that a scope within the process holds
 */
public record FormSubmission(
        Map<String, Object> variables,
        Map<String, @Nullable Object> copies,
        Optional<String> calledProcess,
        Set<String> localVariables,
        SubmittedPersonalData personal) {}
