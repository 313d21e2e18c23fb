package org.chancery.features.city.twin.rdf;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.jena.datatypes.RDFDatatype;
import org.apache.jena.datatypes.TypeMapper;
import org.apache.jena.graph.Node;
import org.apache.jena.graph.NodeFactory;
import org.apache.jena.graph.Triple;
import org.apache.jena.langtag.LangTags;
import org.apache.jena.sparql.expr.NodeValue;
import org.apache.jena.vocabulary.RDF;
import org.chancery.features.city.twin.CityDomain;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.EntityAttribute;
import tools.jackson.databind.json.JsonMapper;

/** Converts an entity to triples, whose only subjects are the entity and its {@link #geometryNode}. */
final class EntityRdfMapper {

    private static final RDFDatatype WKT = TypeMapper.getInstance().getSafeTypeByName(RdfVocabulary.GEO + "wktLiteral");
    private static final String GEOMETRY_SUFFIX = ":geometry";
    private static final JsonMapper JSON = JsonMapper.shared();

    private final List<Triple> triples = new ArrayList<>();
    private final Node subject;

    private EntityRdfMapper(CityEntity entity, CityDomains domains) {
        subject = NodeFactory.createURI(entity.id());
        add(RDF.Nodes.type, RdfVocabulary.term(entity.type()));
        Optional<CityDomain.Type> device =
                domains.type(entity.type()).filter(type -> type.isFrom(CityDomain.Source.DEVICE));
        if (device.stream()
                .flatMap(type -> type.attributes().values().stream())
                .anyMatch(reading -> reading.setBy().isEmpty())) {
            add(RDF.Nodes.type, RdfVocabulary.sosa("Sensor"));
        }
        if (device.filter(CityDomain.Type::acceptsCommands).isPresent()) {
            add(RDF.Nodes.type, RdfVocabulary.sosa("Actuator"));
        }
        entity.attributes().forEach(this::addAttribute);
    }

    static List<Triple> toTriples(CityEntity entity, CityDomains domains) {
        return new EntityRdfMapper(entity, domains).triples;
    }

    static Node geometryNode(String id) {
        return NodeFactory.createURI(id + GEOMETRY_SUFFIX);
    }

    /** Returns whether the entity can neither collide with another's geometry node nor claim a false type. */
    static boolean isSafeToMap(CityEntity entity) {
        return !entity.id().endsWith(GEOMETRY_SUFFIX) && !entity.attributes().containsKey(RDF.type.getURI());
    }

    private void addAttribute(String name, EntityAttribute attribute) {
        Node predicate = RdfVocabulary.term(name);
        switch (attribute) {
            case EntityAttribute.Property(List<?> values, var metadata) ->
                values.forEach(one -> add(predicate, toLiteral(one)));
            case EntityAttribute.Property property -> add(predicate, toLiteral(property.value()));
            case EntityAttribute.LanguageProperty localized ->
                localized
                        .texts()
                        .forEach((language, text) -> add(
                                predicate,
                                LangTags.check(language)
                                        ? NodeFactory.createLiteralLang(text, language)
                                        : toLiteral(text)));
            case EntityAttribute.Relationship link ->
                link.objects().forEach(id -> add(predicate, NodeFactory.createURI(id)));
            case EntityAttribute.GeoProperty geo ->
                addGeometry(name, NodeFactory.createLiteralDT(geo.geometry().toText(), WKT));
        }
    }

    /** Adds a geometry (GeoSPARQL 1.1, 6.4 and 10.8.1). CRS84 is the default and is omitted. */
    private void addGeometry(String name, Node wkt) {
        if (name.equals(CityVocabulary.LOCATION)) {
            Node geometry = geometryNode(subject.getURI());
            add(RDF.Nodes.type, RdfVocabulary.geo("Feature"));
            add(RdfVocabulary.geo("hasGeometry"), geometry);
            triples.add(Triple.create(geometry, RdfVocabulary.geo("asWKT"), wkt));
        } else {
            add(RdfVocabulary.term(name), wkt);
        }
    }

    static Node toLiteral(Object value) {
        return switch (value) {
            case String text -> NodeFactory.createLiteralString(text);
            case Boolean bool -> NodeValue.booleanReturn(bool).asNode();
            case Integer number -> NodeValue.makeInteger(number).asNode();
            case Long number -> NodeValue.makeInteger(number).asNode();
            case Number number -> NodeValue.makeDouble(number.doubleValue()).asNode();
            case null, default -> NodeFactory.createLiteralDT(JSON.writeValueAsString(value), RDF.dtRDFJSON);
        };
    }

    private void add(Node predicate, Node object) {
        triples.add(Triple.create(subject, predicate, object));
    }
}
