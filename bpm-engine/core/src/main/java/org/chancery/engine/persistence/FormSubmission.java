package org.chancery.engine.persistence;

import java.util.Map;
import java.util.Set;

/**
 * What a submitted form changes in its case.
 *
 * @param variables the values of the fields that are not personal, and any variables that come with the form
 * @param otherVariables the names of further variables that it may set, whose values the user has not chosen
 */
public record FormSubmission(
        Map<String, Object> variables, Set<String> otherVariables, SubmittedPersonalData personal) {}
