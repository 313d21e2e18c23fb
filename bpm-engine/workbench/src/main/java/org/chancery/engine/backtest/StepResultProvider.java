package org.chancery.engine.backtest;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.api.workbench.BacktestService.Assumption;
import org.chancery.engine.api.workbench.BacktestService.Reason;
import org.chancery.engine.conformance.ModelExpression;
import org.chancery.engine.conformance.ProcessNode;
import org.chancery.engine.reevaluation.ReplayedVariables;
import org.chancery.engine.reevaluation.StepEffect;
import org.chancery.engine.reevaluation.StepEffect.Assigned;
import org.chancery.engine.spi.template.IssueNumberTask;
import org.chancery.engine.spi.template.TemplateTask;
import org.chancery.engine.template.ReadDateTask;
import org.chancery.engine.template.SetDeadlineTask;
import org.chancery.engine.template.SetStatusTask;
import org.chancery.engine.template.StartClockTask;
import org.chancery.engine.template.TaskTemplates;

/** Supplies the results of users, workers and handlers in a simulation: recorded if possible, else assumed. */
final class StepResultProvider {

    private static final Set<String> DEADLINE_VARIABLES = Set.of(SlaPolicy.PROMISED_DUE, SlaPolicy.STATUTORY_DUE);
    private static final Duration TOLERANCE = Duration.ofSeconds(1);

    private final ZoneId zone;
    private final RecordedCase recordedCase;
    private final BacktestPlan originalModel;
    private final BacktestOutcome result;
    private final ObservedStepStatistics statistics;
    /** Names of the recorded values that users and workers have supplied so far. */
    private final Set<String> suppliedNames = new HashSet<>();
    /** Outputs of templates whose recorded values no longer apply. A later step may keep such a value. */
    private final Set<String> changedOutputs = new HashSet<>();

    /** The unknown values that are personal, and were entered or computed as in the recorded case. */
    private final Set<String> unchangedPersonal = new HashSet<>();

    /** @param originalModel the version under which the case was recorded */
    StepResultProvider(
            RecordedCase recordedCase,
            BacktestPlan originalModel,
            BacktestOutcome result,
            ObservedStepStatistics statistics,
            ZoneId zone) {
        this.zone = zone;
        this.recordedCase = recordedCase;
        this.originalModel = originalModel;
        this.result = result;
        this.statistics = statistics;
        suppliedNames.addAll(assignedNames(recordedCase.process));
        unchangedPersonal.addAll(originalModel.personalFields);
    }

    /** Returns whether the element or flow has the same signature in the case's own version. */
    boolean hasSameSignature(String id) {
        return originalModel
                .detail(id)
                .map(ElementDetails::signature)
                .equals(result.plan.detail(id).map(ElementDetails::signature));
    }

    /** Stops if flow or process listeners changed, because records merge their effects into the previous activity. */
    void requireSameListeners(String id) {
        if (!hasSameSignature(id)
                && Stream.of(originalModel, result.plan)
                        .anyMatch(model -> model.detail(id)
                                .filter(ElementDetails::hasListeners)
                                .isPresent())) {
            throw new UndecidedException(Reason.UNKNOWN_HANDLER, id);
        }
    }

    /** Returns the corresponding activity instance in the recorded case. */
    Optional<RecordedCase.Activity> findRecorded(ProcessNode node, int occurrence) {
        return hasSameSignature(node.id()) ? recordedCase.activity(node.id(), occurrence) : Optional.empty();
    }

    /** Returns whether the case evaluated the same expressions in this activity instance. */
    boolean isUnchanged(BacktestToken token) {
        String id = token.node.id();
        return findRecorded(token.node, token.occurrence).isPresent()
                && originalModel.expressionsOf(id).equals(result.plan.expressionsOf(id));
    }

    /** Returns the application's data, adapted to this start event's form. */
    List<StepEffect> applicationEffects(ProcessNode start) {
        Optional<ProcessNode> original =
                originalModel.model().startEvent(originalModel.model().process());
        return adaptToForm(
                recordedCase.process.effects, originalModel.detail(original.orElseThrow()), result.plan.detail(start));
    }

    /** Returns the assumed duration of a step that the case never executed. */
    Duration assumeDuration(ProcessNode node) {
        result.usedStatistics = true;
        Optional<Duration> typical = statistics.medianDuration(node.id(), result.plan.detail(node));
        Duration duration = typical.or(() -> result.plan.target(node))
                .orElseThrow(() -> new UndecidedException(Reason.NO_DURATION, node.id()));
        result.assumptions.add(new Assumption(node.id(), duration, typical.isPresent()));
        return duration;
    }

