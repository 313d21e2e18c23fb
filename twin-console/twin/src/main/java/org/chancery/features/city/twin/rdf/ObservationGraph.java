package org.chancery.features.city.twin.rdf;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.stream.Stream;
import org.apache.jena.atlas.iterator.Iter;
import org.apache.jena.datatypes.xsd.XSDDatatype;
import org.apache.jena.graph.Node;
import org.apache.jena.graph.NodeFactory;
import org.apache.jena.graph.Triple;
import org.apache.jena.graph.impl.GraphBase;
import org.apache.jena.util.iterator.ExtendedIterator;
import org.apache.jena.util.iterator.WrappedIterator;
import org.apache.jena.vocabulary.RDF;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;

/**
 * A virtual graph of the newest readings, computed from the in-memory state on each query. It is never stale and has no
 * write cost, whereas ten thousand readings a second would cost a triple store a full core. Each reading is a
 * {@code sosa:Observation}. A trusted one is also a direct property of its device, as in {@code city:occupancy 12.5}.
 */
final class ObservationGraph extends GraphBase {

    private static final String PREFIX = "urn:chancery:observation:";

    private static final Node OBSERVATION = RdfVocabulary.sosa("Observation");
    private static final Node MADE_BY = RdfVocabulary.sosa("madeBySensor");

    private final CityState city;

    /** @param city the state without the readings of personal devices */
    ObservationGraph(CityState city) {
        this.city = city;
    }

    @Override
    protected ExtendedIterator<Triple> graphBaseFind(Triple pattern) {
        Iterator<Triple> all = Iter.flatMap(
                candidateDevices(pattern).iterator(),
                id -> city.reported(id).values().stream()
                        .flatMap(this::toTriples)
                        .iterator());
        return WrappedIterator.create(all).filterKeep(triple -> matches(pattern, triple));
    }

    private static boolean matches(Triple pattern, Triple found) {
        return matches(pattern.getSubject(), found.getSubject())
                && matches(pattern.getPredicate(), found.getPredicate())
                && matches(pattern.getObject(), found.getObject());
    }

    private static boolean matches(Node pattern, Node found) {
        return !pattern.isConcrete() || pattern.equals(found);
    }

    /** Returns the devices whose readings could match. Joins call this once per row, so full scans must be rare. */
    private Stream<String> candidateDevices(Triple pattern) {
        Node subject = pattern.getSubject();
        Node predicate = pattern.getPredicate();
        Node object = pattern.getObject();
        if (subject.isConcrete()) {
            return subject.isURI() ? Stream.of(deviceId(subject.getURI())) : Stream.empty();
        }
        if (!object.isURI()) {
            return allIds();
        }
        if (predicate.equals(MADE_BY)) {
            return Stream.of(object.getURI());
        }
        boolean aboutObservation = !predicate.isConcrete()
                || predicate.equals(RDF.Nodes.type) && object.equals(OBSERVATION)
                || predicate.getURI().startsWith(RdfVocabulary.SOSA);
        return aboutObservation ? allIds() : Stream.empty();
    }

    private Stream<String> allIds() {
        return city.entities().stream().map(CityEntity::id);
    }

    private static String deviceId(String subject) {
        return subject.startsWith(PREFIX) ? subject.substring(subject.indexOf(':', PREFIX.length()) + 1) : subject;
    }

    private Stream<Triple> toTriples(SensorReading reading) {
        Node device = NodeFactory.createURI(reading.device());
        Node observation = NodeFactory.createURI(
                PREFIX + URLEncoder.encode(reading.attribute(), StandardCharsets.UTF_8) + ":" + reading.device());
        Node property = RdfVocabulary.term(reading.attribute());
        Node value = EntityRdfMapper.toLiteral(reading.value());
        Stream.Builder<Triple> triples = Stream.<Triple>builder()
                .add(Triple.create(observation, RDF.Nodes.type, OBSERVATION))
                .add(Triple.create(observation, MADE_BY, device))
                .add(Triple.create(observation, RdfVocabulary.sosa("observedProperty"), property))
                .add(Triple.create(observation, RdfVocabulary.sosa("hasSimpleResult"), value))
                .add(Triple.create(
                        observation,
                        RdfVocabulary.sosa("resultTime"),
                        NodeFactory.createLiteralDT(reading.at().toString(), XSDDatatype.XSDdateTime)))
                .add(Triple.create(
                        observation,
                        RdfVocabulary.term("quality"),
                        EntityRdfMapper.toLiteral(reading.quality().name())));
        city.entity(reading.device()).stream()
                .flatMap(entity -> entity.links(CityVocabulary.OBSERVES).stream())
                .forEach(id -> triples.add(Triple.create(
                        observation, RdfVocabulary.sosa("hasFeatureOfInterest"), NodeFactory.createURI(id))));
        if (reading.quality() == ReadingQuality.TRUSTED) {
            triples.add(Triple.create(device, property, value));
        }
        return triples.build();
    }
}
