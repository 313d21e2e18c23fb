package org.chancery.demo.town;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.features.city.importer.RoadNetwork;
import org.chancery.features.city.importer.RoadNetwork.Edge;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;

/** Matches the twin's devices with a SUMO network. It ignores those that are not on it. Immutable. */
final class TrafficLayout {

    static final List<String> DEVICE_TYPES =
            List.of(CityVocabulary.SIGNAL, CityVocabulary.SIGN, CityVocabulary.BUS_LINE, CityVocabulary.DETECTOR);

    private static final List<String> ATTRIBUTES = List.of(
            CityVocabulary.OBSERVES, CityVocabulary.NEIGHBOURS, CityVocabulary.PERIOD, CityVocabulary.DIVERSION);

    final RoadNetwork network;

    private final SortedMap<String, CityEntity> entities = new TreeMap<>();

    TrafficLayout(RoadNetwork network, Collection<CityEntity> described) {
        this.network = network;
        described.forEach(entity -> entities.put(entity.id(), entity));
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
                .flatMap(road -> network.findEdge(road).stream())
                .toList();
    }
}
