package org.chancery.demo.town;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.demo.town.SimulatedCity.TripType;
import org.chancery.features.city.importer.RoadNetwork;
import org.chancery.features.city.importer.RoadNetwork.Edge;
import org.chancery.features.city.importer.RoadNetwork.Phase;
import org.chancery.features.city.importer.RoadNetwork.Turn;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;

/** Matches the twin's corridors and devices with a SUMO network. It ignores those that are not on it. Immutable. */
final class TrafficLayout {

    static final List<String> DEVICE_TYPES =
            List.of(CityVocabulary.SIGNAL, CityVocabulary.SIGN, CityVocabulary.BUS_LINE, CityVocabulary.DETECTOR);

    private static final List<String> ATTRIBUTES = List.of(
            CityVocabulary.ON_CORRIDOR,
            CityVocabulary.OBSERVES,
            CityVocabulary.NEIGHBOURS,
            CityVocabulary.PERIOD,
            CityVocabulary.EXTRA_GREEN,
            CityVocabulary.DIVERSION,
            CityVocabulary.PRIORITY_LANES);

    private static final double MIN_PHASE_SECONDS = 3;

    /** No movement's green time is shortened below this. */
    private static final double MIN_GREEN_SECONDS = 10;

    final RoadNetwork network;

    private final SortedMap<String, CityEntity> entities = new TreeMap<>();
    private final Map<String, Edge> edgesByRoad = new HashMap<>();

    TrafficLayout(RoadNetwork network, Collection<CityEntity> described) {
        this.network = network;
        described.forEach(entity -> entities.put(entity.id(), entity));
        network.edges().values().forEach(edge -> edgesByRoad.put(edge.entityId(), edge));
    }

    /** Returns the part of a city on which a layout depends. */
    static List<CityEntity> select(CityState city) {
        return Stream.concat(Stream.of(CityVocabulary.ROAD), DEVICE_TYPES.stream())
                .flatMap(type -> city.ofType(type).stream())
                .map(entity -> new CityEntity(
                        entity.id(),
                        entity.type(),
                        ATTRIBUTES.stream()
                                .filter(entity.attributes()::containsKey)
                                .collect(Collectors.toMap(name -> name, entity.attributes()::get))))
                .toList();
    }

    Stream<CityEntity> ofType(String type) {
        return entities.values().stream().filter(entity -> entity.type().equals(type));
    }

    Optional<CityEntity> signal(String key) {
        return Optional.ofNullable(entities.get(CityVocabulary.idFromKey(CityVocabulary.SIGNAL, key)));
    }

    List<Edge> linkedEdges(CityEntity entity, String relationship) {
        return entity.links(relationship).stream()
                .map(edgesByRoad::get)
                .filter(Objects::nonNull)
                .toList();
    }

    List<Edge> corridorEdges(String corridor) {
        return ofType(CityVocabulary.ROAD)
                .filter(road -> road.links(CityVocabulary.ON_CORRIDOR).contains(corridor))
                .map(road -> edgesByRoad.get(road.id()))
                .filter(Objects::nonNull)
                .toList();
    }

    /** Returns the edges of a sign's diversion; empty unless a car can drive it. */
    List<String> diversion(CityEntity sign) {
        List<Edge> edges = linkedEdges(sign, CityVocabulary.DIVERSION);
        boolean drivable = IntStream.range(1, edges.size())
                .allMatch(i -> edges.get(i - 1).turns().stream()
                        .anyMatch(turn -> turn.allowsCars()
                                && turn.to().equals(edges.get(i).key())));
        return drivable ? edges.stream().map(Edge::key).toList() : List.of();
    }

    /** Returns a function that says how a trip relates to a corridor. */
    Function<Departure, TripType> classifier(String corridor) {
        List<Edge> edges = corridorEdges(corridor);
        Set<String> along = edges.stream().map(Edge::key).collect(Collectors.toSet());
        Set<String> signals =
                edges.stream().flatMap(edge -> edge.signal().stream()).collect(Collectors.toSet());
        Set<String> approaches = network.edges().values().stream()
                .filter(edge -> edge.signal().filter(signals::contains).isPresent())
                .map(Edge::key)
                .collect(Collectors.toSet());
        return trip -> {
            boolean follows = trip.planned().stream().filter(along::contains).count() >= 2;
            if (!follows && Collections.disjoint(approaches, trip.planned())) {
                return TripType.ELSEWHERE;
            }
            return trip.bus() ? TripType.BUS : follows ? TripType.CORRIDOR : TripType.CROSS;
        };
    }

