package org.chancery.features.city.planning;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.chancery.features.city.importer.CityFile;
import org.chancery.features.city.importer.CityImportException;
import org.chancery.features.city.importer.RoadNetwork;
import org.chancery.features.city.planning.SignalProgram.Phase;
import org.xml.sax.Attributes;

/**
 * A SUMO network with the timings in use, and the bounds within which a plan may change them.
 *
 * @param turns all that the network allows
 * @param turnsToCount those that a signal controls, and those at each junction that its queue can reach. A plan can block
 *     a side road without any sign of that in the signals' own counts.
 * @param sideRoads for each edge that gives way to a signal's queue, that signal
 * @param programs sorted by signal
 */
public record SignalNetwork(
        Path file,
        RoadNetwork roads,
        Set<Turn> turns,
        Set<Turn> turnsToCount,
        Map<String, String> sideRoads,
        List<SignalProgram> programs) {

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
        Map<Turn, String> signalled = new HashMap<>();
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
                        signalled.put(turn, element.getValue("tl"));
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
            programs.put(head.signal(), fitsCommand ? program : program.fixed());
        }
        if (programs.isEmpty()) {
            throw new PlanningException("no-signals", files.getFirst().getFileName());
        }
        Map<String, String> queued = findQueuedEdges(turns, signalled, lengths);
        Set<Turn> toCount = new HashSet<>(signalled.keySet());
        turns.stream()
                .filter(turn -> queued.containsKey(turn.to()) || queued.containsKey(turn.from()))
                .forEach(toCount::add);
        Map<String, String> sideRoads = yielding.stream()
                .filter(turn -> queued.containsKey(turn.to()))
                .collect(Collectors.toUnmodifiableMap(
                        Turn::from, turn -> queued.get(turn.to()), BinaryOperator.minBy(String::compareTo)));
        RoadNetwork roads = readRoads(files.getFirst());
        toCount.removeIf(turn -> !roads.edges().keySet().containsAll(List.of(turn.from(), turn.to()))); // cycle paths
        return new SignalNetwork(
                files.getFirst(),
                roads,
                Set.copyOf(turns),
                Set.copyOf(toCount),
                sideRoads,
                List.copyOf(programs.values()));
    }

    private static RoadNetwork readRoads(Path file) throws IOException {
        try {
            return RoadNetwork.read(List.of(CityFile.of(file, "", "")));
        } catch (CityImportException | NumberFormatException e) {
            throw new PlanningException("unreadable", file.getFileName() + ": " + e.getMessage());
        }
    }

    /** @param metres from the beginning of the edge to the signal's stop line */
    private record QueueEnd(String edge, String signal, double metres) {}

    /** Returns the nearest signal for each edge that a signal's queue can fill up to its beginning. */
    private static Map<String, String> findQueuedEdges(
            Set<Turn> turns, Map<Turn, String> signalled, Map<String, Double> lengths) {
        Map<String, List<Turn>> into = turns.stream().collect(Collectors.groupingBy(Turn::to));
        Queue<QueueEnd> nearest =
                new PriorityQueue<>(Comparator.comparingDouble(QueueEnd::metres).thenComparing(QueueEnd::signal));
        signalled.forEach((turn, signal) ->
                nearest.add(new QueueEnd(turn.from(), signal, lengths.getOrDefault(turn.from(), 0.0))));
        Map<String, String> queued = new HashMap<>();
        while (!nearest.isEmpty() && nearest.peek().metres <= QUEUE_METRES) {
            QueueEnd end = nearest.remove();
            if (queued.putIfAbsent(end.edge, end.signal) == null) {
                for (Turn turn : into.getOrDefault(end.edge, List.of())) {
                    nearest.add(
                            new QueueEnd(turn.from(), end.signal, end.metres + lengths.getOrDefault(turn.from(), 0.0)));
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

    /** Returns a copy in which no plan may change the signals behind these side roads. */
    SignalNetwork freezeSignalsBehind(List<String> edges) {
        Set<String> frozen = edges.stream().map(sideRoads::get).collect(Collectors.toSet());
        return new SignalNetwork(
                file,
                roads,
                turns,
                turnsToCount,
                sideRoads,
                programs.stream()
                        .map(it -> frozen.contains(it.signal()) ? it.fixed() : it)
                        .toList());
    }

    /** Returns the timings in use. */
    public TrafficPlan currentPlan() {
        return new TrafficPlan(
                "current", programs.stream().map(SignalProgram::fixed).toList());
    }
}
