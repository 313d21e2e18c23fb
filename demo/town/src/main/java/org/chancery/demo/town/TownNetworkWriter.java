package org.chancery.demo.town;

import static org.chancery.demo.town.SumoNetwork.xml;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.features.city.twin.CityEntity;

/** Writes the generated town as SUMO files: roads, signal programmes and routes. */
record TownNetworkWriter(Path directory) {

    /**
     * The signal cycle in seconds: twice the travel time between junctions, which gives a green wave in both
     * directions.
     */
    private static final int CYCLE = 64;

    private static final int YELLOW = 3;
    private static final int EVEN_GREEN = CYCLE / 2 - YELLOW;

    static final String NETWORK_FILE = "town.net.xml";

    private static final String VEHICLES = """
            <vType id="car" length="4.6" minGap="2" speedDev="0.08"/>
            <vType id="bus" vClass="bus" maxSpeed="15.3" speedDev="0"/>
            """;

    static SumoNetwork build(SumoLauncher sumo, Path directory, Collection<CityEntity> entities) throws IOException {
        Files.createDirectories(directory);
        List<RoadJunction> junctions =
                RoadSegment.ALL.stream().map(RoadSegment::to).distinct().toList();
        List<RoadJunction> signals =
                junctions.stream().filter(RoadJunction::hasSignal).toList();
        List<RoadSegment> approaches =
                RoadSegment.ALL.stream().filter(road -> road.to().hasSignal()).toList();
        TownNetworkWriter network = new TownNetworkWriter(directory);
        network.write("nodes", junctions.stream().map(TownNetworkWriter::node));
        network.write("edges", RoadSegment.ALL.stream().map(TownNetworkWriter::edge));
        network.write("connections", approaches.stream().flatMap(TownNetworkWriter::connections));

        network.write(
                "tlLogics",
                Stream.concat(
                        signals.stream().map(TownNetworkWriter::programme),
                        approaches.stream().flatMap(TownNetworkWriter::connections)));
        network.write(
                "additional",
                Stream.concat(
                        Stream.of(VEHICLES),
                        VehicleRoute.BY_ORIGIN.values().stream()
                                .flatMap(List::stream)
                                .map(TownNetworkWriter::route)));
        sumo.netconvert(
                directory,
                "-n nodes.xml -e edges.xml -x connections.xml -i tlLogics.xml -o " + NETWORK_FILE
                        + " --no-turnarounds --no-internal-links --offset.disable-normalization");
        Path file = directory.resolve(NETWORK_FILE); // its comment holds the time, which would change its hash
        Files.writeString(file, Files.readString(file).replaceFirst("(?s)<!--.*?-->", ""));
        // Teleporting out of jams is disabled, because it would shorten the measured trips.
        return SumoNetwork.load(
                sumo, directory, List.of(NETWORK_FILE, "additional.xml"), " --time-to-teleport -1", entities);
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

    private static String programme(RoadJunction junction) {
        return xml(
                "<tlLogic id='%s' type='static' programID='town' offset='%d'><phase duration='%d' state='rrGg'/>"
                        + "<phase duration='%d' state='rryy'/><phase duration='%d' state='Ggrr'/>"
                        + "<phase duration='%4$d' state='yyrr'/></tlLogic>",
                junction.name(), (junction.column() + junction.row()) % 2 * CYCLE / 2, EVEN_GREEN, YELLOW, EVEN_GREEN);
    }

    private static String route(VehicleRoute route) {
        return xml("<route id='%s' edges='%s'/>", route.name(), String.join(" ", route.edges()));
    }
}