    /** Returns the phases of a signal's peak programme. */
    List<Phase> peakPhases(String key) {
        CityEntity signal = signal(key).orElseThrow();
        Set<Integer> links = signal.links(CityVocabulary.ON_CORRIDOR).stream()
                .flatMap(corridor -> corridorEdges(corridor).stream())
                .flatMap(edge -> edge.turns().stream())
                .filter(turn -> turn.signal().equals(key))
                .map(Turn::linkIndex)
                .collect(Collectors.toSet());
        double seconds =
                signal.value(CityVocabulary.EXTRA_GREEN).orElse(0) instanceof Number number ? number.doubleValue() : 0;
        return shiftGreen(network.programmes().get(key).phases(), links, seconds);
    }

    /**
     * Lengthens the phase that serves most of these links, at the cost of those that serve fewer. The cycle stays the same,
     * so signals remain coordinated. Yellow and all-red phases never change.
     */
    static List<Phase> shiftGreen(List<Phase> phases, Set<Integer> links, double seconds) {
        double[] lengths = phases.stream().mapToDouble(Phase::seconds).toArray();
        List<Integer> green = IntStream.range(0, phases.size())
                .filter(i -> phases.get(i).state().matches("[^yYu]*[gG][^yYu]*"))
                .boxed()
                .toList();
        Function<Integer, Long> served =
                i -> links.stream().filter(link -> isGreen(phases.get(i), link)).count();
        Function<Integer, Double> spare = i -> spareSeconds(phases, lengths, i);
        green.stream()
                .max(Comparator.comparing(served).thenComparing(i -> lengths[i]))
                .ifPresent(best -> {
                    for (int moved = 0; moved < seconds; moved++) {
                        green.stream()
                                .filter(i -> served.apply(i) < served.apply(best) && spare.apply(i) >= 1)
                                .max(Comparator.comparing(spare))
                                .ifPresent(donor -> {
                                    lengths[donor]--;
                                    lengths[best]++;
                                });
                    }
                });
        return IntStream.range(0, phases.size())
                .mapToObj(i -> new Phase(
                        lengths[i], phases.get(i).minSeconds(), phases.get(i).state()))
                .toList();
    }

    /**
     * Returns by how much a phase may be shortened. Real programmes split one green time into many phases, and a short phase
     * after a yellow one lets the junction clear.
     */
    private static double spareSeconds(List<Phase> phases, double[] lengths, int index) {
        Phase phase = phases.get(index);
        boolean followsYellow =
                phases.get(Math.floorMod(index - 1, phases.size())).state().matches(".*[yY].*");
        double minimum = Math.max(phase.minSeconds(), followsYellow ? MIN_GREEN_SECONDS : MIN_PHASE_SECONDS);
        return IntStream.range(0, phase.state().length())
                .filter(link -> isGreen(phase, link))
                .mapToDouble(link -> greenSeconds(phases, lengths, index, link) - MIN_GREEN_SECONDS)
                .reduce(lengths[index] - minimum, Math::min);
    }

    /** Returns the length of a link's uninterrupted green time around a phase. */
    private static double greenSeconds(List<Phase> phases, double[] lengths, int index, int link) {
        return IntStream.of(-1, 1)
                .flatMap(direction -> IntStream.range(0, phases.size())
                        .map(step -> Math.floorMod(index + direction * step, phases.size()))
                        .takeWhile(i -> isGreen(phases.get(i), link)))
                .distinct()
                .mapToDouble(i -> lengths[i])
                .sum();
    }

    private static boolean isGreen(Phase phase, int link) {
        return phase.state().regionMatches(true, link, "g", 0, 1);
    }
}
