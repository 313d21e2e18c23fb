package org.chancery.features.city.traffic;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.features.city.importer.RoadNetwork;
import org.chancery.features.city.planning.Diversion;
import org.chancery.features.city.planning.Obstruction;
import org.chancery.features.city.planning.SignalNetwork;
import org.chancery.features.city.planning.SignalProgram;
import org.chancery.features.city.planning.TrafficForecaster.Controllers;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.TrafficModelFiles;
import org.chancery.ledger.Sha256;

/**
 * The office's SUMO network, matched with the twin's entities by the ids that an import of it gives them.
 *
 * @param fileHashes the SHA-256 of each of its files, in hex
 */
public record TrafficModel(SignalNetwork network, Controllers controllers, List<String> fileHashes) {

    static TrafficModel read(TrafficModelFiles model) throws IOException {
        SignalNetwork network = SignalNetwork.read(model.files());
        List<String> hashes = new ArrayList<>();
        for (Path file : model.files()) {
            hashes.add(Sha256.hex(Files.readAllBytes(file)));
        }
        return new TrafficModel(
                network, model.actuated() ? Controllers.ACTUATED : Controllers.FIXED_TIME, List.copyOf(hashes));
    }

    public static String signalId(SignalProgram program) {
        return CityVocabulary.idFromKey(CityVocabulary.SIGNAL, program.signal());
    }

    public List<String> signalIds() {
        return network.programs().stream().map(TrafficModel::signalId).toList();
    }

    /** Returns whether this is one of its signals, or a corridor with one. */
    boolean covers(String subject, CityState city) {
        return signalIds().stream()
                .flatMap(id -> city.entity(id).stream())
                .anyMatch(signal -> signal.id().equals(subject)
                        || signal.links(CityVocabulary.ON_CORRIDOR).contains(subject));
    }

    /** Returns the roads on which an operator has reported an incident. */
    List<Obstruction> findIncidents(CityState city) {
        return network.roads().edges().values().stream()
                .filter(edge -> city.entity(edge.entityId())
                        .flatMap(road -> road.value(CityVocabulary.INCIDENT))
                        .filter(incident -> !incident.equals("none"))
                        .isPresent())
                .map(edge -> new Obstruction(edge.key(), false))
                .toList();
    }

    /** Returns the signs' diversions that a car can drive, and that lead to no incident. */
    public List<Diversion> findDiversions(CityState city) {
        List<Obstruction> incidents = findIncidents(city);
        return city.ofType(CityVocabulary.SIGN).stream()
                .map(sign ->
                        new Diversion(sign.id(), network.roads().findCarRoute(sign.links(CityVocabulary.DIVERSION))))
                .filter(diversion -> diversion.edges().size() > 1
                        && incidents.stream().noneMatch(it -> diversion.edges().contains(it.edge())))
                .toList();
    }

    Stream<RoadNetwork.Edge> observedEdges(CityEntity detector) {
        return detector.links(CityVocabulary.OBSERVES).stream()
                .flatMap(road -> network.roads().findEdge(road).stream());
    }
}
