package org.chancery.engine.persistence;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a submitted form changes in its case.
 *
 * @param variables the values of the fields that are not personal, and any variables that come with the form
 * @param otherVariables the names of further variables that it may set, whose values the user has not chosen
 * @param calledProcess the id of the process instance that gets the variables; empty for the case's own
 * @param localVariables the names of those variables that a scope within the process holds
 */
public record FormSubmission(
        Map<String, Object> variables,
        Set<String> otherVariables,
        Optional<String> calledProcess,
        Set<String> localVariables,
        SubmittedPersonalData personal) {}
