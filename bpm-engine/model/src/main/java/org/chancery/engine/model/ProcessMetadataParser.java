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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.AssuranceRequirement;
import org.chancery.engine.api.account.UserAccount.AssuranceLevel;
import org.chancery.engine.api.model.ApplicantRule;
import org.chancery.engine.api.model.CataloguePlacement;
import org.chancery.engine.api.model.CataloguePlacement.Audience;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.model.graph.BpmnDom;
import org.chancery.engine.model.graph.BpmnScope;
import org.chancery.engine.spi.model.ModelStep;
import org.chancery.engine.spi.model.Outsider;
import org.chancery.engine.spi.model.ProcessMetadata;
import org.chancery.engine.spi.model.ProcessMetadata.Flow;
import org.chancery.engine.spi.model.ProcessParser;
import org.chancery.engine.spi.template.TemplateTask;
import org.w3c.dom.Element;

/** Reads the structure and settings of a process from its model. */
public final class ProcessMetadataParser implements ProcessParser {

    /**
     * The names of the process's extension property that lists the facts which checking witnesses see in clear. The
     * second is the name in release 1.0.0.
     */
    public static final List<String> CHECKED_FACTS = List.of("checkedFacts", "publicFacts");

    /** Extension property of the process: {@code true} if anyone may read its cases' steps and facts in the log. */
    public static final String PUBLISHED = "published";

    /** Extension property of an external task: names of the variables its worker may set, as in {@code checkedFacts}. */
    static final String WORKER_RESULTS = "workerResults";

    /** Extension property of an external task: names of the variables passed to its worker; none by default. */
    static final String WORKER_INPUTS = "workerInputs";

    /** Extension property of an external task, see {@link ProcessMetadata#personalWorkerInputs}. */
    static final String PERSONAL_WORKER_INPUTS = "personalWorkerInputs";

    /** Extension property of a user task, see {@link ProcessMetadata#opensDocuments}. */
    static final String OPENS_DOCUMENTS = "opensDocuments";

    /** Extension property of a user task, see {@link ProcessMetadata#reviewedDocuments}. */
    static final String REVIEWS_DOCUMENT = "reviewsDocument";

    /** Extension property of a party's task, see {@link ProcessMetadata#invitingTasks}. */
    static final String INVITES_PARTY = "invitesParty";

    /** Extension property of the process: days, see {@link ProcessMetadata#retentionDays}. */
    static final String RETENTION_DAYS = "retentionDays";

    /** Extension property of the process, see {@link ProcessMetadata#jurisdiction}. */
    static final String JURISDICTION = "jurisdiction";

    /** Extension property of the process, whose only value is {@code main}; see {@link ProcessMetadata#mainShardOnly}. */
    static final String SHARD = "shard";

    /** Extension property of the process, see {@link ProcessMetadata#inboxColumns}. */
    static final String INBOX_COLUMNS = "inboxColumns";

    /** Extension property of the process, see {@link ProcessMetadata#reasonFields}. */
    static final String REASON_FIELDS = "reasonFields";

    /** Extension property of the process, see {@link ProcessMetadata#letterAddressee}. */
    static final String LETTER_ADDRESSEE = "letterAddressee";

    /** Extension property of the process, see {@link ProcessMetadata#internalFacts}. */
    static final String INTERNAL_FACTS = "internalFacts";

    /** Extension property of the process, see {@link ProcessMetadata#restrictedFacts}. */
    static final String RESTRICTED_FACTS = "restrictedFacts";

    /** Extension property of a user task: the codes of one or more {@link Outsider}s. */
    static final String ANONYMOUS_TO = "anonymousTo";

    /** Extension property of the process. Applies only without a start form, since such a case has no applicant. */
    static final String EX_OFFICIO = "exOfficio";

    /** Extension property of the process, see {@link ProcessMetadata#openedBy}. */
    static final String OPENED_BY = "openedBy";

    /** Extension property of the process, see {@link ProcessMetadata#reviewsAppeals}. */
    static final String REVIEWS_APPEALS = "reviewsAppeals";

    /** Extension property of the process: an {@link AssuranceLevel} in lower case. */
    static final String ASSURANCE = "assurance";

    /** Extension property of the process, see {@link AssuranceRequirement#payout}. */
    static final String PAYOUT = "payout";

    /** Extension property of the process: the codes of one or more {@link Audience}s. */
    static final String AUDIENCE = "audience";

    /** Extension property of the process, see {@link CataloguePlacement#featured}. */
    static final String FEATURED = "featured";

    /** Extension property of the process: the {@link ApplicantRule#names}. */
    static final String APPLICANTS = "applicants";

    private static final int MAX_RETENTION_DAYS = 36_525;

    @Override
    public Optional<ProcessMetadata> parse(ModelFiles files, String key) {
        return ModelFile.readAll(files, ".bpmn")
                .filter(file -> file.processKeys().anyMatch(key::equals))
                .findFirst()
                .map(file -> parse(file, key));
    }

    /**
     * Parses a process; empty if the file does not contain it.
     *
     * @throws EngineException.Failed if the file is unreadable
     */
    public static Optional<ProcessMetadata> parse(byte[] bpmn, String key) {
        ModelFile file = ModelFile.readDeployed(key, bpmn);
        return file.graph().process(key).map(found -> parse(file, key));
    }

