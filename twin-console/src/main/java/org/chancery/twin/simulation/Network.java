package org.chancery.twin.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Writes the city as SUMO files: roads, signal programmes, routes, detectors and signs. */
record Network(Sumo sumo, Path folder) {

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

    static Network build(Sumo sumo, Path folder) throws IOException {
        Files.createDirectories(folder);
        List<Junction> junctions = Road.ALL.stream().map(Road::to).distinct().toList();
        List<Junction> signals = junctions.stream().filter(Junction::hasSignal).toList();
        List<Road> approaches =
                Road.ALL.stream().filter(road -> road.to().hasSignal()).toList();
        List<Road> entries = Road.ALL.stream().filter(Road::isEntry).toList();
        Network network = new Network(sumo, folder);
        network.write("nodes", junctions.stream().map(Network::node));
        network.write("edges", Road.ALL.stream().map(Network::edge));
        network.write("connections", approaches.stream().flatMap(Network::connections));
        // SUMO runs the programme loaded last, so 'normal' goes into the additional file.
        network.write(
                "tlLogics",
                Stream.concat(
                        signals.stream().map(it -> programme(it, "peak")),
                        approaches.stream().flatMap(Network::connections)));
        network.write(
                "additional",
                Stream.of(
                                Stream.of(VEHICLES),
                                signals.stream().map(it -> programme(it, "normal")),
                                Route.FROM.values().stream()
                                        .flatMap(List::stream)
                                        .map(Network::route),
                                entries.stream().map(Route::detour).map(Network::route),
                                entries.stream().flatMap(Network::roadside))
                        .flatMap(lines -> lines));
        sumo.netconvert(
                folder,
                "-n nodes.xml -e edges.xml -x connections.xml -i tlLogics.xml -o town.net.xml"
                        + " --no-turnarounds --no-internal-links --offset.disable-normalization");
        return network;
    }

    /**
     * @param name the name of the log file
     * @param more additional command-line options
     */
    Sumo.Session start(String name, long seed, String more) throws IOException {
        // Teleporting out of jams is disabled, because it would shorten the measured trips.
        return sumo.start(
                folder,
                name,
                "-n town.net.xml -a additional.xml --xml-validation.net never --no-step-log --time-to-teleport -1"
                        + " --collision.action none --seed " + Math.floorMod(seed, Integer.MAX_VALUE) + more);
    }

    private void write(String root, Stream<String> lines) throws IOException {
        Files.writeString(
                folder.resolve(root + ".xml"),
                xml(
                        "<%s>%n%s%n</%1$s>%n",
                        root, String.join("\n", lines.sequential().toList())));
    }

    private static String node(Junction junction) {
        Spot spot = junction.spot();
        return xml(
                "<node id='%s' x='%.2f' y='%.2f' type='%s'/>",
                junction.name(), spot.x(), spot.y(), junction.hasSignal() ? "traffic_light" : "dead_end");
    }

    private static String edge(Road road) {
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
    private static Stream<String> connections(Road road) {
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
    private static String connection(Road road, char turn, int fromLane, int toLane) {
        return xml(
                "<connection from='%s' to='%s' fromLane='%d' toLane='%d' tl='%s' linkIndex='%d'/>",
                road.name(),
                road.next(turn).name(),
                fromLane,
                toLane,
                road.to().name(),
                (road.runsEastWest() ? 0 : 2) + (turn == 's' ? 0 : 1));
    }

    /**
     * Builds a signal programme. Peak keeps the cycle and only ends the cross street's green early. Crossing platoons
     * arrive at its start, so few are delayed.
     */
    private static String programme(Junction junction, String name) {
        int across = name.equals("peak") ? SHORT_GREEN : EVEN_GREEN;
        return xml(
                "<tlLogic id='%s' type='static' programID='%s' offset='%d'><phase duration='%d' state='rrGg'/>"
                        + "<phase duration='%d' state='rryy'/><phase duration='%d' state='Ggrr'/>"
                        + "<phase duration='%5$d' state='yyrr'/></tlLogic>",
                junction.name(),
                name,
                (junction.column() + junction.row()) % 2 * CYCLE / 2,
                across,
                YELLOW,
                CYCLE - 2 * YELLOW - across);
    }

    private static String route(Route route) {
        return xml(
                "<route id='%s' edges='%s'/>",
                route.name(),
                String.join(" ", route.roads().stream().map(Road::name).toList()));
    }

    /** Builds an entry's sign and its two extra detectors: one ends before the stop line, the other starts late. */
    private static Stream<String> roadside(Road entry) {
        String area = "<laneAreaDetector id='%s%s' lane='%1$s' pos='%d' endPos='%d' freq='60' file='NUL'"
                + " speedThreshold='0.1' timeThreshold='0'/>";
        return Stream.concat(
                Stream.of(xml("<poi id='%s' type='blank' x='0' y='0'/>", entry.name())),
                entry.lanes().stream()
                        .flatMap(lane -> Stream.of(
                                xml(area, lane, Streets.BESIDE.get(0), 1, -10),
                                xml(area, lane, Streets.BESIDE.get(1), 20, -1))));
    }

    private static String xml(String form, Object... values) {
        return String.format(Locale.ROOT, form, values);
    }
}
