package org.chancery.twin.rdf;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.jena.datatypes.RDFDatatype;
import org.apache.jena.datatypes.TypeMapper;
import org.apache.jena.graph.Node;
import org.apache.jena.graph.NodeFactory;
import org.apache.jena.graph.Triple;
import org.apache.jena.langtag.LangTags;
import org.apache.jena.sparql.expr.NodeValue;
import org.apache.jena.vocabulary.RDF;
import org.chancery.twin.Attribute;
import org.chancery.twin.Entity;
import org.chancery.twin.Terms;
import tools.jackson.databind.json.JsonMapper;

/** Converts an entity to triples, whose only subjects are the entity and its {@link #geometry}. */
final class Description {

    private static final RDFDatatype WKT = TypeMapper.getInstance().getSafeTypeByName(Vocabulary.GEO + "wktLiteral");
    private static final String GEOMETRY = ":geometry";
    private static final JsonMapper JSON = new JsonMapper();

    private static final Set<String> SENSORS =
            Set.of(Terms.DETECTOR, Terms.AIR_STATION, Terms.METER, Terms.BUS, Terms.LAMP);
    private static final Set<String> ACTUATORS =
            Set.of(Terms.SIGNAL, Terms.SIGN, Terms.BUS_LINE, Terms.LAMP, Terms.POST);

    private final List<Triple> triples = new ArrayList<>();
    private final Node self;

    private Description(Entity entity) {
        self = NodeFactory.createURI(entity.id());
        say(RDF.Nodes.type, Vocabulary.term(entity.type()));
        if (SENSORS.contains(entity.type())) {
            say(RDF.Nodes.type, Vocabulary.sosa("Sensor"));
        }
        if (ACTUATORS.contains(entity.type())) {
            say(RDF.Nodes.type, Vocabulary.sosa("Actuator"));
        }
        entity.attributes().forEach(this::attribute);
    }

    static List<Triple> of(Entity entity) {
        return new Description(entity).triples;
    }

    static Node geometry(String id) {
        return NodeFactory.createURI(id + GEOMETRY);
    }

    /** Returns whether the entity can neither collide with another's geometry node nor claim a false type. */
    static boolean keepsToItself(Entity entity) {
        return !entity.id().endsWith(GEOMETRY) && !entity.attributes().containsKey(RDF.type.getURI());
    }

    private void attribute(String name, Attribute attribute) {
        Node predicate = Vocabulary.term(name);
        switch (attribute) {
            case Attribute.Property(List<?> values, var more) -> values.forEach(one -> say(predicate, literal(one)));
            case Attribute.Property property -> say(predicate, literal(property.value()));
            case Attribute.LanguageProperty words ->
                words.texts()
                        .forEach((language, text) -> say(
                                predicate,
                                LangTags.check(language)
                                        ? NodeFactory.createLiteralLang(text, language)
                                        : literal(text)));
            case Attribute.Relationship link -> link.objects().forEach(id -> say(predicate, NodeFactory.createURI(id)));
            case Attribute.GeoProperty place ->
                place(name, NodeFactory.createLiteralDT(place.geometry().toText(), WKT));
        }
    }

    /** Adds a geometry (GeoSPARQL 1.1, 6.4 and 10.8.1). CRS84 is the default and is omitted. */
    private void place(String name, Node wkt) {
        if (name.equals(Terms.LOCATION)) {
            Node geometry = geometry(self.getURI());
            say(RDF.Nodes.type, Vocabulary.geo("Feature"));
            say(Vocabulary.geo("hasGeometry"), geometry);
            triples.add(Triple.create(geometry, Vocabulary.geo("asWKT"), wkt));
        } else {
            say(Vocabulary.term(name), wkt);
        }
    }

    static Node literal(Object value) {
        return switch (value) {
            case String text -> NodeFactory.createLiteralString(text);
            case Boolean truth -> NodeValue.booleanReturn(truth).asNode();
            case Integer number -> NodeValue.makeInteger(number).asNode();
            case Long number -> NodeValue.makeInteger(number).asNode();
            case Number number -> NodeValue.makeDouble(number.doubleValue()).asNode();
            case null, default -> NodeFactory.createLiteralDT(JSON.writeValueAsString(value), RDF.dtRDFJSON);
        };
    }

    private void say(Node predicate, Node object) {
        triples.add(Triple.create(self, predicate, object));
    }
}