    public static ProcessMetadata parse(ModelFile file, String processKey) {
        Map<String, String> taskForms = new LinkedHashMap<>();
        Map<String, Set<String>> taskGroups = new LinkedHashMap<>();
        Map<String, String> taskParties = new LinkedHashMap<>();
        Map<String, Boolean> opensDocuments = new LinkedHashMap<>();
        Map<String, String> reviewedDocuments = new LinkedHashMap<>();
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
                .flatMap(node -> ModelStepParser.parse(node, separated.contains(node.id())).stream())
                .forEach(step -> steps.put(step.id(), step));
        Map<String, TemplateTask> templates = new HashMap<>();
        steps.forEach((id, step) -> step.template().ifPresent(template -> templates.put(id, template)));
        for (var element : BpmnDom.walk(process).toList()) {
            if (element.hasAttribute("id")) {
                names.put(element.getAttribute("id"), element.getAttribute("name"));
            }
            if (BpmnDom.isProperty(element, WORKER_RESULTS)) {
                workerResults.put(BpmnDom.ownerId(element), BpmnDom.parseNames(element.getAttribute("value")));
            } else if (BpmnDom.isProperty(element, WORKER_INPUTS)) {
                workerInputs.put(BpmnDom.ownerId(element), BpmnDom.parseNames(element.getAttribute("value")));
            } else if (BpmnDom.isProperty(element, PERSONAL_WORKER_INPUTS)) {
                personalWorkerInputs.put(BpmnDom.ownerId(element), BpmnDom.parseNames(element.getAttribute("value")));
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
                BpmnDom.property(element, REVIEWS_DOCUMENT)
                        .ifPresent(variable -> reviewedDocuments.put(element.getAttribute("id"), variable));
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
                BpmnDom.walk(process)
                        .filter(task -> PartyRule.of(task).isPresent()
                                && BpmnDom.property(task, INVITES_PARTY).equals(Optional.of("true")))
                        .map(task -> task.getAttribute("id"))
                        .collect(Collectors.toUnmodifiableSet()),
                opensDocuments,
                reviewedDocuments,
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
                BpmnDom.property(process, LETTER_ADDRESSEE),
                BpmnDom.parseNames(BpmnDom.property(process, INTERNAL_FACTS).orElse("")),
                BpmnDom.parseNames(BpmnDom.property(process, RESTRICTED_FACTS).orElse("")),
                findAnonymousTasks(process),
                MessageDeclarationParser.parse(file, process),
                templates,
                BpmnDom.parseNames(BpmnDom.property(process, OPENED_BY).orElse("")),
                BpmnDom.property(process, "legalBasis").stream()
                        .flatMap(provisions -> Arrays.stream(provisions.split("[;；]")))
                        .map(String::strip)
                        .filter(provision -> !provision.isEmpty())
                        .toList(),
                BpmnDom.property(process, PUBLISHED).equals(Optional.of("true")),
                start.isEmpty() && declaresExOfficio(process),
                start.isPresent() && BpmnDom.property(process, REVIEWS_APPEALS).equals(Optional.of("true")),
                parseAssurance(process),
                parsePlacement(process),
                new ApplicantRule(
                        parseKeys(BpmnDom.property(process, APPLICANTS).orElse(""))));
    }

    private static Map<String, Set<Outsider>> findAnonymousTasks(Element process) {
        Map<String, Set<Outsider>> tasks = new HashMap<>();
        BpmnDom.walk(process)
                .filter(element -> BpmnDom.isProperty(element, ANONYMOUS_TO))
                .forEach(property -> {
                    Set<String> codes = BpmnDom.parseNames(property.getAttribute("value"));
                    tasks.put(
                            BpmnDom.ownerId(property),
                            Stream.of(Outsider.values())
                                    .filter(outsider -> codes.contains(outsider.code()))
                                    .collect(Collectors.toSet()));
                });
        return tasks;
    }

    private static CataloguePlacement parsePlacement(Element process) {
        Set<Audience> declared = parseKeys(BpmnDom.property(process, AUDIENCE).orElse("")).stream()
                .flatMap(code -> Audience.parse(code).stream())
                .collect(Collectors.toSet());
        return new CataloguePlacement(
                declared.isEmpty() ? Set.of(Audience.PEOPLE, Audience.BUSINESSES) : declared,
                BpmnDom.property(process, FEATURED).equals(Optional.of("true")));
    }

    private static AssuranceRequirement parseAssurance(Element process) {
        AssuranceLevel level = switch (BpmnDom.property(process, ASSURANCE).orElse("low")) {
            case "low" -> AssuranceLevel.LOW;
            case "substantial" -> AssuranceLevel.SUBSTANTIAL;
            default -> AssuranceLevel.HIGH;
        };
        return new AssuranceRequirement(level, BpmnDom.property(process, PAYOUT).equals(Optional.of("true")));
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
                    BpmnDom.parseNames(element.getAttribute("value")).stream()
                            .filter(name -> !CrossProcessSeparationCheck.isCrossProcessReference(element, name))
                            .forEach(separatedSteps::add);
                });
        return separatedSteps;
    }

    static boolean declaresExOfficio(Element process) {
        return BpmnDom.property(process, EX_OFFICIO).equals(Optional.of("true"));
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

    static Set<String> parseCheckedFacts(Element process) {
        return BpmnDom.parseNames(CHECKED_FACTS.stream()
                .flatMap(name -> BpmnDom.property(process, name).stream())
                .collect(Collectors.joining(",")));
    }
}