    /** Returns the effects of an activity instance that ends now, excluding mappings and decisions. */
    List<StepEffect> effectsOf(ProcessNode node, int occurrence, Instant now) {
        ElementDetails detail = result.plan.detail(node);
        Optional<RecordedCase.Activity> activity =
                findRecorded(node, occurrence).filter(RecordedCase.Activity::isCompleted);
        if (detail.hasListeners() && (activity.isEmpty() || node.is(ProcessNode.Kind.RULE))) {
            throw new UndecidedException(Reason.UNKNOWN_HANDLER, node.id());
        }
        if (node.is(ProcessNode.Kind.RULE) && !detail.waits()) {
            return List.of();
        }
        List<StepEffect> effects = new ArrayList<>(
                activity.isPresent()
                        ? replayEffects(node, activity.get(), now)
                        : unknownAssignments(detail.resultVariables().stream()));
        if (TaskTemplates.find(detail.handler()).isPresent()) {
            return applyTemplate(node, activity.isPresent(), effects, now);
        }
        if (detail.hasJavaHandler()) {
            if (activity.isEmpty()) {
                return inferFromOtherCases(node, detail);
            }
            requireSameInputs(node, activity.get());
        }
        return effects;
    }

    /** @param effects the activity instance's recorded effects, if the case executed it */
    private List<StepEffect> applyTemplate(
            ProcessNode node, boolean wasRecorded, List<StepEffect> effects, Instant now) {
        switch (result.plan.template(node).orElseThrow(() -> new UndecidedException(Reason.STUCK, node.id()))) {
            case SetStatusTask notify -> {
                effects.removeIf(StepEffect.StatusSet.class::isInstance);
                effects.add(new StepEffect.StatusSet(notify.status()));
            }
            case StartClockTask(SlaPolicy limits, boolean restart) -> {
                effects.removeIf(StepEffect.ClockStarted.class::isInstance);
                if (restart || !result.slaClock.isStarted()) {
                    effects.addAll(0, unknownAssignments(Stream.of(StartClockTask.PROVISIONAL)));
                    effects.add(
                            new StepEffect.ClockStarted(limits.promised(), limits.statutory(), Optional.of(limits)));
                }
            }
            case ReadDateTask(String dateIn) -> {
                return List.of(new Assigned(dateIn, LocalDate.ofInstant(now, zone), false));
            }
            case TemplateTask task -> {
                if (!wasRecorded
                        || !originalModel.template(node).equals(Optional.of(task))
                        || !Collections.disjoint(changedOutputs, task.outputs().keySet())) {
                    if (task.throwsErrors()) { // whether it would succeed depends on data outside the case
                        throw new UndecidedException(Reason.UNKNOWN_HANDLER, node.id());
                    }
                    changedOutputs.addAll(task.outputs().keySet());
                    if (task instanceof SetDeadlineTask deadline && deadline.showAs() != SetDeadlineTask.Display.NONE) {
                        throw new UndecidedException(Reason.CLOCK, node.id());
                    }
                    return unknownAssignments(task.outputs().keySet().stream());
                }
                unchangedPersonal.addAll(task.personalOutputs());
                if (task instanceof IssueNumberTask issue) {
                    issue.dateIn().ifPresent(name -> {
                        removeFirst(effects, name);
                        effects.add(new Assigned(name, LocalDate.ofInstant(now, zone), false));
                    });
                }
            }
        }
        return effects;
    }

    /**
     * Returns the result of an output mapping. A simulation cannot compute one that reads personal data, so it takes the
     * recorded result, as long as neither the mapping nor the source of that data has changed.
     *
     * @param value what the simulation has computed
     */
    Assigned resolveOutput(BacktestToken token, String name, Object value) {
        Optional<Assigned> recorded =
                value == ReplayedVariables.UNKNOWN ? findRecordedOutput(token, name) : Optional.empty();
        if (recorded.isPresent()) {
            unchangedPersonal.add(name);
        } else {
            unchangedPersonal.remove(name);
        }
        return recorded.orElse(new Assigned(name, value, false));
    }

    /** Notes whether an input mapping on personal data has the value that it had, which no record shows. */
    Assigned resolveInput(BacktestToken token, String name, Object value) {
        if (value == ReplayedVariables.UNKNOWN
                && findUnchangedRun(token, name, ElementDetails::inputs).isPresent()) {
            unchangedPersonal.add(name);
        } else {
            unchangedPersonal.remove(name);
        }
        return new Assigned(name, value, false);
    }

    /** Returns the step's recorded run if this mapping, and the personal data that it reads, are as they were then. */
    private Optional<RecordedCase.Activity> findUnchangedRun(
            BacktestToken token, String name, Function<ElementDetails, Map<String, ModelExpression>> mappings) {
        ModelExpression mapping = mappings.apply(result.plan.detail(token.node)).get(name);
        Set<String> words = Set.copyOf(List.of(mapping.text().split("[^\\p{L}\\p{N}_]+")));
        List<String> unknown = words.stream()
                .filter(word -> token.variables.read(word) == ReplayedVariables.UNKNOWN)
                .toList();
        Optional<RecordedCase.Activity> activity = findRecorded(token.node, token.occurrence)
                .filter(_ -> !unknown.isEmpty() && unchangedPersonal.containsAll(unknown))
                .filter(_ -> mapping.equals(
                        mappings.apply(originalModel.detail(token.node)).get(name)));
        if (activity.isPresent()) { // like a handler's, its result may no longer apply if its other inputs differ
            Map<String, Assigned> inputs = token.variables.visible();
            inputs.keySet().retainAll(words);
            result.handlerInputs
                    .computeIfAbsent(token.node.id(), id -> new ArrayList<>())
                    .add(inputs);
        }
        return activity;
    }

