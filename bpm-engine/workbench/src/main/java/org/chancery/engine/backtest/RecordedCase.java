package org.chancery.engine.backtest;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.reevaluation.RecordedTransition;
import org.chancery.engine.reevaluation.StepEffect;

/** A case reconstructed from its records: each activity instance with its results and duration. */
final class RecordedCase {

    private static final Set<String> MANUAL_TRANSITIONS =
            Set.of("modified", "edited", "course-changed", "restarted", "sent-back");
    private static final Set<String> CLOCK_TRANSITIONS = Set.of("clock-paused", "clock-resumed", "clock-extended");

    /** An activity instance. */
    static final class Activity {
        final RecordedTransition start;
        final List<StepEffect> effects = new ArrayList<>();
        Optional<RecordedTransition> end = Optional.empty();

        Activity(RecordedTransition start) {
            this.start = start;
        }

        boolean isCompleted() {
            return end.filter(transition -> !transition.type().equals("cancelled"))
                    .isPresent();
        }

        /** @param now the end time to use if the instance is still active */
        Duration duration(Instant now) {
            Duration elapsed =
                    Duration.between(start.at(), end.map(RecordedTransition::at).orElse(now));
            return elapsed.isNegative() ? Duration.ZERO : elapsed;
        }

        long lastLeaf() {
            return end.map(RecordedTransition::leaf).orElse(Long.MAX_VALUE);
        }
    }

    final Map<String, List<Activity>> activities = new HashMap<>();
    final Map<String, Integer> flows = new HashMap<>();
    final List<RecordedTransition> decisions = new ArrayList<>();
    /** Pauses, resumptions and extensions of the legal clock. */
    final List<RecordedTransition> clockEvents = new ArrayList<>();
    /** The case's process versions in order; more than one if it was migrated. */
    final SequencedSet<Integer> versions = new LinkedHashSet<>();
    /** The process instance itself. Its effects are the application's data. */
    final Activity process;

    Status status = Status.OPEN;
    Optional<StepEffect.DeadlinesSet> dates = Optional.empty();
    boolean manuallyModified;
    boolean migrated;

    private final String service;
    private final Map<String, Activity> open = new HashMap<>();
    private final List<StepEffect> pendingEffects = new ArrayList<>();
    private Optional<Activity> current = Optional.empty();

    /** @param transitions must not be empty */
    RecordedCase(String service, List<RecordedTransition> transitions) {
        this.service = service;
        process = new Activity(transitions.getFirst());
        long leaf = process.start.leaf();
        current = Optional.of(process);
        for (RecordedTransition transition : transitions) {
            if (transition.leaf() != leaf) {
                leaf = transition.leaf();
                current = Optional.empty();
                pendingEffects.clear(); // discard deadline updates caused by the clock
            }
            apply(transition);
        }
    }

    List<Activity> activitiesAt(String element) {
        return activities.getOrDefault(element, List.of());
    }

    /** @param occurrence zero-based */
    Optional<Activity> activity(String element, int occurrence) {
        return occurrence < activitiesAt(element).size()
                ? Optional.of(activitiesAt(element).get(occurrence))
                : Optional.empty();
    }

    boolean hasEnded() {
        return process.end.isPresent();
    }

    private void apply(RecordedTransition transition) {
        transition.members().path("flows").forEach(flow -> flows.merge(flow.asString(""), 1, Integer::sum));
        switch (transition.type()) {
            case "started", "passed", "completed", "cancelled" -> applyStep(transition);
            case "taken" -> flows.merge(transition.text("element"), 1, Integer::sum);
            case "migrated" -> {
                migrated = true;
                versions.add(transition.version());
            }
            case "decision" -> decisions.add(transition);
            case "variable" -> {
                if (!transition.text("mapping").equals("input")) { // a simulation computes these itself
                    transition.assignments().forEach(this::add);
                }
            }
            case "status" -> {
                status = Status.valueOf(transition.fact("status"));
                add(new StepEffect.StatusSet(status));
            }
            case "clock-started" ->
                add(new StepEffect.ClockStarted(
                        parseDays(transition, "promised"), parseDays(transition, "statutory"), Optional.empty()));
            case "deadlines" -> {
                dates = Optional.of(new StepEffect.DeadlinesSet(
                        Instant.parse(transition.fact("promised")), Instant.parse(transition.fact("statutory"))));
                add(dates.get());
            }
            default -> {
                manuallyModified |= MANUAL_TRANSITIONS.contains(transition.type());
                if (CLOCK_TRANSITIONS.contains(transition.type())) {
                    clockEvents.add(transition);
                }
            }
        }
    }

    private void applyStep(RecordedTransition transition) {
        String element = transition.text("element");
        if (element.equals(service) && transition.text("instance").isEmpty()) {
            versions.add(transition.version());
            if (!transition.type().equals("started")) {
                process.end = Optional.of(transition);
                manuallyModified |= transition.type().equals("cancelled");
                current = Optional.empty();
            }
            return;
        }
        if (transition.type().equals("started") || transition.type().equals("passed")) {
            Activity activity = new Activity(transition);
            activities.computeIfAbsent(element, id -> new ArrayList<>()).add(activity);
            if (transition.type().equals("passed")) {
                activity.end = Optional.of(transition);
            } else {
                open.put(transition.text("instance"), activity);
            }
            claimEffects(activity);
        } else {
            Optional.ofNullable(open.remove(transition.text("instance"))).ifPresent(activity -> {
                activity.end = Optional.of(transition);
                if (activity.isCompleted()) {
                    claimEffects(activity);
                }
            });
        }
    }

    /** Attributes effects to an activity: submitted values precede its end, and handler effects follow its start. */
    private void claimEffects(Activity activity) {
        activity.effects.addAll(pendingEffects);
        pendingEffects.clear();
        current = Optional.of(activity);
    }

    private void add(StepEffect effect) {
        current.map(activity -> activity.effects).orElse(pendingEffects).add(effect);
    }

    /** Parses a period in record format, e.g. {@code 3 WORKING}. */
    static SlaPolicy.Days parseDays(RecordedTransition transition, String member) {
        String[] parts = transition.text(member).split(" ");
        return new SlaPolicy.Days(Integer.parseInt(parts[0]), SlaPolicy.Kind.valueOf(parts[1]));
    }
}
