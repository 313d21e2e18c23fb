package org.chancery.engine.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.form.FormField;
import org.chancery.engine.form.FormSchema;
import org.chancery.engine.gate.PublicFacts;
import org.w3c.dom.Element;

/**
 * The metadata of a deployed process that views and forms need.
 *
 * @param startForm the key of the applicant's start form
 * @param taskForms the form key by user task id, in file order
 * @param taskGroups the candidate groups by user task id; empty for the applicant's tasks
 * @param opensDocuments by user task id, whether the task grants access to the applicant's documents, if declared
 * @param names the element names by id
 * @param flows the sequence flows
 * @param workerInputs by task id, the variables that an external worker receives
 * @param workerResults by task id, the variables that an external worker may set
 * @param errors the declared error codes
 * @param retentionDays the days for which personal data must be retained after a case ends, if declared
 * @param jurisdiction the key of the start form field that selects the case's shard
 * @param inboxColumns the keys of the fields that inboxes show, filter and sort by
 * @param templates the template handlers by task id
 * @param exOfficio whether the office starts cases on its own initiative; see {@link #EX_OFFICIO}
 */
public record ProcessFile(
        Optional<String> startForm,
        Map<String, String> taskForms,
        Map<String, Set<String>> taskGroups,
        Map<String, Boolean> opensDocuments,
        Map<String, String> names,
        List<Flow> flows,
        Map<String, Set<String>> workerInputs,
        Map<String, Set<String>> workerResults,
        Set<String> errors,
        Optional<Integer> retentionDays,
        Optional<String> jurisdiction,
        List<String> inboxColumns,
        Messaging messaging,
        Map<String, Template> templates,
        boolean exOfficio) {

    /** Extension property of an external task: names of the variables its worker may set, as in {@code publicFacts}. */
    static final String WORKER_RESULTS = "workerResults";

    /** Extension property of an external task: names of the variables passed to its worker; none by default. */
    static final String WORKER_INPUTS = "workerInputs";

    /** Extension property of a user task, see {@link #opensDocuments}. */
    static final String OPENS_DOCUMENTS = "opensDocuments";

    /** Extension property of the process: days, see {@link #retentionDays}. */
    static final String RETENTION_DAYS = "retentionDays";

    /** Extension property of the process, see {@link #jurisdiction}. */
    static final String JURISDICTION = "jurisdiction";

    /** Extension property of the process, see {@link #inboxColumns}. */
    static final String INBOX_COLUMNS = "inboxColumns";

    /** Extension property of the process. Applies only without a start form, since such a case has no applicant. */
    static final String EX_OFFICIO = "exOfficio";

    private static final int MOST_DAYS = 36_525;

    /** A sequence flow between two elements. */
    public record Flow(String id, String source, String target) {}

    static ProcessFile of(ModelFile file, String processKey) {
        Map<String, String> taskForms = new LinkedHashMap<>();
        Map<String, Set<String>> taskGroups = new LinkedHashMap<>();
        Map<String, Boolean> opensDocuments = new LinkedHashMap<>();
        Map<String, String> names = new LinkedHashMap<>();
        List<Flow> flows = new ArrayList<>();
        Map<String, Set<String>> workerInputs = new LinkedHashMap<>();
        Map<String, Set<String>> workerResults = new LinkedHashMap<>();
        Optional<String> start = Optional.empty();
        Optional<Integer> retention = Optional.empty();
        var process = Bpmn.all(file.root())
                .filter(at -> Bpmn.is(at, "process") && processKey.equals(at.getAttribute("id")))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no process " + processKey + " in " + file.name()));
        for (var at : Bpmn.all(process).toList()) {
            if (at.hasAttribute("id")) {
                names.put(at.getAttribute("id"), at.getAttribute("name"));
            }
            if (Bpmn.isExtension(at, "property") && WORKER_RESULTS.equals(at.getAttribute("name"))) {
                workerResults.put(Bpmn.holderOf(at), PublicFacts.names(at.getAttribute("value")));
            } else if (Bpmn.isExtension(at, "property") && WORKER_INPUTS.equals(at.getAttribute("name"))) {
                workerInputs.put(Bpmn.holderOf(at), PublicFacts.names(at.getAttribute("value")));
            } else if (Bpmn.isExtension(at, "property") && RETENTION_DAYS.equals(at.getAttribute("name"))) {
                retention = days(at.getAttribute("value"));
            } else if (Bpmn.is(at, "sequenceFlow")) {
                flows.add(new Flow(at.getAttribute("id"), at.getAttribute("sourceRef"), at.getAttribute("targetRef")));
            } else if (Bpmn.is(at, "userTask")) {
                FormReference.of(at).ifPresent(form -> taskForms.put(at.getAttribute("id"), form));
                taskGroups.put(at.getAttribute("id"), groups(at));
                Bpmn.property(at, OPENS_DOCUMENTS)
                        .ifPresent(said -> opensDocuments.put(at.getAttribute("id"), said.equals("true")));
            } else if (Bpmn.is(at, "startEvent") && at.getParentNode() == process && start.isEmpty()) {
                start = FormReference.of(at);
            }
        }
        Set<String> errors = Bpmn.all(file.root())
                .filter(at ->
                        Bpmn.is(at, "error") && !at.getAttribute("errorCode").isBlank())
                .map(at -> at.getAttribute("errorCode"))
                .collect(Collectors.toUnmodifiableSet());
        return new ProcessFile(
                start,
                taskForms,
                taskGroups,
                opensDocuments,
                names,
                flows,
                workerInputs,
                workerResults,
                errors,
                retention,
                Bpmn.property(process, JURISDICTION),
                Bpmn.property(process, INBOX_COLUMNS).stream()
                        .flatMap(keys -> Arrays.stream(keys.split("[,\\s]+")))
                        .filter(key -> !key.isEmpty())
                        .distinct()
                        .toList(),
                Messaging.of(file, process),
                TemplateRule.of(process),
                start.isEmpty() && saysExOfficio(process));
    }

    static boolean saysExOfficio(Element process) {
        return Bpmn.property(process, EX_OFFICIO).equals(Optional.of("true"));
    }

    /** Returns the jurisdiction code entered in a start form, or an empty string. */
    public String jurisdictionOf(Map<String, Object> form) {
        return jurisdiction.map(form::get).map(Object::toString).orElse("");
    }

    /** Finds the field for an inbox column: a public, single-valued start form field or task result. */
    public Optional<FormField> column(String key, Function<String, Optional<FormSchema>> forms) {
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
    static Optional<Integer> days(String value) {
        return value.matches("\\d{1,5}") && Integer.parseInt(value) <= MOST_DAYS
                ? Optional.of(Integer.valueOf(value))
                : Optional.empty();
    }

    private static Set<String> groups(Element userTask) {
        return Bpmn.extension(userTask, "candidateGroups").stream()
                .flatMap(groups -> Arrays.stream(groups.split(",")))
                .map(String::strip)
                .filter(group -> !group.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }
}
