package org.chancery.engine.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.EngineException;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.form.FormField;
import org.chancery.engine.form.FormSchema;
import org.chancery.engine.gate.PublicFacts;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.BpmnScope;
import org.chancery.engine.template.TemplateTask;
import org.w3c.dom.Element;

/**
 * The structure and settings of a process, deployed or not. Unlike its graph, it can be cached and shared by threads.
 *
 * @param startForm the key of the applicant's start form
 * @param taskForms the form key by user task id, in file order
 * @param taskGroups the candidate groups by user task id; empty for the tasks of the applicant and of parties
 * @param taskParties the party's name by the id of each of its tasks
 * @param formParties the party's name by the key of each of its forms
 * @param opensDocuments by user task id, whether the task grants access to the applicant's documents, if declared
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
 * @param internalFacts the variables and decision outputs that are hidden from the applicant and from parties
 * @param templates the template handlers by task id
 * @param openedBy the keys of the services whose cases may open this one
 * @param legalBasis the provisions in the property {@code legalBasis} of the process itself
 * @param exOfficio whether the office starts cases on its own initiative; see {@link #EX_OFFICIO}
 */
public record ProcessMetadata(
        Optional<String> startForm,
        Map<String, String> taskForms,
        Map<String, Set<String>> taskGroups,
        Map<String, String> taskParties,
        Map<String, String> formParties,
        Map<String, Boolean> opensDocuments,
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
        Set<String> internalFacts,
        MessageDeclarations messaging,
        Map<String, TemplateTask> templates,
        Set<String> openedBy,
        List<String> legalBasis,
        boolean exOfficio) {

    /** Extension property of an external task: names of the variables its worker may set, as in {@code publicFacts}. */
    static final String WORKER_RESULTS = "workerResults";

    /** Extension property of an external task: names of the variables passed to its worker; none by default. */
    static final String WORKER_INPUTS = "workerInputs";

    /** Extension property of an external task, see {@link #personalWorkerInputs}. */
    static final String PERSONAL_WORKER_INPUTS = "personalWorkerInputs";

    /** Extension property of a user task, see {@link #opensDocuments}. */
    static final String OPENS_DOCUMENTS = "opensDocuments";

    /** Extension property of the process: days, see {@link #retentionDays}. */
    static final String RETENTION_DAYS = "retentionDays";

    /** Extension property of the process, see {@link #jurisdiction}. */
    static final String JURISDICTION = "jurisdiction";

    /** Extension property of the process, whose only value is {@code main}; see {@link #mainShardOnly}. */
    static final String SHARD = "shard";

    /** Extension property of the process, see {@link #inboxColumns}. */
    static final String INBOX_COLUMNS = "inboxColumns";

    /** Extension property of the process, see {@link #reasonFields}. */
    static final String REASON_FIELDS = "reasonFields";

    /** Extension property of the process, see {@link #internalFacts}. */
    static final String INTERNAL_FACTS = "internalFacts";

    /** Extension property of the process. Applies only without a start form, since such a case has no applicant. */
    static final String EX_OFFICIO = "exOfficio";

    /** Extension property of the process, see {@link #openedBy}. */
    static final String OPENED_BY = "openedBy";

    private static final int MAX_RETENTION_DAYS = 36_525;

    /** A sequence flow between two elements. */
    public record Flow(String id, String source, String target) {}

    /** Returns the variables in which templates store what they have issued, such as a permit number. */
    public Set<String> templateResults() {
        return templates.values().stream()
                .flatMap(template -> template.results().stream())
                .collect(Collectors.toSet());
    }

    /** Parses an executable process; empty if no readable file contains it. */
    public static Optional<ProcessMetadata> of(ModelFiles files, String key) {
        return DeploymentHistory.parseReadable(files, ".bpmn")
                .filter(file -> DeploymentHistory.processKeys(file).anyMatch(key::equals))
                .findFirst()
                .map(file -> of(file, key));
    }

    /**
     * Parses a process; empty if the file does not contain it.
     *
     * @throws EngineException.Failed if the file is unreadable
     */
    public static Optional<ProcessMetadata> parse(byte[] bpmn, String key) {
        ModelFile file = ModelFile.readDeployed(key, bpmn);
        return file.graph().process(key).map(found -> of(file, key));
    }

    static ProcessMetadata of(ModelFile file, String processKey) {
        Map<String, String> taskForms = new LinkedHashMap<>();
        Map<String, Set<String>> taskGroups = new LinkedHashMap<>();
        Map<String, String> taskParties = new LinkedHashMap<>();
        Map<String, Boolean> opensDocuments = new LinkedHashMap<>();
        Map<String, String> names = new LinkedHashMap<>();
        List<Flow> flows = new ArrayList<>();
        Map<String, Set<String>> workerInputs = new LinkedHashMap<>();
        Map<String, Set<String>> personalWorkerInputs = new LinkedHashMap<>();
        Map<String, Set<String>> workerResults = new LinkedHashMap<>();
        Optional<String> start = Optional.empty();
        Optional<Integer> retention = Optional.empty();
        BpmnScope scope = file.graph()
                .process(processKey)
                .orElseThrow(() -> new IllegalStateException("no process " + processKey + " in " + file.name()));
        Element process = scope.element();
        Set<String> separated = findSeparatedSteps(process);
        Map<String, ModelStep> steps = new LinkedHashMap<>();
        scope.allNodes()
                .flatMap(node -> ModelStep.of(node, separated.contains(node.id())).stream())
                .forEach(step -> steps.put(step.id(), step));
        Map<String, TemplateTask> templates = new HashMap<>();
        steps.forEach((id, step) -> step.template().ifPresent(template -> templates.put(id, template)));
        for (var element : BpmnDom.walk(process).toList()) {
            if (element.hasAttribute("id")) {
                names.put(element.getAttribute("id"), element.getAttribute("name"));
            }
            if (BpmnDom.isProperty(element, WORKER_RESULTS)) {
                workerResults.put(BpmnDom.ownerId(element), PublicFacts.parseNames(element.getAttribute("value")));
            } else if (BpmnDom.isProperty(element, WORKER_INPUTS)) {
                workerInputs.put(BpmnDom.ownerId(element), PublicFacts.parseNames(element.getAttribute("value")));
            } else if (BpmnDom.isProperty(element, PERSONAL_WORKER_INPUTS)) {
                personalWorkerInputs.put(
                        BpmnDom.ownerId(element), PublicFacts.parseNames(element.getAttribute("value")));
            } else if (BpmnDom.isProperty(element, RETENTION_DAYS)) {
                retention = parseDays(element.getAttribute("value"));
            } else if (BpmnDom.is(element, "sequenceFlow")) {
                flows.add(new Flow(
                        element.getAttribute("id"),
                        element.getAttribute("sourceRef"),
                        element.getAttribute("targetRef")));
            } else if (BpmnDom.is(element, "userTask")) {
                BpmnDom.formKey(element).ifPresent(form -> taskForms.put(element.getAttribute("id"), form));
                taskGroups.put(element.getAttribute("id"), candidateGroups(element));
                PartyRule.of(element).ifPresent(party -> taskParties.put(element.getAttribute("id"), party));
                BpmnDom.property(element, OPENS_DOCUMENTS)
                        .ifPresent(value -> opensDocuments.put(element.getAttribute("id"), value.equals("true")));
            } else if (BpmnDom.is(element, "startEvent") && element.getParentNode() == process && start.isEmpty()) {
                start = BpmnDom.formKey(element);
            }
        }
        Set<String> errors = BpmnDom.walk(file.root())
                .filter(element -> BpmnDom.is(element, "error")
                        && !element.getAttribute("errorCode").isBlank())
                .map(element -> element.getAttribute("errorCode"))
                .collect(Collectors.toUnmodifiableSet());
        return new ProcessMetadata(
                start,
                taskForms,
                taskGroups,
                taskParties,
                PartyRule.formParties(BpmnDom.walk(process)),
                opensDocuments,
                names,
                steps,
                flows,
                separated,
                workerInputs,
                personalWorkerInputs,
                workerResults,
                errors,
                retention,
                BpmnDom.property(process, JURISDICTION),
                BpmnDom.property(process, SHARD).isPresent(),
                parseKeys(BpmnDom.property(process, INBOX_COLUMNS).orElse("")),
                parseKeys(BpmnDom.property(process, REASON_FIELDS).orElse("reason, ground")),
                PublicFacts.parseNames(BpmnDom.property(process, INTERNAL_FACTS).orElse("")),
                MessageDeclarations.of(file, process),
                templates,
                PublicFacts.parseNames(BpmnDom.property(process, OPENED_BY).orElse("")),
                BpmnDom.property(process, "legalBasis").stream()
                        .flatMap(provisions -> Arrays.stream(provisions.split("[;；]")))
                        .map(String::strip)
                        .filter(provision -> !provision.isEmpty())
                        .toList(),
                start.isEmpty() && declaresExOfficio(process));
    }

    private static List<String> parseKeys(String keys) {
        return Arrays.stream(keys.split("[,\\s]+"))
                .filter(key -> !key.isEmpty())
                .distinct()
                .toList();
    }

    private static Set<String> findSeparatedSteps(Element process) {
        Set<String> separatedSteps = new HashSet<>();
        BpmnDom.walk(process)
                .filter(element -> BpmnDom.isProperty(element, SeparationRule.SEPARATE_FROM))
                .forEach(element -> {
                    separatedSteps.add(BpmnDom.ownerId(element));
                    PublicFacts.parseNames(element.getAttribute("value")).stream()
                            .filter(name -> !CrossProcessSeparationCheck.isCrossProcessReference(element, name))
                            .forEach(separatedSteps::add);
                });
        return separatedSteps;
    }

    /** Returns the tasks, subprocesses and events. Gateways are excluded, because a join runs once per branch. */
    public Stream<ModelStep> activitiesAndEvents() {
        return steps.values().stream().filter(step -> !step.tag().endsWith("Gateway"));
    }

    static boolean declaresExOfficio(Element process) {
        return BpmnDom.property(process, EX_OFFICIO).equals(Optional.of("true"));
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

    /** Parses a whole number of days, up to a century; empty if invalid. */
    static Optional<Integer> parseDays(String value) {
        return value.matches("\\d{1,5}") && Integer.parseInt(value) <= MAX_RETENTION_DAYS
                ? Optional.of(Integer.valueOf(value))
                : Optional.empty();
    }

    private static Set<String> candidateGroups(Element userTask) {
        return BpmnDom.extension(userTask, "candidateGroups").stream()
                .flatMap(groups -> Arrays.stream(groups.split(",")))
                .map(String::strip)
                .filter(group -> !group.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }
}
