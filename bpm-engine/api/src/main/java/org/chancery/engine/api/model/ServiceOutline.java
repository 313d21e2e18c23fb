package org.chancery.engine.api.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.account.AssuranceRequirement;

/**
 * Describes who does each task of a service and who enters each field, so that screens can summarise any case. It
 * contains no case data.
 *
 * @param tasks the user tasks, in file order
 * @param fields the fields of all forms and the numbers that templates issue, by key
 * @param reasonFields the keys of the fields that explain a refusal
 * @param hasApplicant whether cases start with an application form
 * @param reviewsAppeals whether its cases are appeals, whose reasons also explain a grant
 * @param assurance what the process demands of its applicant and parties
 */
public record ServiceOutline(
        List<Task> tasks,
        Map<String, Field> fields,
        List<String> reasonFields,
        boolean hasApplicant,
        boolean reviewsAppeals,
        AssuranceRequirement assurance) {

    /**
     * @param groups the candidate groups, sorted; empty for a task of the applicant or of a party
     * @param party the party that does the task
     * @param inputs the keys of its editable fields
     * @param decisions those inputs that are choices, and either results or required by another choice
     * @param optional whether the case offers it, but does not wait for it
     */
    public record Task(
            String element,
            List<String> groups,
            Optional<String> party,
            List<String> inputs,
            List<String> decisions,
            boolean optional) {}

    /**
     * @param result whether everyone who works on the case sees it
     * @param optionSource for a choice, the lookup whose entries are its options
     */
    public record Field(Source source, boolean result, boolean number, Optional<String> optionSource) {}

    /** Where a value comes from. If several apply, the first counts. */
    public enum Source {
        /** The start form, or a task of the applicant or of a party. */
        APPLICATION,
        STAFF,
        /** No form can edit it. */
        COMPUTED
    }

    /** Returns a field's source. Values that no form declares are computed. */
    public Source source(String key) {
        return fields.containsKey(key) ? fields.get(key).source() : Source.COMPUTED;
    }
}
