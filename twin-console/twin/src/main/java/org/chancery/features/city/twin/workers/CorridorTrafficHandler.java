package org.chancery.features.city.twin.workers;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.TwinReadModel;

/** Computes a corridor's traffic metrics from its detectors' trusted readings. */
record CorridorTrafficHandler(
        TwinReadModel readModel,
        CaseSubjectLocks locks,
        DeviceCommandIssuer commands,
        TrafficPlanHandler plans,
        Clock clock) {

    /**
     * Reads the mean of each metric at the worst entry. {@code demand} is the flow as a percentage of the flow before
     * the case's first command, when the normal programme was saturated.
     */
    Map<String, Object> read(TwinJobContext context) {
        CityEntity corridor = context.requireSubjectEntity(readModel.now());
        List<CityEntity> entries =
                detectors(context).filter(CorridorTrafficHandler::isEntry).toList();
        ReadingWindow window = ReadingWindow.last(context.duration("window"), clock);
        Optional<ReadingWindow> commandPeriod = commands.commandPeriod(context);
        double jam = commandPeriod
                .map(range -> highestMean(
                        entries, CityVocabulary.FLOW, ReadingWindow.before(range.from(), context.duration("before"))))
                .orElse(0.0);
        return Map.of(
                "place",
                TwinJobContext.nameOf(corridor),
                "held",
                locks.acquireOrDetectConflict("traffic", context),
                "measuresInForce",
                plans.hasActiveMeasures(context),
                "incidents",
                countIncidents(corridor),
                "weather",
                corridor.value(CityVocabulary.WEATHER).map(String::valueOf).orElse("clear"),
                "detectors",
                means(entries, CityVocabulary.OCCUPANCY, window).count(),
                "occupancy",
                TwinJobContext.round(highestMean(entries, CityVocabulary.OCCUPANCY, window)),
                "queue",
                TwinJobContext.round(highestMean(entries, CityVocabulary.QUEUE, window)),
                "demand",
                jam > 0 ? TwinJobContext.round(100 * highestMean(entries, CityVocabulary.FLOW, window) / jam) : 100.0,
                "minutes",
                Duration.between(planStart(context, commandPeriod), clock.instant())
                        .toMinutes());
    }

    /** Counts the obstructed roads of the corridor and of its diversions. */
    private long countIncidents(CityEntity corridor) {
        CityState city = readModel.now();
        Predicate<CityEntity> member =
                entity -> entity.links(CityVocabulary.ON_CORRIDOR).contains(corridor.id());
        Set<String> diversions = city.ofType(CityVocabulary.SIGN).stream()
                .filter(member)
                .flatMap(sign -> sign.links(CityVocabulary.DIVERSION).stream())
                .collect(Collectors.toSet());
        return city.ofType(CityVocabulary.ROAD).stream()
                .filter(member.or(road -> diversions.contains(road.id())))
                .filter(road ->
                        !road.value(CityVocabulary.INCIDENT).orElse("none").equals("none"))
                .count();
    }

    /** Returns when the plan took effect, or the case's start if the plan was already active. */
    private Instant planStart(TwinJobContext context, Optional<ReadingWindow> commandPeriod) {
        return commandPeriod
                .map(ReadingWindow::until)
                .or(() -> locks.findStartTime(context.caseNumber()))
                .orElseGet(clock::instant);
    }

    /**
     * Measures the end-to-end travel time in seconds, averaged over the directions. Compares the time before the case's
     * first command with the time from its last command to the end of the rush. Only roads with trusted readings in
     * both periods count; if there are none, the result is empty.
     */
    Map<String, Object> measureEffect(TwinJobContext context) {
        Optional<ReadingWindow> commandPeriod = commands.commandPeriod(context);
        if (commandPeriod.isEmpty()) {
            return Map.of();
        }
        ReadingWindow jam = ReadingWindow.before(commandPeriod.get().from(), context.duration("before"));
        Map<String, Double> before = travelTimesByRoad(context, jam);
        Map<String, Double> after = rushPeriod(context, jam, commandPeriod.get().until())
                .map(range -> travelTimesByRoad(context, range))
                .orElse(Map.of());
        List<String> both = before.keySet().stream().filter(after::containsKey).toList();
        long directions = Math.max(
                1, detectors(context).filter(CorridorTrafficHandler::isEntry).count());
        return both.isEmpty()
                ? Map.of()
                : TwinJobContext.effectVariables(
                        CityVocabulary.TRAVEL_TIME,
                        both.stream().mapToDouble(before::get).sum() / directions,
                        both.stream().mapToDouble(after::get).sum() / directions);
    }

    /**
     * Returns the period until an entry last reached {@code rushPerCent} of the jam's flow or occupancy. An empty road
     * after the rush is not credited to the plan, but a gridlock, which also has little flow, does count.
     */
    private Optional<ReadingWindow> rushPeriod(TwinJobContext context, ReadingWindow jam, Instant from) {
        List<CityEntity> entries =
                detectors(context).filter(CorridorTrafficHandler::isEntry).toList();
        double share = Double.parseDouble(context.property("rushPerCent")) / 100;
        double flow = share * highestMean(entries, CityVocabulary.FLOW, jam);
        double occupancy = share * highestMean(entries, CityVocabulary.OCCUPANCY, jam);
        Duration length = context.duration("before");
        return Stream.iterate(
                        ReadingWindow.last(length, clock),
                        part -> length.isPositive() && part.until().isAfter(from),
                        part -> ReadingWindow.before(part.from(), length))
                .map(part -> part.notBefore(from))
                .filter(part -> highestMean(entries, CityVocabulary.FLOW, part) >= flow
                        || highestMean(entries, CityVocabulary.OCCUPANCY, part) >= occupancy)
                .findFirst()
                .map(last -> new ReadingWindow(from, last.until()));
    }

    private Map<String, Double> travelTimesByRoad(TwinJobContext context, ReadingWindow range) {
        return detectors(context)
                .flatMap(detector -> range.trustedNumbers(readModel, detector, CityVocabulary.TRAVEL_TIME)
                        .map(reading ->
                                Map.entry(roadOf(detector), reading.number().orElseThrow())))
                .collect(Collectors.groupingBy(Map.Entry::getKey, Collectors.averagingDouble(Map.Entry::getValue)));
    }

    private static String roadOf(CityEntity detector) {
        return detector.links(CityVocabulary.OBSERVES).stream().findFirst().orElse(detector.id());
    }

    private Stream<CityEntity> detectors(TwinJobContext context) {
        return readModel.now().ofType(CityVocabulary.DETECTOR).stream()
                .filter(detector -> detector.links(CityVocabulary.ON_CORRIDOR).contains(context.subject()))
                .filter(detector -> !readModel.isPersonal(detector.id()));
    }

    private static boolean isEntry(CityEntity detector) {
        return detector.value(CityVocabulary.ENTRY).filter(Boolean.TRUE::equals).isPresent();
    }

    private double highestMean(List<CityEntity> entries, String attribute, ReadingWindow range) {
        return means(entries, attribute, range).max(Comparator.naturalOrder()).orElse(0.0);
    }

    private Stream<Double> means(List<CityEntity> entries, String attribute, ReadingWindow range) {
        return entries.stream()
                .flatMap(entry ->
                        range.mean(readModel, entry, attribute).stream().boxed());
    }
}
