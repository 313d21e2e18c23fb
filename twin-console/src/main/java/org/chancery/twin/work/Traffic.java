package org.chancery.twin.work;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.twin.Entity;
import org.chancery.twin.Mirror;
import org.chancery.twin.Terms;

/** Computes a corridor's traffic metrics from its detectors' trusted readings. */
record Traffic(Mirror mirror, Holds holds, Orders orders, Plans plans, Clock clock) {

    /**
     * Reads the mean of each metric at the worst entry. {@code demand} is the flow as a percentage of the flow before
     * the case's first command, when the normal programme was saturated.
     */
    Map<String, Object> read(Step step) {
        Entity corridor = step.subjectIn(mirror.now());
        List<Entity> entries = detectors(step).filter(Traffic::isEntry).toList();
        Span window = Span.last(step.duration("window"), clock);
        Optional<Span> ordered = orders.spanOf(step);
        double jam = ordered.map(span -> worst(entries, Terms.FLOW, Span.before(span.from(), step.duration("before"))))
                .orElse(0.0);
        return Map.of(
                "place", Step.nameOf(corridor),
                "held", holds.isHeldByAnother("traffic", step),
                "measuresInForce", plans.areInForce(step),
                "detectors", means(entries, Terms.OCCUPANCY, window).count(),
                "occupancy", Step.rounded(worst(entries, Terms.OCCUPANCY, window)),
                "queue", Step.rounded(worst(entries, Terms.QUEUE, window)),
                "demand", jam > 0 ? Step.rounded(100 * worst(entries, Terms.FLOW, window) / jam) : 100.0,
                "minutes",
                        Duration.between(since(step, ordered), clock.instant()).toMinutes());
    }

    /** Returns when the plan took effect, or the case's start if the plan was already active. */
    private Instant since(Step step, Optional<Span> ordered) {
        return ordered.map(Span::until)
                .or(() -> holds.started(step.caseNumber()))
                .orElseGet(clock::instant);
    }

    /**
     * Measures the end-to-end travel time in seconds, averaged over the directions. Compares the time before the case's
     * first command with the time from its last command to the end of the rush. Only roads with trusted readings in
     * both periods count; if there are none, the result is empty.
     */
    Map<String, Object> effect(Step step) {
        Optional<Span> ordered = orders.spanOf(step);
        if (ordered.isEmpty()) {
            return Map.of();
        }
        Span jam = Span.before(ordered.get().from(), step.duration("before"));
        Map<String, Double> before = byRoad(step, jam);
        Map<String, Double> after = rush(step, jam, ordered.get().until())
                .map(span -> byRoad(step, span))
                .orElse(Map.of());
        List<String> both = before.keySet().stream().filter(after::containsKey).toList();
        long directions = Math.max(1, detectors(step).filter(Traffic::isEntry).count());
        return both.isEmpty()
                ? Map.of()
                : Step.effect(
                        Terms.TRAVEL_TIME,
                        both.stream().mapToDouble(before::get).sum() / directions,
                        both.stream().mapToDouble(after::get).sum() / directions);
    }

    /**
     * Returns the period until an entry last reached {@code rushPerCent} of the jam's flow or occupancy. An empty road
     * after the rush is not credited to the plan, but a gridlock, which also has little flow, does count.
     */
    private Optional<Span> rush(Step step, Span jam, Instant from) {
        List<Entity> entries = detectors(step).filter(Traffic::isEntry).toList();
        double share = Double.parseDouble(step.property("rushPerCent")) / 100;
        double flow = share * worst(entries, Terms.FLOW, jam);
        double occupancy = share * worst(entries, Terms.OCCUPANCY, jam);
        Duration length = step.duration("before");
        return Stream.iterate(
                        Span.last(length, clock),
                        part -> length.isPositive() && part.until().isAfter(from),
                        part -> Span.before(part.from(), length))
                .map(part -> part.notBefore(from))
                .filter(part ->
                        worst(entries, Terms.FLOW, part) >= flow || worst(entries, Terms.OCCUPANCY, part) >= occupancy)
                .findFirst()
                .map(last -> new Span(from, last.until()));
    }

    private Map<String, Double> byRoad(Step step, Span span) {
        return detectors(step)
                .flatMap(detector -> span.trustedNumbers(mirror, detector, Terms.TRAVEL_TIME)
                        .map(reading ->
                                Map.entry(road(detector), reading.number().orElseThrow())))
                .collect(Collectors.groupingBy(Map.Entry::getKey, Collectors.averagingDouble(Map.Entry::getValue)));
    }

    private static String road(Entity detector) {
        return detector.links(Terms.OBSERVES).stream().findFirst().orElse(detector.id());
    }

    private Stream<Entity> detectors(Step step) {
        return mirror.now().ofType(Terms.DETECTOR).stream()
                .filter(detector -> detector.links(Terms.ON_CORRIDOR).contains(step.subject()))
                .filter(detector -> !mirror.isPersonal(detector.id()));
    }

    private static boolean isEntry(Entity detector) {
        return detector.value(Terms.ENTRY).filter(Boolean.TRUE::equals).isPresent();
    }

    private double worst(List<Entity> entries, String attribute, Span span) {
        return means(entries, attribute, span).max(Comparator.naturalOrder()).orElse(0.0);
    }

    private Stream<Double> means(List<Entity> entries, String attribute, Span span) {
        return entries.stream()
                .flatMap(entry -> span.mean(mirror, entry, attribute).stream().boxed());
    }
}
