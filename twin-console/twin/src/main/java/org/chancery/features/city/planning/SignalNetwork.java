package org.chancery.features.city.planning;

import org.chancery.features.city.importer.RoadNetwork;
import org.chancery.features.city.importer.CityFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.chancery.features.city.planning.SignalProgram.Phase;
import org.xml.sax.Attributes;

/**
 * A SUMO network with the timings in use, and the bounds within which a plan may change them.
 *
 * @param turns all that the network allows
 * @param turnsToCount those that a signal controls, and those at each junction that its queue can reach. A plan can block
 *     a side road without any sign of that in the signals' own counts.
 * @param sideRoads the edges that give way to a signal's queue
 * @param programs sorted by signal
 */
public record SignalNetwork(Path file, RoadNetwork roads, Set<Turn> turns, Set<Turn> turnsToCount, Set<String> sideRoads, List<SignalProgram> programs) {

    /** No plan shortens a green below this, whatever the file allows. A shorter green is not shortened. */
    private static final int MIN_GREEN_SECONDS = 10;

    /** A phase that is no longer than this and has no bounds is taken for a clearance. */
    private static final int MAX_CLEARANCE_SECONDS = 5;

    /** Without a bound in the file, a green may grow to this multiple of its duration. */
    private static final int MAX_GROWTH = 2;

    /** A signal keeps its timings if they take more characters, because a command could not hold them. */
    private static final int MAX_TIMINGS_LENGTH = 160;

    /** How far back from a stop line a queue is expected to reach. */
    private static final double QUEUE_METRES = 200;

    /** @param files the network, and then any files with timings that replace its own */
    public static SignalNetwork read(List<Path> files) throws IOException {
        Set<Turn> turns = new HashSet<>();
        Set<Turn> signalled = new HashSet<>();
        Set<Turn> yielding = new HashSet<>();
        Map<String, Double> lengths = new HashMap<>();
        List<Map.Entry<SignalProgram, List<Phase>>> found = new ArrayList<>();
        for (Path file : files) {
            SumoXml.read(file, (name, element) -> {
                if (name.equals("tlLogic")) {
                    String signal = SumoXml.text(element, "id");
                    if (!"static".equals(element.getValue("type"))) {
                        throw new IllegalArgumentException(signal + " is not of type static");
                    }
                    found.add(Map.entry(
                            new SignalProgram(signal, seconds(element, "offset", 0), List.of()), new ArrayList<>()));
                } else if (name.equals("phase") && !found.isEmpty()) {
                    found.getLast().getValue().add(toPhase(element));
                } else if (name.equals("lane")) {
                    lengths.put(
                            SumoXml.text(element, "id").replaceFirst("_\\d+$", ""), SumoXml.number(element, "length"));
                } else if (name.equals("connection")
                        && !SumoXml.text(element, "from").startsWith(":")
                        && !SumoXml.text(element, "to").startsWith(":")) {
                    Turn turn = new Turn(SumoXml.text(element, "from"), SumoXml.text(element, "to"));
                    turns.add(turn);
                    if (element.getValue("tl") != null) {
                        signalled.add(turn);
                    } else if (!"M".equals(element.getValue("state")) && !"t".equals(element.getValue("dir"))) {
                        yielding.add(turn); // it has no priority, and is no U-turn
                    }
                }
            });
        }
        Map<String, SignalProgram> programs = new TreeMap<>();
        for (Map.Entry<SignalProgram, List<Phase>> entry : found) {
            SignalProgram head = entry.getKey();
            SignalProgram program = new SignalProgram(head.signal(), head.offset(), entry.getValue());
            boolean fitsCommand = program.toTimings().length() <= MAX_TIMINGS_LENGTH;
            programs.put(
                    head.signal(), fitsCommand ? program : program.adjust((_, phase) -> phase.fixedAt(phase.duration())));
        }
        if (programs.isEmpty()) {
            throw new PlanningException("no-signals", files.getFirst().getFileName());
        }
        Set<String> queued = findQueuedEdges(turns, signalled, lengths);
        Set<Turn> toCount = new HashSet<>(signalled);
        turns.stream()
                .filter(turn -> queued.contains(turn.to()) || queued.contains(turn.from()))
                .forEach(toCount::add);
        Set<String> sideRoads = yielding.stream()
                .filter(turn -> queued.contains(turn.to()))
                .map(Turn::from)
                .collect(Collectors.toUnmodifiableSet());
        RoadNetwork roads = RoadNetwork.read(List.of(CityFile.of(files.getFirst(), "", "")));
        toCount.removeIf(turn -> !roads.edges().keySet().containsAll(List.of(turn.from(), turn.to()))); // cycle paths
        return new SignalNetwork(
                files.getFirst(), roads, Set.copyOf(turns), Set.copyOf(toCount), sideRoads, List.copyOf(programs.values()));
    }

    /** Returns the edges that a signal's queue can fill up to their beginning. */
    private static Set<String> findQueuedEdges(Set<Turn> turns, Set<Turn> signalled, Map<String, Double> lengths) {
        Map<String, List<Turn>> into = turns.stream().collect(Collectors.groupingBy(Turn::to));
        Queue<Map.Entry<String, Double>> nearest = new PriorityQueue<>(Map.Entry.comparingByValue());
        signalled.forEach(turn -> nearest.add(Map.entry(turn.from(), lengths.getOrDefault(turn.from(), 0.0))));
        Set<String> queued = new HashSet<>();
        while (!nearest.isEmpty() && nearest.peek().getValue() <= QUEUE_METRES) {
            Map.Entry<String, Double> edge = nearest.remove();
            if (queued.add(edge.getKey())) {
                for (Turn turn : into.getOrDefault(edge.getKey(), List.of())) {
                    nearest.add(Map.entry(turn.from(), edge.getValue() + lengths.getOrDefault(turn.from(), 0.0)));
                }
            }
        }
        return queued;
    }

    private static Phase toPhase(Attributes element) {
        String state = SumoXml.text(element, "state");
        int duration = (int) Math.ceil(SumoXml.number(element, "duration"));
        if (!state.matches("[rgGsoOuyY]+") || duration < 1 || element.getValue("next") != null) {
            throw new IllegalArgumentException("the phase " + state + " is not supported");
        }
        boolean green = state.matches("[^uyY]*[gG][^uyY]*");
        if (!green || element.getValue("minDur") == null && duration <= MAX_CLEARANCE_SECONDS) {
            return new Phase(state, duration, duration, duration);
        }
        return new Phase(
                state,
                duration,
                Math.min(duration, Math.max(MIN_GREEN_SECONDS, seconds(element, "minDur", 0))),
                Math.max(duration, seconds(element, "maxDur", MAX_GROWTH * duration)));
    }

    private static int seconds(Attributes element, String name, int absent) {
        return element.getValue(name) == null ? absent : (int) Math.ceil(SumoXml.number(element, name));
    }

    /** Returns the timings in use. */
    public TrafficPlan currentPlan() {
        return new TrafficPlan(
                "current",
                programs.stream()
                        .map(program -> program.adjust((_, phase) -> phase.fixedAt(phase.duration())))
                        .toList());
    }
}
