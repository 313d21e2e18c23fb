package org.chancery.engine.backtest;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.Backtests.Assumption;
import org.chancery.engine.Backtests.Reason;
import org.chancery.engine.Limits;
import org.chancery.engine.backtest.Effect.Assigned;
import org.chancery.engine.conformance.Node;
import org.chancery.engine.model.Template;

/** Supplies the results of users, workers and handlers in a simulation: recorded if possible, else assumed. */
final class Answers {

    private static final Set<String> DUE = Set.of(Limits.PROMISED_DUE, Limits.STATUTORY_DUE);
    private static final Duration MOMENT = Duration.ofSeconds(1);

    private final Past past;
    private final Plan own;
    private final Course course;
    private final Habits habits;
    /** Names of the recorded values that users and workers have supplied so far. */
    private final Set<String> given = new HashSet<>();

    /** @param own the version under which the case was recorded */
    Answers(Past past, Plan own, Course course, Habits habits) {
        this.past = past;
        this.own = own;
        this.course = course;
        this.habits = habits;
        given.addAll(names(past.whole));
    }

    /** Returns whether the element or flow has the same signature in the case's own version. */
    boolean wasAsked(String id) {
        return own.detail(id)
                .map(Detail::question)
                .equals(course.plan.detail(id).map(Detail::question));
    }

    /** Stops if flow or process listeners changed, because records merge their effects into the previous activity. */
    void requireSameListeners(String id) {
        if (!wasAsked(id)
                && Stream.of(own, course.plan)
                        .anyMatch(
                                plan -> plan.detail(id).filter(Detail::listens).isPresent())) {
            throw new Undecided(Reason.UNKNOWN_WORK, id);
        }
    }

    /** Returns the corresponding activity instance in the recorded case. */
    Optional<Past.Visit> recorded(Node node, int nth) {
        return wasAsked(node.id()) ? past.visit(node.id(), nth) : Optional.empty();
    }

    /** Returns the application's data, adapted to this start event's form. */
    List<Effect> application(Node start) {
        Optional<Node> then = own.model().start(own.model().process());
        return asAskedNow(past.whole.effects, own.detail(then.orElseThrow()), course.plan.detail(start));
    }

    /** Returns the assumed duration of a step that the case never executed. */
    Duration assumed(Node node) {
        course.askedHabits = true;
        Optional<Duration> typical = habits.typical(node.id(), course.plan.detail(node));
        Duration takes = typical.or(() -> course.plan.target(node))
                .orElseThrow(() -> new Undecided(Reason.NO_DURATION, node.id()));
        course.assumed.add(new Assumption(node.id(), takes, typical.isPresent()));
        return takes;
    }

    /** Returns the effects of an activity instance that ends now, excluding mappings and decisions. */
    List<Effect> at(Node node, int nth, Instant now) {
        Detail detail = course.plan.detail(node);
        Optional<Past.Visit> visit = recorded(node, nth).filter(Past.Visit::completed);
        if (detail.listens() && (visit.isEmpty() || node.is(Node.Kind.RULE))) {
            throw new Undecided(Reason.UNKNOWN_WORK, node.id());
        }
        if (node.is(Node.Kind.RULE) && !detail.asks()) {
            return List.of();
        }
        List<Effect> effects =
                new ArrayList<>(visit.isPresent() ? again(node, visit.get(), now) : unknown(detail.answers().stream()));
        if (Template.WORKS.contains(detail.work())) {
            return byTemplate(node, visit.isPresent(), effects);
        }
        if (detail.programmed()) {
            if (visit.isEmpty()) {
                return asInOtherCases(node, detail);
            }
            requireSameGrounds(node, visit.get());
        }
        return effects;
    }

