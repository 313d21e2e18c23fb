package org.chancery.engine.scenario;

import java.util.Comparator;
import java.util.Date;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.Principal;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.cases.CaseService.Step;
import org.chancery.engine.api.notification.NotificationService;
import org.chancery.engine.api.value.CaseValues;
import org.chancery.engine.conformance.BpmnConformanceChecker;
import org.chancery.engine.conformance.LedgerConformance;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.scripting.PersonalValueStore;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.privacy.PersonalValue;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.ledger.Ledger;
import org.operaton.bpm.engine.externaltask.ExternalTask;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.repository.ProcessDefinition;
import org.operaton.bpm.engine.runtime.EventSubscription;
import org.operaton.bpm.engine.task.Task;

/** Queries the state of a case in a scenario. Its history is read from the ledger, not from the engine's tables. */
public final class ScenarioCase {

    private final ScenarioEnvironment environment;
    private final String number;

    ScenarioCase(ScenarioEnvironment environment, String number) {
        this.environment = environment;
        this.number = number;
    }

    public String number() {
        return number;
    }

    /** Returns the applicant, if that is a company. */
    Optional<Actor> findCompany() {
        return environment
                .transactions()
                .run(connection -> EngineTransaction.of(connection).cases().findSummary(number))
                .map(CaseEntity::applicant)
                .filter(applicant -> Principal.findCompanyCode(applicant).isPresent())
                .map(company -> new Actor(company, Actor.PUBLIC, ScenarioActors.APPLICANT.roles(), Set.of()));
    }

    CaseService.View view() {
        return environment.cases().view(ScenarioActors.AUDITOR, number);
    }

    public CaseService.Summary summary() {
        return view().summary();
    }

    /** Returns a variable of the root process as text. */
    public Optional<String> fact(String name) {
        return new CaseHistoryService(environment.engine())
                .findVariable(rootId(), name)
                .map(value -> value instanceof PersonalValue.Encrypted encrypted ? decrypt(encrypted) : value)
                .map(value -> value instanceof Date date
                        ? environment.timeFormat().format(date.toInstant())
                        : CaseValues.toText(value));
    }

    /** A sandbox holds only invented data. */
    private Object decrypt(PersonalValue.Encrypted value) {
        return new CommandTransactionRunner(
                        (ProcessEngineConfigurationImpl) environment.engine().getProcessEngineConfiguration())
                .run(connection -> PersonalValueStore.current().orElseThrow().decrypt(value))
                .value();
    }

    /** Returns the latest notification of the case's state. */
    public Optional<NotificationService.CaseNotification> latestNotification() {
        return notifications()
                .filter(notification -> notification.kind() != NotificationService.Kind.NOTICE)
                .max(Comparator.comparing(NotificationService.CaseNotification::number));
    }

    Stream<NotificationService.CaseNotification> notifications() {
        return environment
                .service(NotificationService.class)
                .list(findCompany().orElse(ScenarioActors.APPLICANT), NotificationService.MAX_RESULTS)
                .stream()
                .filter(notification -> notification.caseNumber().equals(number));
    }

    List<Task> tasks() {
        return runningInstances()
                .flatMap(id ->
                        environment.engine().getTaskService().createTaskQuery().processInstanceId(id).list().stream())
                .sorted(Comparator.comparing(Task::getTaskDefinitionKey))
                .toList();
    }

    List<ExternalTask> externalTasks() {
        return runningInstances()
                .flatMap(
                        id -> environment
                                .engine()
                                .getExternalTaskService()
                                .createExternalTaskQuery()
                                .processInstanceId(id)
                                .list()
                                .stream())
                .toList();
    }

    List<EventSubscription> messageSubscriptions() {
        return runningInstances()
                .flatMap(id -> environment
                        .engine()
                        .getRuntimeService()
                        .createEventSubscriptionQuery()
                        .processInstanceId(id)
                        .eventType("message")
                        .list()
                        .stream())
                .toList();
    }

