package org.chancery.features.city.twin.ngsi;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.NgsiService;
import org.chancery.features.city.twin.RoadRouter;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TrafficControl;

/**
 * Handles {@code corridors}, our extension with which operators define corridors. They choose only the roads. The links of
 * signals, signs and detectors follow from the topology that administrators maintain, and commands still need a case.
 *
 * @param hasOpenCase tests the id of a corridor
 */
record CorridorHandler(EntityWriter writer, Predicate<String> hasOpenCase) {

    private static final int MAX_NAME_LENGTH = 60;

    NgsiService.Response addRoute(NgsiExchange exchange) {
        exchange.allowParameters();
        Map<String, Object> body = NgsiJson.asObject(exchange.body(), "a corridor", Set.of("name", "from", "to"));
        String name = NgsiJson.asString(body.get("name"), "name").strip();
        NgsiException.require(
                !name.isEmpty() && name.length() <= MAX_NAME_LENGTH,
                "A name has 1 to " + MAX_NAME_LENGTH + " characters.");
        writer.write(exchange, changes -> {
            CityState city = exchange.readModel().now();
            List<CityEntity> roads = new RoadRouter(city)
                    .findRoute(NgsiJson.asUri(body.get("from"), "from"), NgsiJson.asUri(body.get("to"), "to"));
            NgsiException.require(
                    roads.size() > 1, "There is no route of 2 to " + RoadRouter.MAX_ROADS + " roads between them.");
            CityEntity corridor = city.ofType(CityVocabulary.CORRIDOR).stream()
                    .filter(known ->
                            known.name("en").equals(name) || known.name("zh-CN").equals(name))
                    .findFirst()
                    .orElseGet(() -> CityEntity.of(CityVocabulary.CORRIDOR, exchange.id())
                            .withProperty(CityVocabulary.NAME, name));
            requireIdle(city, corridor.id());
            changes.allowTopologyChanges();
            Stream<CityEntity> earlier =
                    members(city, corridor.id()).filter(member -> member.type().equals(CityVocabulary.ROAD));
            changes.put(
                    corridor.withLocation(RoadRouter.outline(
                            Stream.concat(earlier, roads.stream()).distinct().toList())),
                    List.of());
            List<CityEntity> added = findMembers(city, corridor.id(), roads);
            if (Stream.concat(added.stream(), members(city, corridor.id()))
                    .noneMatch(member -> member.type().equals(CityVocabulary.SIGNAL))) {
                throw NgsiException.Kind.UNSUPPORTED.exception("Every plan needs a signal, and this route has none.");
            }
            added.forEach(member -> link(changes, member, corridor.id()));
        });
        return NgsiExchange.NO_CONTENT;
    }

    /** Returns the roads and their devices. The first detector becomes an entry, whose readings raise alerts. */
    private static List<CityEntity> findMembers(CityState city, String corridor, List<CityEntity> roads) {
        Function<String, List<CityEntity>> along = type -> roads.stream()
                .flatMap(road -> city.ofType(type).stream()
                        .filter(device -> !device.isPersonal()
                                && device.links(CityVocabulary.OBSERVES).contains(road.id())))
                .toList();
        List<CityEntity> members = new ArrayList<>(along.apply(CityVocabulary.DETECTOR));
        Set<String> route = roads.stream().map(CityEntity::id).collect(Collectors.toSet());
        boolean continuesCorridor = city.ofType(CityVocabulary.ROAD).stream()
                .filter(road -> road.links(CityVocabulary.ON_CORRIDOR).contains(corridor) && !route.contains(road.id()))
                .anyMatch(road -> road.links(CityVocabulary.NEXT_ROADS)
                                .contains(roads.getFirst().id())
                        && !roads.getFirst().links(CityVocabulary.NEXT_ROADS).contains(road.id())); // not by a U-turn
        if (!members.isEmpty() && !continuesCorridor) {
            members.replaceAll(detector -> detector.without(CityVocabulary.ENTRY));
            members.set(0, members.getFirst().withProperty(CityVocabulary.ENTRY, true));
        }
        members.addAll(along.apply(CityVocabulary.SIGN));
        members.addAll(roads);
        Stream.concat(
                        roads.stream().flatMap(road -> road.links(CityVocabulary.ENDS_AT).stream()),
                        along.apply(CityVocabulary.SIGNAL).stream().map(CityEntity::id))
                .distinct()
                .flatMap(id -> city.entity(id).stream())
                .forEach(members::add);
        return members;
    }

    private static void link(EntityChangeSet changes, CityEntity member, String corridor) {
        if (!List.of(corridor)
                .containsAll(member.links(CityVocabulary.ON_CORRIDOR))) { // two cases would compete for it
            throw NgsiException.Kind.EXISTS.exception(
                    member.name("en") + " belongs to another corridor. Nothing was changed.");
        }
        changes.put(member.withRelationship(CityVocabulary.ON_CORRIDOR, List.of(corridor)), List.of());
    }

    NgsiService.Response delete(NgsiExchange exchange) {
        exchange.allowParameters();
        String id = exchange.segment(1);
        writer.write(exchange, changes -> {
            CityState city = exchange.readModel().now();
            changes.find(id)
                    .filter(entity -> entity.type().equals(CityVocabulary.CORRIDOR))
                    .orElseThrow(() -> NgsiException.notFound("corridor " + id));
            requireIdle(city, id);
            if (members(city, id).noneMatch(member -> member.type().equals(CityVocabulary.BUS_LINE))) {
                changes.allowTopologyChanges(); // an operator could not link a bus line again
            }
            members(city, id)
                    .forEach(member -> changes.put(
                            member.without(CityVocabulary.ON_CORRIDOR).without(CityVocabulary.ENTRY), List.of()));
            changes.remove(id);
        });
        return NgsiExchange.NO_CONTENT;
    }

    /** A case must undo exactly what it has forecast and applied. */
    private void requireIdle(CityState city, String corridor) {
        if (hasOpenCase.test(corridor) || members(city, corridor).anyMatch(member -> hasActiveMeasure(city, member))) {
            throw NgsiException.Kind.EXISTS.exception(
                    "This corridor has an open case or a plan in force. Nothing was changed.");
        }
    }

    static boolean hasActiveMeasure(CityState city, CityEntity device) {
        return TrafficControl.of(device)
                .filter(control -> {
                    Optional<SensorReading> reading =
                            Optional.ofNullable(city.reported(device.id()).get(control.attribute()));
                    Optional<DeviceCommand> unconfirmed = Optional.ofNullable(
                                    city.desired(device.id()).get(control.attribute()))
                            .filter(command -> !command.stage().isFinal()
                                    || reading.filter(it -> it.at().isAfter(command.at()))
                                            .isEmpty());
                    return Stream.concat(
                                    reading.map(SensorReading::value).stream(),
                                    unconfirmed.map(DeviceCommand::value).stream())
                            .anyMatch(value -> !value.equals(control.normalValue()));
                })
                .isPresent();
    }

    private static Stream<CityEntity> members(CityState city, String corridor) {
        return city.entities().stream()
                .filter(entity -> entity.links(CityVocabulary.ON_CORRIDOR).contains(corridor));
    }
}