    /** @param effects the activity instance's recorded effects, if the case executed it */
    private List<Effect> byTemplate(Node node, boolean had, List<Effect> effects) {
        switch (course.plan.template(node).orElseThrow(() -> new Undecided(Reason.STUCK, node.id()))) {
            case Template.Notify notify -> {
                effects.removeIf(Effect.Stated.class::isInstance);
                effects.add(new Effect.Stated(notify.status()));
            }
            case Template.StartClock(Limits limits) -> {
                effects.removeIf(Effect.ClockStarted.class::isInstance);
                if (course.clocks.ran.isEmpty()) { // reaching this step again does not restart the clock
                    effects.addAll(0, unknown(Stream.of("calendarProvisional")));
                    effects.add(new Effect.ClockStarted(limits.promised(), limits.statutory(), false));
                }
            }
            case Template.Issue issue -> {
                if (!had || !own.template(node).equals(Optional.of(issue))) {
                    return unknown(Stream.of(issue.numberIn()));
                }
            }
        }
        return effects;
    }

    private List<Effect> again(Node node, Past.Visit visit, Instant now) {
        Detail then = own.detail(node);
        List<Effect> effects = new ArrayList<>(visit.effects);
        then.inputs().keySet().forEach(name -> removeFirst(effects, name));
        then.outputs().keySet().forEach(name -> removeFirst(effects.reversed(), name));
        if (effects.stream().anyMatch(Effect.ClockStarted.class::isInstance)) { // the deadlines are recalculated
            effects.removeIf(effect ->
                    effect instanceof Effect.Dated || effect instanceof Assigned set && DUE.contains(set.name()));
        }
        if (then.asks()) {
            given.addAll(names(visit));
        } else if (Duration.between(visit.end.orElseThrow().at(), now).abs().compareTo(MOMENT) >= 0) {
            effects.replaceAll(effect -> atAnotherTime(effect, node));
        }
        return asAskedNow(effects, then, course.plan.detail(node));
    }

    /** Invalidates recorded dates, because a handler may have derived them from the day on which it ran. */
    private static Effect atAnotherTime(Effect effect, Node node) {
        return switch (effect) {
            case Effect.Dated dates -> throw new Undecided(Reason.CLOCK, node.id());
            case Assigned set when set.value() instanceof Instant -> new Assigned(set.name(), Variables.UNKNOWN, false);
            default -> effect;
        };
    }

    private static void removeFirst(List<Effect> effects, String name) {
        effects.stream()
                .filter(effect -> effect instanceof Assigned set && set.name().equals(name))
                .findFirst()
                .ifPresent(effects::remove);
    }

    /** Drops fields that were removed from the form and marks new ones as unknown. */
    private static List<Effect> asAskedNow(List<Effect> recorded, Detail then, Detail now) {
        List<Effect> effects = new ArrayList<>(recorded);
        effects.removeIf(effect -> effect instanceof Assigned set
                && then.answers().contains(set.name())
                && !now.answers().contains(set.name()));
        effects.addAll(
                unknown(now.answers().stream().filter(name -> !then.answers().contains(name))));
        return effects;
    }

    private List<Effect> asInOtherCases(Node node, Detail detail) {
        course.askedHabits = true;
        return unknown(
                habits
                        .onlySets(detail.work())
                        .orElseThrow(() -> new Undecided(Reason.UNKNOWN_WORK, node.id()))
                        .stream());
    }

    /** Stops if a handler that set the outcome now has more or fewer inputs, since its result could differ. */
    private void requireSameGrounds(Node node, Past.Visit work) {
        if (work.effects.stream().noneMatch(effect -> effect instanceof Effect.Stated said && said.isOutcome())) {
            return;
        }
        Set<String> then = new HashSet<>(names(past.whole));
        past.visits.forEach((element, visits) -> visits.stream()
                .filter(visit -> visit.completed() && visit.lastLeaf() <= work.lastLeaf())
                .filter(visit -> own.detail(element).filter(Detail::asks).isPresent())
                .forEach(visit -> then.addAll(names(visit))));
        if (!then.equals(given)) {
            throw new Undecided(Reason.UNKNOWN_WORK, node.id());
        }
    }

    private static List<String> names(Past.Visit visit) {
        return visit.effects.stream()
                .flatMap(effect -> effect instanceof Assigned set ? Stream.of(set.name()) : Stream.empty())
                .toList();
    }

    private static List<Effect> unknown(Stream<String> names) {
        return names.<Effect>map(name -> new Assigned(name, Variables.UNKNOWN, false))
                .toList();
    }
}
