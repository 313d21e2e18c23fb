package org.chancery.features.city.twin.ngsi;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.EntityAttribute;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.util.AffineTransformation;
import org.locationtech.jts.operation.distance.DistanceOp;

/** The geoquery language (4.10). */
record GeoQuery(String property, Predicate<Geometry> relation) {

    static final String PARAMETERS = "georel geometry coordinates geoproperty";

    private static final Pattern NEAR = Pattern.compile("near;(max|min)Distance==(\\d{1,9}(?:\\.\\d{1,9})?)");
    private static final double EARTH_RADIUS_METRES = 6_371_008.8;

    /** @param json of the data type GeoQuery (5.2.13) */
    static GeoQuery parse(Object json, JsonLdContext context) {
        Map<String, Object> members = NgsiJson.asObject(json, "geoQ", Set.of(PARAMETERS.split(" ")));
        Object coordinates = members.get("coordinates") instanceof String text
                ? NgsiJson.parse(text.getBytes(StandardCharsets.UTF_8), NgsiException.Kind.BAD_DATA)
                : members.get("coordinates");
        Geometry reference =
                GeoJsonCodec.parse(NgsiJson.of("type", members.get("geometry"), "coordinates", coordinates));
        return new GeoQuery(
                context.toStoredName(
                        NgsiJson.asString(members.getOrDefault("geoproperty", CityVocabulary.LOCATION), "geoproperty")),
                parseRelation(NgsiJson.asString(members.get("georel"), "georel"), reference));
    }

    private static Predicate<Geometry> parseRelation(String georel, Geometry reference) {
        Matcher near = NEAR.matcher(georel);
        if (near.matches()) {
            double limit = Double.parseDouble(near.group(2));
            boolean within = near.group(1).equals("max");
            return target -> distanceMetres(target, reference) <= limit == within;
        }
        return switch (georel) {
            case "within" -> target -> target.within(reference);
            case "contains" -> target -> target.contains(reference);
            case "intersects" -> target -> target.intersects(reference);
            case "equals" -> target -> target.equalsTopo(reference);
            case "disjoint" -> target -> target.disjoint(reference);
            case "overlaps" -> target -> target.overlaps(reference);
            default ->
                throw NgsiException.badData(
                        "georel must be near;maxDistance==METRES, near;minDistance==METRES, within, contains,"
                                + " intersects, equals, disjoint or overlaps.");
        };
    }

    /** Finds the nearest points in a planar projection centred on the reference, then measures them on the sphere. */
    private static double distanceMetres(Geometry target, Geometry reference) {
        double longitudeScale =
                Math.cos(Math.toRadians(reference.getEnvelopeInternal().centre().y));
        AffineTransformation projection = AffineTransformation.scaleInstance(longitudeScale, 1);
        Coordinate[] ends = DistanceOp.nearestPoints(projection.transform(target), projection.transform(reference));
        double from = Math.toRadians(ends[0].y);
        double to = Math.toRadians(ends[1].y);
        double deltaLongitude = Math.toRadians((ends[1].x - ends[0].x) / longitudeScale);
        double haversine = Math.pow(Math.sin((to - from) / 2), 2)
                + Math.cos(from) * Math.cos(to) * Math.pow(Math.sin(deltaLongitude / 2), 2);
        return 2 * EARTH_RADIUS_METRES * Math.asin(Math.min(1, Math.sqrt(haversine)));
    }

    /** @param instances as for {@link NgsiQueryCondition#matches} */
    boolean matches(Function<String, List<EntityAttribute>> instances) {
        return instances.apply(property).stream()
                .anyMatch(it -> it instanceof EntityAttribute.GeoProperty geo && relation.test(geo.geometry()));
    }
}
