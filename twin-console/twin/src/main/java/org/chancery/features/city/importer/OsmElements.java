package org.chancery.features.city.importer;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.openstreetmap.osmosis.core.domain.v0_6.Entity;
import org.openstreetmap.osmosis.core.domain.v0_6.EntityType;
import org.openstreetmap.osmosis.core.domain.v0_6.Relation;
import org.openstreetmap.osmosis.core.domain.v0_6.RelationMember;
import org.openstreetmap.osmosis.core.domain.v0_6.Tag;
import org.openstreetmap.osmosis.core.domain.v0_6.Way;
import org.openstreetmap.osmosis.core.domain.v0_6.WayNode;

/** Reads the tags, members and ids of OpenStreetMap elements. */
final class OsmElements {

    private static final Pattern QUANTITY = Pattern.compile("(\\d{1,3}(?:\\.\\d+)?) ?(m|km/h|mph)?");
    private static final double KILOMETRES_PER_MILE = 1.609;

    /** The tags that the import reads. All others are dropped, which bounds the memory and time per element. */
    private static final Pattern USED_TAGS =
            Pattern.compile("type|building(:levels)?|height|amenity|highway|area|oneway"
                    + "|junction|maxspeed|name(:zh|:en)?|addr:(street|housenumber)"
                    + "|boundary|admin_level|natural|leisure|landuse|waterway|railway|tunnel");

    /** Names in other languages, such as {@code name:sv}, and other names in the local one. */
    private static final Pattern OTHER_NAME_TAGS =
            Pattern.compile("name:[a-z]{2,3}(-[A-Za-z]{2,8})?|(alt|loc|official|old|short)_name");

    private static final int MAX_OTHER_NAMES = 10;

    /** OpenStreetMap's own limit, in characters. */
    private static final int MAX_TAG_LENGTH = 255;

    private OsmElements() {}

    static void dropUnusedTags(Entity element) {
        Map<String, Tag> used = new HashMap<>();
        for (Tag tag : element.getTags()) {
            if (USED_TAGS.matcher(tag.getKey()).matches()) {
                if (tag.getValue().codePoints().count() > MAX_TAG_LENGTH) {
                    throw new CityImportException(
                            "unreadable",
                            "%s: %s has more than %d characters"
                                    .formatted(label(element), tag.getKey(), MAX_TAG_LENGTH));
                }
                used.putIfAbsent(tag.getKey(), tag);
            }
        }
        element.getTags().stream()
                .filter(tag -> OTHER_NAME_TAGS.matcher(tag.getKey()).matches())
                .filter(tag -> tag.getValue().length() <= MAX_TAG_LENGTH)
                .limit(MAX_OTHER_NAMES)
                .forEach(tag -> used.putIfAbsent(tag.getKey(), tag));
        element.getTags().clear();
        element.getTags().addAll(used.values());
    }

    static CityEntity describe(Entity element, String type, String key) {
        CityEntity entity = CityEntity.of(type, key);
        String address = address(element);
        String name = findTag(element, "name").orElse(address);
        if (!name.isEmpty()) {
            entity = entity.withName(
                    findTag(element, "name:zh").orElse(name),
                    findTag(element, "name:en").orElse(name));
        }
        List<String> shown = List.of(entity.name("zh-CN"), entity.name("en"));
        String others = element.getTags().stream()
                .filter(tag -> tag.getKey().equals("name")
                        || OTHER_NAME_TAGS.matcher(tag.getKey()).matches())
                .map(Tag::getValue)
                .filter(other -> !shown.contains(other))
                .distinct()
                .sorted()
                .collect(Collectors.joining("; "));
        if (!others.isEmpty()) {
            entity = entity.withProperty(CityVocabulary.ALTERNATE_NAME, others);
        }
        return address.isEmpty() ? entity : entity.withProperty(CityVocabulary.STREET_ADDRESS, address);
    }

    /** Writes a Chinese address as registers do, so that companies and parcels find their building. */
    private static String address(Entity element) {
        String street = tag(element, "addr:street");
        String number = tag(element, "addr:housenumber");
        if (street.isEmpty() || number.isEmpty()) {
            return "";
        }
        return street.matches(".*\\p{IsHan}") ? street + number.replaceFirst("\\d$", "$0号") : street + " " + number;
    }

    /** Returns metres or km/h; empty for free text such as {@code DE:urban}. */
    static Optional<Double> quantity(Entity element, String key) {
        return findTag(element, key)
                .map(QUANTITY::matcher)
                .filter(Matcher::matches)
                .map(match ->
                        Double.parseDouble(match.group(1)) * ("mph".equals(match.group(2)) ? KILOMETRES_PER_MILE : 1));
    }

    /** Returns the ids of a relation's ways, or a way's own id. */
    static Stream<Long> wayIds(Entity element) {
        return element instanceof Relation relation
                ? relation.getMembers().stream()
                        .filter(member -> member.getMemberType() == EntityType.Way)
                        .map(RelationMember::getMemberId)
                : Stream.of(element.getId());
    }

    /** Returns the ids of the nodes that mark a place inside a boundary. */
    static Stream<Long> centreIds(Entity element) {
        return element instanceof Relation relation
                ? relation.getMembers().stream()
                        .filter(member -> member.getMemberType() == EntityType.Node
                                && member.getMemberRole().matches("label|admin_centre"))
                        .map(RelationMember::getMemberId)
                : Stream.empty();
    }

    static List<Long> nodeIds(Way way) {
        return way.getWayNodes().stream().map(WayNode::getNodeId).toList();
    }

    /** Returns the element's path on openstreetmap.org, such as {@code way/12}. */
    static String label(Entity element) {
        return element.getType().name().toLowerCase(Locale.ROOT) + "/" + element.getId();
    }

    static RowSource source(Entity element) {
        return new RowSource(
                label(element), key(element), findTag(element, "name").orElse(address(element)));
    }

    static String key(Entity element) {
        return "osm-" + label(element).charAt(0) + element.getId();
    }

    static String tag(Entity element, String key) {
        return findTag(element, key).orElse("");
    }

    static Optional<String> findTag(Entity element, String key) {
        return element.getTags().stream()
                .filter(tag -> tag.getKey().equals(key))
                .map(Tag::getValue)
                .findFirst();
    }
}
