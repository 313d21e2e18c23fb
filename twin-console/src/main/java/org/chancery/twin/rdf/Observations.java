package org.chancery.twin.rdf;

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
import org.chancery.twin.Entity;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.State;
import org.chancery.twin.Terms;

/**
 * A virtual graph of the newest readings, computed from the in-memory state on each query. It is never stale and has no
 * write cost, whereas ten thousand readings a second would cost a triple store a full core. Each reading is a
 * {@code sosa:Observation}. A trusted one is also a direct property of its device, as in {@code city:occupancy 12.5}.
 */
final class Observations extends GraphBase {

    private static final String PREFIX = "urn:chancery:observation:";

    private static final Node OBSERVATION = Vocabulary.sosa("Observation");
    private static final Node MADE_BY = Vocabulary.sosa("madeBySensor");

    private final State city;

    /** @param city the state without the readings of personal devices */
    Observations(State city) {
        this.city = city;
    }

    @Override
    protected ExtendedIterator<Triple> graphBaseFind(Triple wanted) {
        Iterator<Triple> all = Iter.flatMap(
                devices(wanted).iterator(),
                id -> city.reported(id).values().stream().flatMap(this::triples).iterator());
        return WrappedIterator.create(all).filterKeep(triple -> fits(wanted, triple));
    }

    private static boolean fits(Triple wanted, Triple found) {
        return fits(wanted.getSubject(), found.getSubject())
                && fits(wanted.getPredicate(), found.getPredicate())
                && fits(wanted.getObject(), found.getObject());
    }

    private static boolean fits(Node wanted, Node found) {
        return !wanted.isConcrete() || wanted.equals(found);
    }

    /** Returns the devices whose readings could match. Joins call this once per row, so full scans must be rare. */
    private Stream<String> devices(Triple wanted) {
        Node subject = wanted.getSubject();
        Node predicate = wanted.getPredicate();
        Node object = wanted.getObject();
        if (subject.isConcrete()) {
            return subject.isURI() ? Stream.of(device(subject.getURI())) : Stream.empty();
        }
        if (!object.isURI()) {
            return all();
        }
        if (predicate.equals(MADE_BY)) {
            return Stream.of(object.getURI());
        }
        boolean ofObservation = !predicate.isConcrete()
                || predicate.equals(RDF.Nodes.type) && object.equals(OBSERVATION)
                || predicate.getURI().startsWith(Vocabulary.SOSA);
        return ofObservation ? all() : Stream.empty();
    }

    private Stream<String> all() {
        return city.entities().stream().map(Entity::id);
    }

    private static String device(String subject) {
        return subject.startsWith(PREFIX) ? subject.substring(subject.indexOf(':', PREFIX.length()) + 1) : subject;
    }

    private Stream<Triple> triples(Reading reading) {
        Node device = NodeFactory.createURI(reading.device());
        Node self = NodeFactory.createURI(
                PREFIX + URLEncoder.encode(reading.attribute(), StandardCharsets.UTF_8) + ":" + reading.device());
        Node property = Vocabulary.term(reading.attribute());
        Node value = Description.literal(reading.value());
        Stream.Builder<Triple> triples = Stream.<Triple>builder()
                .add(Triple.create(self, RDF.Nodes.type, OBSERVATION))
                .add(Triple.create(self, MADE_BY, device))
                .add(Triple.create(self, Vocabulary.sosa("observedProperty"), property))
                .add(Triple.create(self, Vocabulary.sosa("hasSimpleResult"), value))
                .add(Triple.create(
                        self,
                        Vocabulary.sosa("resultTime"),
                        NodeFactory.createLiteralDT(reading.at().toString(), XSDDatatype.XSDdateTime)))
                .add(Triple.create(
                        self,
                        Vocabulary.term("quality"),
                        Description.literal(reading.quality().name())));
        city.entity(reading.device()).stream()
                .flatMap(entity -> entity.links(Terms.OBSERVES).stream())
                .forEach(id -> triples.add(
                        Triple.create(self, Vocabulary.sosa("hasFeatureOfInterest"), NodeFactory.createURI(id))));
        if (reading.quality() == Quality.TRUSTED) {
            triples.add(Triple.create(device, property, value));
        }
        return triples.build();
    }
}
