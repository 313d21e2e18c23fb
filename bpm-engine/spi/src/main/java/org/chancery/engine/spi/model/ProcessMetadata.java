package org.chancery.engine.spi.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.account.AssuranceRequirement;
import org.chancery.engine.api.model.ApplicantRule;
import org.chancery.engine.api.model.CataloguePlacement;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.spi.form.FormField;
import org.chancery.engine.spi.form.FormSchema;
import org.chancery.engine.spi.template.TemplateTask;

/**
 * The structure and settings of a process, deployed or not. Unlike its graph, it can be cached and shared by threads.
 *
 * @param startForm the key of the applicant's start form
 * @param taskForms the form key by user task id, in file order
 * @param taskGroups the candidate groups by user task id; empty for the tasks of the applicant and of parties
 * @param taskParties the party's name by the id of each of its tasks
 * @param formParties the party's name by the key of each of its forms
 * @param invitingTasks the ids of the tasks whose party can be invited only while one of them is open
 * @param opensDocuments by user task id, whether the task grants access to the applicant's documents, if declared
 * @param reviewedDocuments by user task id, the variable with the id of the one document that the task opens
 * @param names the element names by id
 * @param steps the flow nodes by id, in file order
 * @param flows the sequence flows
 * @param separatedSteps the ids of the steps that are subject to separation of duties
 * @param workerInputs by task id, the variables that an external worker receives
 * @param personalWorkerInputs by task id, the personal fields and variables that it also receives
 * @param workerResults by task id, the variables that an external worker may set
 * @param errors the declared error codes
 * @param retentionDays the days for which personal data must be retained after a case ends, if declared
 * @param jurisdiction the key of the start form field that selects the case's office and shard
 * @param mainShardOnly whether its cases stay in the main shard, whatever their jurisdiction
 * @param inboxColumns the keys of the fields that inboxes show, filter and sort by
 * @param reasonFields the keys of the fields that the case page shows as the reason for a refusal
 * @param letterAddressee the key of the computed field that replaces the applicant's name in letters
 * @param internalFacts the variables and decision outputs that are hidden from the applicant and from parties
 * @param restrictedFacts the values that staff see only while they have an open task whose form has them
 * @param anonymousTasks by user task id, who may not learn who does it
 * @param templates the template handlers by task id
 * @param openedBy the keys of the services whose cases may open this one
 * @param legalBasis the provisions in the property {@code legalBasis} of the process itself
 * @param published whether anyone can read its cases in the log
 * @param exOfficio whether the office starts cases on its own initiative
 * @param reviewsAppeals whether its cases are appeals against the decisions of other services
 * @param assurance what it demands of its applicant and parties
 * @param placement where the portal lists it
 * @param applicants who may apply
 */
public record ProcessMetadata(
        Optional<String> startForm,
        Map<String, String> taskForms,
        Map<String, Set<String>> taskGroups,
        Map<String, String> taskParties,
        Map<String, String> formParties,
        Set<String> invitingTasks,
        Map<String, Boolean> opensDocuments,
        Map<String, String> reviewedDocuments,
        Map<String, String> names,
        Map<String, ModelStep> steps,
        List<Flow> flows,
        Set<String> separatedSteps,
        Map<String, Set<String>> workerInputs,
        Map<String, Set<String>> personalWorkerInputs,
        Map<String, Set<String>> workerResults,
        Set<String> errors,
        Optional<Integer> retentionDays,
        Optional<String> jurisdiction,
        boolean mainShardOnly,
        List<String> inboxColumns,
        List<String> reasonFields,
        Optional<String> letterAddressee,
        Set<String> internalFacts,
        Set<String> restrictedFacts,
        Map<String, Set<Outsider>> anonymousTasks,
        MessageDeclarations messaging,
        Map<String, TemplateTask> templates,
        Set<String> openedBy,
        List<String> legalBasis,
        boolean published,
        boolean exOfficio,
        boolean reviewsAppeals,
        AssuranceRequirement assurance,
        CataloguePlacement placement,
        ApplicantRule applicants) {

    /** A sequence flow between two elements. */
    public record Flow(String id, String source, String target) {}

    /** Returns the variables in which templates store what they have issued, such as a permit number. */
    public Set<String> templateResults() {
        return templates.values().stream()
                .flatMap(template -> template.results().stream())
                .collect(Collectors.toSet());
    }

    /** Returns whether one of its own steps {@linkplain TemplateTask#paysOut pays money out}. */
    public boolean paysOut() {
        return templates.values().stream().anyMatch(TemplateTask::paysOut);
    }

    /** Returns the tasks, subprocesses and events. Gateways are excluded, because a join runs once per branch. */
    public Stream<ModelStep> activitiesAndEvents() {
        return steps.values().stream().filter(step -> !step.tag().endsWith("Gateway"));
    }

    /** Returns the jurisdiction code entered in a start form, or an empty string. */
    public String jurisdictionOf(Map<String, Object> form) {
        return jurisdiction.map(form::get).map(Object::toString).orElse("");
    }

    /** Returns the code that selects the shard of an application; an empty string selects the main shard. */
    public String routingCodeOf(Map<String, Object> form) {
        return mainShardOnly ? "" : jurisdictionOf(form);
    }

    /** Finds the field for an inbox column: a public, single-valued start form field or task result. */
    public Optional<FormField> findColumnField(String key, Function<String, Optional<FormSchema>> forms) {
        Function<String, Stream<FormField>> field =
                form -> forms.apply(form).flatMap(schema -> schema.field(key)).stream();
        return Stream.concat(
                        startForm.stream().flatMap(field),
                        taskForms.values().stream().flatMap(field).filter(FormField::result))
                .filter(found -> !found.personal())
                .filter(found -> found.kind() != FormField.Kind.LIST && found.kind() != FormField.Kind.CHOICES)
                .findFirst();
    }

    /** Parses an executable process; empty if no readable file contains it. */
    public static Optional<ProcessMetadata> of(ModelFiles files, String key) {
        return ProcessParser.INSTANCE.parse(files, key);
    }
}