    /** Returns the distinct steps that wait for a user or worker, sorted. */
    List<String> openSteps() {
        return Stream.concat(
                        tasks().stream().map(Task::getTaskDefinitionKey),
                        externalTasks().stream().map(ExternalTask::getActivityId))
                .distinct()
                .sorted()
                .toList();
    }

    boolean isRunning() {
        return runningInstances().findAny().isPresent();
    }

    /** Returns the ids of the running root and called process instances. */
    private Stream<String> runningInstances() {
        return environment
                .engine()
                .getRuntimeService()
                .createProcessInstanceQuery()
                .rootProcessInstanceId(rootId())
                .list()
                .stream()
                .map(instance -> instance.getId());
    }

    private String rootId() {
        return environment
                .transactions()
                .run(connection -> new CaseRepository(connection).findByNumber(number))
                .orElseThrow()
                .rootId();
    }

    /** Returns whether the latest version of any process has this element. */
    boolean hasElement(String element) {
        return latestDefinitions()
                .map(process -> environment.models().diagram(process.getId()))
                .anyMatch(Pattern.compile("\\sid\\s*=\\s*[\"']" + Pattern.quote(element) + "[\"']")
                        .asPredicate());
    }

    private Stream<ProcessDefinition> latestDefinitions() {
        return environment
                .engine()
                .getRepositoryService()
                .createProcessDefinitionQuery()
                .latestVersion()
                .list()
                .stream();
    }

    List<Step> trail() {
        return environment.cases().auditTrail(ScenarioActors.AUDITOR, number);
    }

    /** Returns the elements entered from this leaf on, in order. */
    List<String> reachedElements(long from) {
        Set<String> processes =
                latestDefinitions().map(ProcessDefinition::getKey).collect(Collectors.toSet());
        return trail().stream()
                .filter(step ->
                        step.leaf() >= from && Set.of("started", "passed").contains(step.transition()))
                .map(Step::element)
                .filter(element -> !element.isEmpty() && !element.contains("#") && !processes.contains(element))
                .toList();
    }

    /** Returns the leaves in which the element had one of these transitions. */
    List<Long> leaves(String element, String... transitions) {
        return trail().stream()
                .filter(step ->
                        step.element().equals(element) && List.of(transitions).contains(step.transition()))
                .map(Step::leaf)
                .toList();
    }

    /** Returns, by decision, the rules matched in its last evaluation from this leaf on. */
    Map<String, List<String>> matchedRules(long from) {
        Map<String, List<String>> rows = new LinkedHashMap<>();
        for (Step step : trail()) {
            if (step.leaf() >= from
                    && step.details().get("decision") instanceof Map<?, ?> decision
                    && decision.get("rules") instanceof List<?> hit) {
                rows.put(
                        decision.get("key").toString(),
                        hit.stream().map(Object::toString).toList());
            }
        }
        return rows;
    }

    /** Returns whether the public records show a legal clock for the case. */
    boolean hasClock() {
        Ledger ledger = environment.ledger();
        BpmnConformanceChecker checker =
                new BpmnConformanceChecker(environment.models()::findByHash, environment.clock());
        for (long leaf = 0; leaf < ledger.head().size(); leaf++) {
            checker.check(leaf, ledger.record(leaf));
        }
        long first = trail().getFirst().leaf();
        long last = trail().getLast().leaf();
        Set<String> names = new HashSet<>(LedgerConformance.casesIn(last, ledger.record(last)));
        names.retainAll(LedgerConformance.casesIn(first, ledger.record(first)));
        return summary().statutory().isPresent()
                && !names.isEmpty()
                && names.stream()
                        .map(name -> checker.result(name).orElseThrow())
                        .flatMap(result -> result.omissions().stream())
                        .noneMatch(omission -> omission.code().equals("no-clock"));
    }
}
