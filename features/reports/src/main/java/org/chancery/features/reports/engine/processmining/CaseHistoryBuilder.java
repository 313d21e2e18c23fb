package org.chancery.features.reports.engine.processmining;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.features.reports.api.CaseHistory;
import org.chancery.features.reports.api.CaseHistory.DecisionEvaluation;
import org.chancery.features.reports.api.CaseHistory.Event;
import org.chancery.features.reports.api.CaseHistory.EventType;
import org.chancery.features.reports.api.CaseHistory.Step;
import tools.jackson.databind.JsonNode;

/** Builds a case's history from its transitions, added in ledger order (docs/reference/records.md). */
final class CaseHistoryBuilder {

    /** The engine's id suffix for the scope around a multi-instance activity. */
    private static final String MULTI_INSTANCE_SUFFIX = "#multiInstanceBody";

    private record PendingEvent(long entry, Instant at, EventType type, ActivityInstanceBuilder activity) {}

    private final String service;
    private final Function<String, MiningModel> models;
    private final CausalityTracker causes = new CausalityTracker();
    private final List<ActivityInstanceBuilder> activities = new ArrayList<>();
    private final List<PendingEvent> events = new ArrayList<>();
    private final Map<String, ActivityInstanceBuilder> open = new HashMap<>();
    private final Map<String, ActivityInstanceBuilder> latest = new HashMap<>();
    private final Map<List<String>, Integer> iterations = new HashMap<>();
    private final Set<String> bodies = new HashSet<>();
    private final Set<String> flows = new HashSet<>();
    private Status outcome = Status.OPEN;
    private Instant startedAt;
    private Instant now = Instant.MIN;
    private boolean ended;

    /** @param models looks up a model by its hash */
    CaseHistoryBuilder(String service, Function<String, MiningModel> models) {
        this.service = service;
        this.models = models;
    }

    void add(ParsedTransition transition) {
        if (transition.type().equals("status")) {
            outcome = Status.valueOf(
                    transition.members().path("facts").path("status").asString(""));
        } else if (!ended && transition.inherited("process").equals(service)) {
            // the next leader's clock may be behind the last one's
            now = transition.at().isAfter(now) ? transition.at() : now;
            startedAt = startedAt == null ? now : startedAt;
            apply(transition, models.apply(transition.inherited("model")));
        }
    }

    private void apply(ParsedTransition transition, MiningModel model) {
        String element = transition.text("element");
        Optional<ActivityInstanceBuilder> activity = Optional.ofNullable(open.get(transition.text("instance")));
        switch (transition.type()) {
            case "started" -> startActivity(transition, model).ifPresent(one -> onStarted(transition, one));
            case "passed" ->
                startActivity(transition, model).ifPresent(one -> {
                    one.end(now, true);
                    addEvent(transition, EventType.COMPLETED, one);
                });
            case "completed", "cancelled" -> {
                activity.ifPresent(one -> onEnded(transition, one));
                ended = element.equals(service) && transition.text("instance").isEmpty();
            }
            case "claimed", "assigned" ->
                activity.ifPresent(one -> onAssignmentChanged(transition, one, EventType.CLAIMED));
            case "released" -> activity.ifPresent(one -> onAssignmentChanged(transition, one, EventType.RELEASED));
            case "moved" -> activity.ifPresent(one -> one.step = model.steps().getOrDefault(element, one.step));
            case "taken" -> onFlowTaken(element, model);
            case "decision" ->
                Optional.ofNullable(latest.get(element)).ifPresent(one -> one.decisions.add(toDecision(transition)));
            default -> {}
        }
        ParsedTransition.texts(transition.members().path("flows")).forEach(flow -> onFlowTaken(flow, model));
    }

    private Optional<ActivityInstanceBuilder> startActivity(ParsedTransition transition, MiningModel model) {
        String element = transition.text("element");
        ActivityInstanceBuilder cause =
                causes.causeOfStart(transition.entry(), element.replace(MULTI_INSTANCE_SUFFIX, ""));
        if (element.endsWith(MULTI_INSTANCE_SUFFIX)) {
            bodies.add(transition.text("instance"));
        }
        return Optional.ofNullable(model.steps().get(element)).map(step -> {
            String scope = transition.text("scope");
            int iteration = bodies.contains(scope) ? 1 : iterations.merge(List.of(scope, element), 1, Integer::sum);
            ActivityInstanceBuilder activity =
                    new ActivityInstanceBuilder(step, iteration, transition.entry(), now, cause);
            activities.add(activity);
            latest.put(element, activity);
            return activity;
        });
    }

    private void onStarted(ParsedTransition transition, ActivityInstanceBuilder activity) {
        open.put(transition.text("instance"), activity);
        addEvent(transition, EventType.BEGUN, activity);
    }

    private void onAssignmentChanged(ParsedTransition transition, ActivityInstanceBuilder activity, EventType type) {
        activity.setAssigned(now, type == EventType.CLAIMED);
        addEvent(transition, type, activity);
    }

    private void onEnded(ParsedTransition transition, ActivityInstanceBuilder activity) {
        boolean completed = transition.type().equals("completed");
        open.remove(transition.text("instance"));
        activity.end(now, completed);
        causes.onEnded(transition.entry(), activity);
        addEvent(transition, completed ? EventType.COMPLETED : EventType.CANCELLED, activity);
    }

    private void onFlowTaken(String flow, MiningModel model) {
        flows.add(flow);
        causes.onArrival(model.targets().getOrDefault(flow, ""));
    }

    private void addEvent(ParsedTransition transition, EventType type, ActivityInstanceBuilder activity) {
        events.add(new PendingEvent(transition.entry(), now, type, activity));
    }

    private static DecisionEvaluation toDecision(ParsedTransition transition) {
        JsonNode decision = transition.members().path("decision");
        return new DecisionEvaluation(
                decision.path("key").asString(""),
                decision.path("model").asString(""),
                ParsedTransition.texts(decision.path("rules")));
    }

    /**
     * Builds the history; empty if the records contain no transition of the process.
     *
     * @param visible the steps that the user may see. Flows would reveal hidden steps, so they are included only if all
     *     are visible.
     */
    Optional<CaseHistory> build(String pseudonym, String shard, Predicate<Step> visible) {
        if (startedAt == null) {
            return Optional.empty();
        }
        causes.markCriticalPath();
        List<ActivityInstanceBuilder> shown = activities.stream()
                .filter(activity -> visible.test(activity.step))
                .toList();
        Map<ActivityInstanceBuilder, Integer> numbers = new HashMap<>();
        shown.forEach(activity -> numbers.put(activity, numbers.size()));
        return Optional.of(new CaseHistory(
                pseudonym,
                shard,
                outcome,
                startedAt,
                now,
                shown.stream().map(ActivityInstanceBuilder::build).toList(),
                events.stream()
                        .filter(one -> numbers.containsKey(one.activity()))
                        .map(one -> new Event(one.entry(), one.at(), one.type(), numbers.get(one.activity())))
                        .toList(),
                shown.size() == activities.size() ? Set.copyOf(flows) : Set.of()));
    }
}
