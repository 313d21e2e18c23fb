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
import org.chancery.engine.Cases;
import org.chancery.engine.Cases.Step;
import org.chancery.engine.Notices;
import org.chancery.engine.Ratings;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.conformance.Conformance;
import org.chancery.engine.conformance.LedgerJudge;
import org.chancery.ledger.Ledger;
import org.operaton.bpm.engine.externaltask.ExternalTask;
import org.operaton.bpm.engine.repository.ProcessDefinition;
import org.operaton.bpm.engine.runtime.EventSubscription;
import org.operaton.bpm.engine.task.Task;

/** Queries the state of a case in a scenario. Its history is read from the ledger, not from the engine's tables. */
public final class PlayedCase {

    private final Premises premises;
    private final String number;

    PlayedCase(Premises premises, String number) {
        this.premises = premises;
        this.number = number;
    }

    public String number() {
        return number;
    }

    Cases.View view() {
        return premises.cases().view(Cast.AUDITOR, number);
    }

    public Cases.Summary summary() {
        return view().summary();
    }

    /** Returns a variable of the root process as text. */
    public Optional<String> fact(String name) {
        return premises
                .engine()
                .getHistoryService()
                .createHistoricVariableInstanceQuery()
                .processInstanceId(root())
                .variableName(name)
                .list()
                .stream()
                .filter(variable -> variable.getValue() != null)
                .map(variable -> variable.getValue() instanceof Date date
                        ? premises.moments().write(date.toInstant())
                        : variable.getValue().toString())
                .findFirst();
    }

    /** Returns the latest notification to the applicant. */
    public Optional<Notices.Notice> told() {
        return premises.workplace().notices().list(Cast.APPLICANT, Notices.MOST).stream()
                .filter(notice -> notice.caseNumber().equals(number))
                .max(Comparator.comparing(Notices.Notice::number));
    }

    Optional<Ratings.Rating> rating() {
        return premises.workplace().ratings().of(Cast.APPLICANT, number);
    }

    List<Task> tasks() {
        return instances()
                .flatMap(id ->
                        premises.engine().getTaskService().createTaskQuery().processInstanceId(id).list().stream())
                .sorted(Comparator.comparing(Task::getTaskDefinitionKey))
                .toList();
    }

    List<ExternalTask> work() {
        return instances()
                .flatMap(
                        id -> premises
                                .engine()
                                .getExternalTaskService()
                                .createExternalTaskQuery()
                                .processInstanceId(id)
                                .list()
                                .stream())
                .toList();
    }

    List<EventSubscription> awaited() {
        return instances()
                .flatMap(id -> premises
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
    List<String> open() {
        return Stream.concat(
                        tasks().stream().map(Task::getTaskDefinitionKey),
                        work().stream().map(ExternalTask::getActivityId))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the ids of the running root and called process instances. */
    private Stream<String> instances() {
        return premises
                .engine()
                .getRuntimeService()
                .createProcessInstanceQuery()
                .rootProcessInstanceId(root())
                .list()
                .stream()
                .map(instance -> instance.getId());
    }

    private String root() {
        return premises.transactions()
                .run(connection -> new CaseTable(connection).byNumber(number))
                .orElseThrow()
                .rootId();
    }

    /** Returns whether the latest version of any process has this element. */
    boolean knows(String element) {
        return inForce()
                .map(process -> premises.models().diagram(process.getId()))
                .anyMatch(Pattern.compile("\\sid\\s*=\\s*[\"']" + Pattern.quote(element) + "[\"']")
                        .asPredicate());
    }

    private Stream<ProcessDefinition> inForce() {
        return premises.engine().getRepositoryService().createProcessDefinitionQuery().latestVersion().list().stream();
    }

    List<Step> trail() {
        return premises.cases().trail(Cast.AUDITOR, number);
    }

    /** Returns the elements entered from this leaf on, in order. */
    List<String> reached(long from) {
        Set<String> processes = inForce().map(ProcessDefinition::getKey).collect(Collectors.toSet());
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
    Map<String, List<String>> rows(long from) {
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
        Ledger ledger = premises.ledger();
        LedgerJudge judge = new LedgerJudge(premises.models()::byHash, premises.clock());
        for (long leaf = 0; leaf < ledger.head().size(); leaf++) {
            judge.judge(leaf, ledger.leaf(leaf).publicPart());
        }
        long first = trail().getFirst().leaf();
        long last = trail().getLast().leaf();
        Set<String> names =
                new HashSet<>(Conformance.casesIn(last, ledger.leaf(last).publicPart()));
        names.retainAll(Conformance.casesIn(first, ledger.leaf(first).publicPart()));
        return summary().statutory().isPresent()
                && !names.isEmpty()
                && names.stream()
                        .map(name -> judge.of(name).orElseThrow())
                        .flatMap(judged -> judged.omissions().stream())
                        .noneMatch(omission -> omission.code().equals("no-clock"));
    }
}