    private Optional<Assigned> findRecordedOutput(BacktestToken token, String name) {
        return findUnchangedRun(token, name, ElementDetails::outputs).stream()
                .flatMap(found -> found.effects.reversed().stream())
                .flatMap(effect ->
                        effect instanceof Assigned set && set.name().equals(name) ? Stream.of(set) : Stream.empty())
                .findFirst();
    }

    private List<StepEffect> replayEffects(ProcessNode node, RecordedCase.Activity activity, Instant now) {
        ElementDetails original = originalModel.detail(node);
        List<StepEffect> effects = new ArrayList<>(activity.effects);
        original.outputs().keySet().forEach(name -> removeFirst(effects.reversed(), name));
        if (effects.stream().anyMatch(StepEffect.ClockStarted.class::isInstance)) { // the deadlines are recalculated
            effects.removeIf(effect -> effect instanceof StepEffect.DeadlinesSet
                    || effect instanceof Assigned set && DEADLINE_VARIABLES.contains(set.name()));
        }
        if (original.waits()) {
            suppliedNames.addAll(assignedNames(activity));
        } else if (Duration.between(activity.end.orElseThrow().at(), now).abs().compareTo(TOLERANCE) >= 0) {
            effects.replaceAll(effect -> invalidateDates(effect, node));
        }
        return adaptToForm(effects, original, result.plan.detail(node));
    }

    /** Invalidates recorded dates, because a handler may have derived them from the day on which it ran. */
    private static StepEffect invalidateDates(StepEffect effect, ProcessNode node) {
        return switch (effect) {
            case StepEffect.DeadlinesSet dates -> throw new UndecidedException(Reason.CLOCK, node.id());
            case Assigned set
            when set.value() instanceof Instant -> new Assigned(set.name(), ReplayedVariables.UNKNOWN, false);
            default -> effect;
        };
    }

    private static void removeFirst(List<StepEffect> effects, String name) {
        effects.stream()
                .filter(effect -> effect instanceof Assigned set && set.name().equals(name))
                .findFirst()
                .ifPresent(effects::remove);
    }

    /** Drops fields that were removed from the form and marks new ones as unknown. */
    private static List<StepEffect> adaptToForm(
            List<StepEffect> recorded, ElementDetails original, ElementDetails now) {
        List<StepEffect> effects = new ArrayList<>(recorded);
        effects.removeIf(effect -> effect instanceof Assigned set
                && original.resultVariables().contains(set.name())
                && !now.resultVariables().contains(set.name()));
        effects.addAll(unknownAssignments(now.resultVariables().stream()
                .filter(name -> !original.resultVariables().contains(name))));
        return effects;
    }

    private List<StepEffect> inferFromOtherCases(ProcessNode node, ElementDetails detail) {
        result.usedStatistics = true;
        return unknownAssignments(statistics
                .variablesSetBy(detail.handler())
                .orElseThrow(() -> new UndecidedException(Reason.UNKNOWN_HANDLER, node.id()))
                .stream());
    }

    /** Stops if a handler that set the outcome now has more or fewer inputs, since its result could differ. */
    private void requireSameInputs(ProcessNode node, RecordedCase.Activity handlerRun) {
        if (handlerRun.effects.stream()
                .noneMatch(effect -> effect instanceof StepEffect.StatusSet change && change.isOutcome())) {
            return;
        }
        Set<String> original = new HashSet<>(assignedNames(recordedCase.process));
        recordedCase.activities.forEach((element, activities) -> activities.stream()
                .filter(activity -> activity.isCompleted() && activity.lastLeaf() <= handlerRun.lastLeaf())
                .filter(activity -> originalModel
                        .detail(element)
                        .filter(ElementDetails::waits)
                        .isPresent())
                .forEach(activity -> original.addAll(assignedNames(activity))));
        if (!original.equals(suppliedNames)) {
            throw new UndecidedException(Reason.UNKNOWN_HANDLER, node.id());
        }
    }

    private static List<String> assignedNames(RecordedCase.Activity activity) {
        return activity.effects.stream()
                .flatMap(effect -> effect instanceof Assigned set ? Stream.of(set.name()) : Stream.empty())
                .toList();
    }

    private static List<StepEffect> unknownAssignments(Stream<String> names) {
        return names.<StepEffect>map(name -> new Assigned(name, ReplayedVariables.UNKNOWN, false))
                .toList();
    }
}
