package org.chancery.features.city.twin.rdf;

import java.util.Map;
import java.util.function.BiPredicate;
import org.apache.jena.sparql.expr.ExprEvalException;
import org.apache.jena.sparql.expr.NodeValue;
import org.apache.jena.sparql.function.FunctionBase2;
import org.apache.jena.sparql.function.FunctionBase3;
import org.apache.jena.sparql.function.FunctionFactory;
import org.apache.jena.sparql.function.FunctionRegistry;
import org.apache.jena.vocabulary.XSD;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.TopologyException;
import org.locationtech.jts.geom.util.AffineTransformation;
import org.locationtech.jts.io.ParseException;
import org.locationtech.jts.io.WKTReader;

/**
 * The allowlist of functions that a query may call by IRI: casts, the GeoSPARQL simple features relations, and
 * {@code geof:distance} in metres. Jena's default registry would also let a query load any class, sleep, print, and
 * compute arbitrary powers with XPath functions.
 */
final class SparqlFunctionRegistry extends FunctionRegistry {

    private static final double METRES_PER_DEGREE = 111_195;

    /** Limited because the number of line intersections grows quadratically. */
    private static final int MAX_POSITIONS = 1000;

    private static final Map<String, BiPredicate<Geometry, Geometry>> RELATIONS = Map.of(
            "sfEquals", Geometry::equalsTopo,
            "sfDisjoint", Geometry::disjoint,
            "sfIntersects", Geometry::intersects,
            "sfTouches", Geometry::touches,
            "sfCrosses", Geometry::crosses,
            "sfWithin", Geometry::within,
            "sfContains", Geometry::contains,
            "sfOverlaps", Geometry::overlaps);

    SparqlFunctionRegistry() {
        FunctionRegistry defaults = FunctionRegistry.get();
        defaults.keys().forEachRemaining(iri -> {
            if (iri.startsWith(XSD.NS)) {
                put(iri, defaults.get(iri));
            }
        });
        RELATIONS.forEach((name, relation) -> put(RdfVocabulary.GEOF + name, iri -> new FunctionBase2() {
            @Override
            public NodeValue exec(NodeValue one, NodeValue other) {
                try {
                    return NodeValue.booleanReturn(relation.test(parseGeometry(one), parseGeometry(other)));
                } catch (IllegalArgumentException | TopologyException e) {
                    throw new ExprEvalException("geometry collections and invalid geometries are not supported");
                }
            }
        }));
        put(RdfVocabulary.GEOF + "distance", iri -> new FunctionBase3() {
            @Override
            public NodeValue exec(NodeValue one, NodeValue other, NodeValue unit) {
                if (!unit.asNode().hasURI(RdfVocabulary.UOM + "metre")) {
                    throw new ExprEvalException("the unit must be uom:metre");
                }
                return NodeValue.makeDouble(distanceMetres(parseGeometry(one), parseGeometry(other)));
            }
        });
    }

    @Override
    public FunctionFactory get(String iri) {
        return isRegistered(iri) ? super.get(iri) : null;
    }

    /** Measures on a local tangent plane. Within a city, the error is below 0.1 %. */
    private static double distanceMetres(Geometry one, Geometry other) {
        double longitudeScale = Math.cos(Math.toRadians(one.getCoordinate().y));
        AffineTransformation projection =
                AffineTransformation.scaleInstance(longitudeScale * METRES_PER_DEGREE, METRES_PER_DEGREE);
        return projection.transform(one).distance(projection.transform(other));
    }

    private static Geometry parseGeometry(NodeValue wkt) {
        try {
            Geometry geometry = new WKTReader().read(wkt.asString().replaceFirst("^<[^>]*/CRS84>", ""));
            if (geometry.isEmpty()) {
                throw new ExprEvalException("the geometry is empty");
            }
            if (geometry.getNumPoints() > MAX_POSITIONS) {
                throw new SparqlQueryBudget.ExceededException(
                        "A geometry has at most " + MAX_POSITIONS + " positions.");
            }
            return geometry;
        } catch (ParseException | IllegalArgumentException e) {
            throw new ExprEvalException("not a CRS84 geometry");
        }
    }
}
