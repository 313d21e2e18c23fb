package org.chancery.features.city.twin.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Writes the city as SUMO files: roads, signal programmes, routes, detectors and signs. */
record SumoNetwork(SumoLauncher sumo, Path directory) {

    /**
     * The signal cycle in seconds: twice the travel time between junctions, which gives a green wave in both
     * directions.
     */
    static final int CYCLE = 64;

    private static final int YELLOW = 3;
    private static final int EVEN_GREEN = CYCLE / 2 - YELLOW;

    /** The green time for cross streets in the {@code peak} programme. */
    private static final int SHORT_GREEN = 17;

    private static final String VEHICLES = """
            <vType id="car" length="4.6" minGap="2" speedDev="0.08"/>
            <vType id="bus" vClass="bus" maxSpeed="15.3" speedDev="0"/>
            """;

    static SumoNetwork build(SumoLauncher sumo, Path directory) throws IOException {
        Files.createDirectories(directory);
        List<RoadJunction> junctions =
                RoadSegment.ALL.stream().map(RoadSegment::to).distinct().toList();
        List<RoadJunction> signals =
                junctions.stream().filter(RoadJunction::hasSignal).toList();
        List<RoadSegment> approaches =
                RoadSegment.ALL.stream().filter(road -> road.to().hasSignal()).toList();
        List<RoadSegment> entries =
                RoadSegment.ALL.stream().filter(RoadSegment::isEntry).toList();
        SumoNetwork network = new SumoNetwork(sumo, directory);
        network.write("nodes", junctions.stream().map(SumoNetwork::node));
        network.write("edges", RoadSegment.ALL.stream().map(SumoNetwork::edge));
        network.write("connections", approaches.stream().flatMap(SumoNetwork::connections));
        // SUMO runs the programme loaded last, so 'normal' goes into the additional file.
        network.write(
                "tlLogics",
                Stream.concat(
                        signals.stream().map(it -> programme(it, "peak")),
                        approaches.stream().flatMap(SumoNetwork::connections)));
        network.write(
                "additional",
                Stream.of(
                                Stream.of(VEHICLES),
                                signals.stream().map(it -> programme(it, "normal")),
                                VehicleRoute.BY_ORIGIN.values().stream()
                                        .flatMap(List::stream)
                                        .map(SumoNetwork::route),
                                entries.stream().map(VehicleRoute::detour).map(SumoNetwork::route),
                                entries.stream().flatMap(SumoNetwork::roadside))
                        .flatMap(lines -> lines));
        sumo.netconvert(
                directory,
                "-n nodes.xml -e edges.xml -x connections.xml -i tlLogics.xml -o town.net.xml"
                        + " --no-turnarounds --no-internal-links --offset.disable-normalization");
        return network;
    }

    /**
     * @param name the name of the log file
     * @param extraOptions additional command-line options
     */
    SumoLauncher.Session start(String name, long seed, String extraOptions) throws IOException {
        // Teleporting out of jams is disabled, because it would shorten the measured trips.
        return sumo.start(
                directory,
                name,
                "-n town.net.xml -a additional.xml --xml-validation.net never --no-step-log --time-to-teleport -1"
                        + " --collision.action none --seed " + Math.floorMod(seed, Integer.MAX_VALUE) + extraOptions);
    }

    private void write(String root, Stream<String> lines) throws IOException {
        Files.writeString(
                directory.resolve(root + ".xml"),
                xml(
                        "<%s>%n%s%n</%1$s>%n",
                        root, String.join("\n", lines.sequential().toList())));
    }

    private static String node(RoadJunction junction) {
        LocalPoint position = junction.position();
        return xml(
                "<node id='%s' x='%.2f' y='%.2f' type='%s'/>",
                junction.name(), position.x(), position.y(), junction.hasSignal() ? "traffic_light" : "dead_end");
    }

    private static String edge(RoadSegment road) {
        return xml(
                "<edge id='%s' from='%s' to='%s' speed='%.2f' numLanes='%d'>%s</edge>",
                road.name(),
                road.from().name(),
                road.to().name(),
                road.speedLimit() / 3.6,
                road.isOnCorridor() ? 3 : 1,
                road.isOnCorridor() ? "<lane index='0' allow='bus'/>" : "");
    }

    /** Returns a road's lane connections. Left turns into or out of the corridor are not allowed. */
    private static Stream<String> connections(RoadSegment road) {
        if (road.isOnCorridor()) {
            return Stream.of(
                    connection(road, 'r', 1, 0),
                    connection(road, 's', 0, 0),
                    connection(road, 's', 1, 1),
                    connection(road, 's', 2, 2));
        }
        return road.to().isOnCorridor()
                ? Stream.of(connection(road, 'r', 0, 1), connection(road, 's', 0, 0))
                : Stream.of(connection(road, 'r', 0, 0), connection(road, 's', 0, 0), connection(road, 'l', 0, 0));
    }

    /** Builds a connection. A signal has four links: straight and turning, first east–west, then north–south. */
    private static String connection(RoadSegment road, char turn, int fromLane, int toLane) {
        return xml(
                "<connection from='%s' to='%s' fromLane='%d' toLane='%d' tl='%s' linkIndex='%d'/>",
                road.name(),
                road.next(turn).name(),
                fromLane,
                toLane,
                road.to().name(),
                (road.isEastWest() ? 0 : 2) + (turn == 's' ? 0 : 1));
    }

    /**
     * Builds a signal programme. Peak keeps the cycle and only ends the cross street's green early. Crossing platoons
     * arrive at its start, so few are delayed.
     */
    private static String programme(RoadJunction junction, String name) {
        int crossGreen = name.equals("peak") ? SHORT_GREEN : EVEN_GREEN;
        return xml(
                "<tlLogic id='%s' type='static' programID='%s' offset='%d'><phase duration='%d' state='rrGg'/>"
                        + "<phase duration='%d' state='rryy'/><phase duration='%d' state='Ggrr'/>"
                        + "<phase duration='%5$d' state='yyrr'/></tlLogic>",
                junction.name(),
                name,
                (junction.column() + junction.row()) % 2 * CYCLE / 2,
                crossGreen,
                YELLOW,
                CYCLE - 2 * YELLOW - crossGreen);
    }

    private static String route(VehicleRoute route) {
        return xml(
                "<route id='%s' edges='%s'/>",
                route.name(),
                String.join(" ", route.roads().stream().map(RoadSegment::name).toList()));
    }

    /** Builds an entry's sign and its two extra detectors: one ends before the stop line, the other starts late. */
    private static Stream<String> roadside(RoadSegment entry) {
        String area = "<laneAreaDetector id='%s%s' lane='%1$s' pos='%d' endPos='%d' freq='60' file='NUL'"
                + " speedThreshold='0.1' timeThreshold='0'/>";
        return Stream.concat(
                Stream.of(xml("<poi id='%s' type='blank' x='0' y='0'/>", entry.name())),
                entry.lanes().stream()
                        .flatMap(lane -> Stream.of(
                                xml(area, lane, StreetGenerator.EXTRA_DETECTOR_SUFFIXES.get(0), 1, -10),
                                xml(area, lane, StreetGenerator.EXTRA_DETECTOR_SUFFIXES.get(1), 20, -1))));
    }

    private static String xml(String template, Object... values) {
        return String.format(Locale.ROOT, template, values);
    }
}
