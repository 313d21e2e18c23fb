package org.chancery.features.city.importer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.features.city.twin.CityVocabulary;
import org.locationtech.jts.geom.Coordinate;
import org.xml.sax.Attributes;
import org.xml.sax.helpers.DefaultHandler;

/**
 * The roads for cars and buses in a SUMO network, and its signal programmes
 * (sumo.dlr.de/docs/Networks/SUMO_Road_Networks.html). All keys are SUMO's ids. Thread-safe once read.
 */
public final class RoadNetwork {

    /**
     * @param speed the limit in m/s
     * @param length in metres
     * @param shape in the network's projection
     */
    public record Lane(String key, boolean allowsCars, double speed, double length, List<Coordinate> shape) {}

    /** @param lanes from the kerb inwards; at least one */
    public record Edge(String key, String name, List<Lane> lanes, List<Turn> turns) {

        public String entityId() {
            return CityVocabulary.idFromKey(CityVocabulary.ROAD, key);
        }

        /** Returns the end-to-end travel time at the speed limit. */
        public double freeFlowSeconds() {
            return lanes.getLast().length() / lanes.getLast().speed();
        }

        /** Returns the signal at its end. */
        public Optional<String> signal() {
            return turns.stream()
                    .map(Turn::signal)
                    .filter(signal -> !signal.isEmpty())
                    .findFirst();
        }
    }

    /**
     * @param signal empty if there is none
     * @param linkIndex its position in the {@link Phase#state} of that signal
     */
    public record Turn(String to, String signal, int linkIndex, boolean allowsCars) {}

    /** @param state a letter for each turn: {@code G} or {@code g} for green, {@code y} for yellow, {@code r} for red */
    public record Phase(double seconds, String state) {}

    /** @param offset the start of its first cycle, in seconds */
    public record Programme(String name, double offset, List<Phase> phases) {}

    private final Map<String, Edge> edges = new LinkedHashMap<>();
    private final Map<String, Edge> edgesByRoad = new HashMap<>();
    private final Map<String, Programme> programmes = new LinkedHashMap<>();
    private Optional<String> projection = Optional.empty();

    private RoadNetwork() {}

    /** @param files the network, then any additional files with signal programmes */
    public static RoadNetwork read(List<CityFile> files) throws IOException {
        RoadNetwork network = new RoadNetwork();
        for (CityFile file : files) {
            file.parseXml(network.new ElementHandler(file.limits()));
        }
        network.edges.values().forEach(edge -> network.edgesByRoad.put(edge.entityId(), edge));
        return network;
    }

    public Map<String, Edge> edges() {
        return Collections.unmodifiableMap(edges);
    }

    /** @param road an entity id */
    public Optional<Edge> findEdge(String road) {
        return Optional.ofNullable(edgesByRoad.get(road));
    }

    /** Returns the edges of these entities; empty unless a car can drive them in this order. */
    public List<String> findCarRoute(List<String> roads) {
        List<Edge> route =
                roads.stream().flatMap(road -> findEdge(road).stream()).toList();
        boolean drivable = route.size() == roads.size()
                && IntStream.range(1, route.size())
                        .allMatch(i -> route.get(i - 1).turns().stream()
                                .anyMatch(turn -> turn.allowsCars()
                                        && turn.to().equals(route.get(i).key())));
        return drivable ? route.stream().map(Edge::key).toList() : List.of();
    }

    /** Returns the programme that each signal starts with, which is the one loaded last. */
    public Map<String, Programme> programmes() {
        return Collections.unmodifiableMap(programmes);
    }

    /** Returns PROJ parameters; empty if the network is not georeferenced. */
    Optional<String> projection() {
        return projection;
    }

    private final class ElementHandler extends DefaultHandler {

        private final CityFile.Limits limits;
        private Coordinate offset = new Coordinate(0, 0);
        private Optional<Edge> edge = Optional.empty();
        private List<Phase> phases = new ArrayList<>();
        private Attributes attributes;
        private long positions;

        ElementHandler(CityFile.Limits limits) {
            this.limits = limits;
        }

        @Override
        public void startElement(String uri, String localName, String name, Attributes elementAttributes) {
            attributes = elementAttributes;
            limits.checkPositions(++positions);
            switch (name) {
                case "location" -> {
                    offset = parsePosition(required("netOffset"));
                    projection = Optional.of(required("projParameter")).filter(text -> text.startsWith("+"));
                }
                case "edge" ->
                    edge = Optional.of(new Edge(
                                    required("id"), optional("name", ""), new ArrayList<>(), new ArrayList<>()))
                            .filter(_ -> optional("function", "normal").equals("normal"));
                case "lane" ->
                    edge.filter(_ -> allows("passenger") || allows("bus")).ifPresent(this::addLane);
                case "connection" -> addTurn();
                case "tlLogic" -> {
                    phases = new ArrayList<>();
                    programmes.put(
                            required("id"),
                            new Programme(required("programID"), Double.parseDouble(optional("offset", "0")), phases));
                }
                case "phase" -> phases.add(new Phase(Double.parseDouble(required("duration")), required("state")));
                default -> {}
            }
        }

        private void addLane(Edge owner) {
            String shape = required("shape").strip();
            positions += shape.chars().filter(character -> character == ' ').count();
            limits.checkPositions(positions);
            owner.lanes()
                    .add(new Lane(
                            required("id"),
                            allows("passenger"),
                            Double.parseDouble(required("speed")),
                            Double.parseDouble(required("length")),
                            Stream.of(shape.split(" +"))
                                    .map(this::parsePosition)
                                    .toList()));
            edges.put(owner.key(), owner);
        }

        private void addTurn() {
            Edge from = edges.get(required("from"));
            if (from != null && edges.containsKey(required("to"))) {
                from.turns()
                        .add(new Turn(
                                required("to"),
                                optional("tl", ""),
                                Integer.parseInt(optional("linkIndex", "-1")),
                                isCarLane("from") && isCarLane("to")));
            }
        }

        /** @param end {@code from} or {@code to} */
        private boolean isCarLane(String end) {
            String key = required(end) + "_" + required(end + "Lane");
            return edges.get(required(end)).lanes().stream()
                    .anyMatch(lane -> lane.allowsCars() && lane.key().equals(key));
        }

        private Coordinate parsePosition(String text) {
            String[] axes = text.split(",", 3);
            return new Coordinate(Double.parseDouble(axes[0]) - offset.x, Double.parseDouble(axes[1]) - offset.y);
        }

        private boolean allows(String vehicleClass) {
            String listed = "(.* )?(all|" + vehicleClass + ")( .*)?";
            return optional("allow", "all").matches(listed)
                    && !optional("disallow", "").matches(listed);
        }

        private String optional(String name, String fallback) {
            return Objects.requireNonNullElse(attributes.getValue(name), fallback);
        }

        private String required(String name) {
            return Optional.ofNullable(attributes.getValue(name))
                    .orElseThrow(() -> new CityImportException("unreadable", "an element lacks the attribute " + name));
        }
    }
}
