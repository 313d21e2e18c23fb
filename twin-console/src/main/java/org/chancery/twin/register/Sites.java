package org.chancery.twin.register;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.twin.Entity;
import org.chancery.twin.Terms;
import org.locationtech.jts.geom.Geometry;

/**
 * Resolves an address to the building or parcel whose street address, name or id is its longest prefix, so a floor or
 * room may follow. There is no result if several buildings match, or several parcels and no building.
 */
final class Sites {

    /** A match must not end inside a number or word: 4 is not 41, 4a or 4-1, and 4号 is not 4号附1号. */
    private static final Pattern GOES_ON = Pattern.compile("[a-z0-9][-/]?[a-z0-9].*|号[附之].*");

    private static final Pattern BLANKS = Pattern.compile("\\s+");

    private final List<Entity> all;
    private final Map<String, List<Entity>> byName = new HashMap<>();

    /** @param all buildings and parcels */
    Sites(List<Entity> all) {
        this.all = all;
        for (Entity site : all) {
            Stream.concat(address(site).stream(), Stream.of(site.id(), site.name("zh-CN"), site.name("en")))
                    .map(Sites::plain)
                    .distinct()
                    .forEach(name -> byName.computeIfAbsent(name, none -> new ArrayList<>())
                            .add(site));
        }
    }

    boolean are(List<Entity> others) {
        return all.equals(others);
    }

    /** Returns the entity located at the site of its address; empty if no site matches. */
    Optional<Entity> place(Entity entity) {
        return address(entity).map(Sites::plain).flatMap(this::find).map(site -> at(site, entity));
    }

    private Optional<Entity> find(String address) {
        return IntStream.iterate(address.length(), end -> end > 0, end -> end - 1)
                .filter(end -> byName.containsKey(address.substring(0, end)))
                .filter(end -> !GOES_ON.matcher(address.substring(end - 1)).matches())
                .mapToObj(end -> byName.get(address.substring(0, end)))
                .findFirst()
                .flatMap(Sites::only);
    }

    private static Optional<Entity> only(List<Entity> fitting) {
        List<Entity> buildings = fitting.stream().filter(Sites::isBuilding).toList();
        return Optional.of(buildings.isEmpty() ? fitting : buildings)
                .filter(sites -> sites.size() == 1)
                .map(List::getFirst);
    }

    private static Entity at(Entity site, Entity entity) {
        Entity there = entity.linking(isBuilding(site) ? Terms.IN_BUILDING : Terms.ON_PARCEL, List.of(site.id()));
        List<String> district = site.links(Terms.IN_DISTRICT);
        Entity within = district.isEmpty() ? there : there.linking(Terms.IN_DISTRICT, district);
        return site.location().map(Geometry::getInteriorPoint).map(within::at).orElse(within);
    }

    private static boolean isBuilding(Entity site) {
        return site.type().equals(Terms.BUILDING);
    }

    private static Optional<String> address(Entity entity) {
        return entity.value(Terms.STREET_ADDRESS).map(String::valueOf);
    }

    /** Normalises full-width characters, case and whitespace. */
    private static String plain(String text) {
        String narrow = Normalizer.normalize(text, Normalizer.Form.NFKC).strip();
        return BLANKS.matcher(narrow).replaceAll(" ").toLowerCase(Locale.ROOT);
    }
}
