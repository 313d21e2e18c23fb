package org.chancery.features.city.twin;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.util.AffineTransformation;
import org.locationtech.jts.geom.util.GeometryCombiner;

/** Finds shortest routes along {@link CityVocabulary#NEXT_ROADS}, visiting only the roads that it needs (Dijkstra). */
public record RoadRouter(CityState city) {

    /** The longest corridor or diversion. */
    public static final int MAX_ROADS = 200;

    private record Step(CityEntity road, Optional<Step> previous, int count, double distance) {}

    /** Returns the roads from one to another, including both; empty if there is no route. */
    public List<CityEntity> findRoute(String from, String to) {
        return search(from, road -> road.id().equals(to));
    }

    /** Returns the roads from a sign through a road off its corridor, back to the corridor further on; or empty. */
    public List<CityEntity> findDiversion(CityEntity sign, String via) {
        String start = sign.links(CityVocabulary.OBSERVES).stream().findFirst().orElse("");
        List<CityEntity> away = findRoute(start, via);
        Set<String> ahead = findRoadsAhead(start, sign.links(CityVocabulary.ON_CORRIDOR));
        List<CityEntity> back = ahead.contains(via)
                ? List.of()
                : search(via, road -> ahead.contains(road.id()) && !away.contains(road));
        List<CityEntity> route =
                Stream.concat(away.stream(), back.stream().skip(1)).toList();
        return away.isEmpty() || back.isEmpty() || hasLoop(route) ? List.of() : route;
    }

    /** Returns whether a route enters a road that it has already used, or could have turned into earlier. */
    private static boolean hasLoop(List<CityEntity> route) {
        Set<String> passed = new HashSet<>(Set.of(route.getFirst().id()));
        for (int i = 1; i < route.size(); i++) {
            if (passed.contains(route.get(i).id())) {
                return true;
            }
            passed.addAll(route.get(i - 1).links(CityVocabulary.NEXT_ROADS));
        }
        return false;
    }

    private Set<String> findRoadsAhead(String start, List<String> corridor) {
        Set<String> ahead = new HashSet<>();
        for (Deque<String> open = new ArrayDeque<>(List.of(start)); !open.isEmpty(); ) {
            road(open.pop())
                    .filter(road -> !Collections.disjoint(road.links(CityVocabulary.ON_CORRIDOR), corridor)
                            && ahead.add(road.id()))
                    .ifPresent(road -> open.addAll(road.links(CityVocabulary.NEXT_ROADS)));
        }
        return ahead;
    }

    private List<CityEntity> search(String from, Predicate<CityEntity> isGoal) {
        PriorityQueue<Step> open = new PriorityQueue<>(Comparator.comparingDouble(Step::distance));
        Set<String> seen =
                new HashSet<>(Set.of(from)); // lengths belong to roads, so the first way to one is the shortest
        road(from).ifPresent(first -> open.add(new Step(first, Optional.empty(), 1, 0)));
        while (!open.isEmpty()) {
            Step step = open.remove();
            if (isGoal.test(step.road)) {
                return Stream.iterate(step, later -> later.previous.orElseThrow())
                        .limit(step.count)
                        .map(Step::road)
                        .toList()
                        .reversed();
            }
            for (String id : step.road.links(CityVocabulary.NEXT_ROADS)) {
                road(id).filter(next -> step.count < MAX_ROADS && seen.add(id))
                        .ifPresent(next -> open.add(
                                new Step(next, Optional.of(step), step.count + 1, step.distance + length(next))));
            }
        }
        return List.of();
    }

    private Optional<CityEntity> road(String id) {
        return city.entity(id)
                .filter(entity -> entity.type().equals(CityVocabulary.ROAD)
                        && entity.location().isPresent());
    }

    /** In degrees of latitude. */
    private static double length(CityEntity road) {
        Geometry line = road.location().orElseThrow();
        return AffineTransformation.scaleInstance(Math.cos(Math.toRadians(line.getCoordinate().y)), 1)
                .transform(line)
                .getLength();
    }

    /** Returns the lines of these roads as one geometry. */
    public static Geometry outline(List<CityEntity> roads) {
        return GeometryCombiner.combine(
                roads.stream().flatMap(road -> road.location().stream()).toList());
    }
}
