package org.chancery.engine.model;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.chancery.engine.form.FormSchema;

/**
 * The parsed files of a deployment.
 *
 * @param processes the well-formed BPMN files
 * @param decisions the well-formed DMN files
 * @param forms the forms by key
 * @param personal the keys of fields that any form marks as personal
 * @param works the service task handlers that models may call
 * @param known tests whether a process key is already deployed
 */
record Files(
        List<ModelFile> processes,
        List<ModelFile> decisions,
        Map<String, FormSchema> forms,
        Set<String> personal,
        Set<String> works,
        Predicate<String> known) {}
