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
import org.chancery.engine.Cases.Status;
import org.chancery.engine.Limits;

/** A case reconstructed from its records: each activity instance with its results and duration. */
final class Past {

    private static final Set<String> BY_HAND = Set.of("modified", "edited", "course-changed", "restarted");
    private static final Set<String> OF_THE_CLOCK = Set.of("clock-paused", "clock-resumed", "clock-extended");

    /** An activity instance. */
    static final class Visit {
        final Told begin;
        final List<Effect> effects = new ArrayList<>();
        Optional<Told> end = Optional.empty();

        Visit(Told begin) {
            this.begin = begin;
        }

        boolean completed() {
            return end.filter(told -> !told.type().equals("cancelled")).isPresent();
        }

        /** @param now the end time to use if the instance is still active */
        Duration took(Instant now) {
            Duration took = Duration.between(begin.at(), end.map(Told::at).orElse(now));
            return took.isNegative() ? Duration.ZERO : took;
        }

        long lastLeaf() {
            return end.map(Told::leaf).orElse(Long.MAX_VALUE);
        }
    }

    final Map<String, List<Visit>> visits = new HashMap<>();
    final Map<String, Integer> flows = new HashMap<>();
    final List<Told> decisions = new ArrayList<>();
    /** Pauses, resumptions and extensions of the legal clock. */
    final List<Told> clockActs = new ArrayList<>();
    /** The case's process versions in order; more than one if it was migrated. */
    final SequencedSet<Integer> versions = new LinkedHashSet<>();
    /** The process instance itself. Its effects are the application's data. */
    final Visit whole;

    Status status = Status.OPEN;
    Optional<Effect.Dated> dates = Optional.empty();
    boolean byHand;
    boolean migrated;

    private final String service;
    private final Map<String, Visit> open = new HashMap<>();
    private final List<Effect> unowned = new ArrayList<>();
    private Optional<Visit> current = Optional.empty();

    /** @param all must not be empty */
    Past(String service, List<Told> all) {
        this.service = service;
        whole = new Visit(all.getFirst());
        long leaf = whole.begin.leaf();
        current = Optional.of(whole);
        for (Told told : all) {
            if (told.leaf() != leaf) {
                leaf = told.leaf();
                current = Optional.empty();
                unowned.clear(); // discard deadline updates caused by the clock
            }
            take(told);
        }
    }

    List<Visit> at(String element) {
        return visits.getOrDefault(element, List.of());
    }

    /** @param nth zero-based */
    Optional<Visit> visit(String element, int nth) {
        return nth < at(element).size() ? Optional.of(at(element).get(nth)) : Optional.empty();
    }

    boolean hasEnded() {
        return whole.end.isPresent();
    }

    private void take(Told told) {
        told.members().path("flows").forEach(flow -> flows.merge(flow.asText(), 1, Integer::sum));
        switch (told.type()) {
            case "started", "passed", "completed", "cancelled" -> step(told);
            case "taken" -> flows.merge(told.text("element"), 1, Integer::sum);
            case "migrated" -> {
                migrated = true;
                versions.add(told.version());
            }
            case "decision" -> decisions.add(told);
            case "variable" -> told.assigned().forEach(this::add);
            case "status" -> {
                status = Status.valueOf(told.fact("status"));
                add(new Effect.Stated(status));
            }
            case "clock-started" -> add(new Effect.ClockStarted(days(told, "promised"), days(told, "statutory"), true));
            case "deadlines" -> {
                dates = Optional.of(
                        new Effect.Dated(Instant.parse(told.fact("promised")), Instant.parse(told.fact("statutory"))));
                add(dates.get());
            }
            default -> {
                byHand |= BY_HAND.contains(told.type());
                if (OF_THE_CLOCK.contains(told.type())) {
                    clockActs.add(told);
                }
            }
        }
    }

    private void step(Told told) {
        String element = told.text("element");
        if (element.equals(service) && told.text("instance").isEmpty()) {
            versions.add(told.version());
            if (!told.type().equals("started")) {
                whole.end = Optional.of(told);
                byHand |= told.type().equals("cancelled");
                current = Optional.empty();
            }
            return;
        }
        if (told.type().equals("started") || told.type().equals("passed")) {
            Visit visit = new Visit(told);
            visits.computeIfAbsent(element, id -> new ArrayList<>()).add(visit);
            if (told.type().equals("passed")) {
                visit.end = Optional.of(told);
            } else {
                open.put(told.text("instance"), visit);
            }
            own(visit);
        } else {
            Optional.ofNullable(open.remove(told.text("instance"))).ifPresent(visit -> {
                visit.end = Optional.of(told);
                if (visit.completed()) {
                    own(visit);
                }
            });
        }
    }

    /** Attributes effects to an activity: submitted values precede its end, and handler effects follow its start. */
    private void own(Visit visit) {
        visit.effects.addAll(unowned);
        unowned.clear();
        current = Optional.of(visit);
    }

    private void add(Effect effect) {
        current.map(visit -> visit.effects).orElse(unowned).add(effect);
    }

    /** Parses a period in record format, e.g. {@code 3 WORKING}. */
    static Limits.Days days(Told told, String member) {
        String[] parts = told.text(member).split(" ");
        return new Limits.Days(Integer.parseInt(parts[0]), Limits.Kind.valueOf(parts[1]));
    }
}
