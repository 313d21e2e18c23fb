package org.chancery.twin.rdf;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.apache.jena.graph.GraphMemFactory;
import org.apache.jena.graph.Node;
import org.apache.jena.graph.NodeFactory;
import org.apache.jena.graph.compose.DisjointUnion;
import org.apache.jena.query.Query;
import org.apache.jena.riot.Lang;
import org.apache.jena.riot.RDFParser;
import org.apache.jena.shacl.ShaclValidator;
import org.apache.jena.shacl.Shapes;
import org.apache.jena.shacl.validation.ReportEntry;
import org.apache.jena.sparql.core.DatasetGraph;
import org.apache.jena.sparql.core.DatasetGraphFactory;
import org.apache.jena.sparql.core.DatasetGraphMapLink;
import org.apache.jena.sparql.exec.QueryExec;
import org.apache.jena.sys.JenaSystem;
import org.chancery.twin.Entity;
import org.chancery.twin.Event;
import org.chancery.twin.Graph;
import org.chancery.twin.Journal;
import org.chancery.twin.Mirror;
import org.chancery.twin.Sparql;
import org.chancery.twin.Terms;

/**
 * Combines the {@link Observations} with a store of entity descriptions, whose readers block neither each other nor the
 * writer. The store is updated in the background and before each query.
 */
public final class CityGraph implements Graph, AutoCloseable {

    static {
        JenaSystem.init();
    }

    private static final Query TOUCHED = Asked.parsed(resource("touched.rq"));
    private static final Shapes SHAPES = Shapes.parse(
            RDFParser.fromString(resource("/shapes/city.ttl"), Lang.TURTLE).toGraph());

    private final DatasetGraph described = DatasetGraphFactory.createTxnMem();
    private final Set<String> stale = ConcurrentHashMap.newKeySet();
    private final Semaphore news = new Semaphore(1);
    private final Mirror mirror;
    private final Endpoint endpoint = new Endpoint(this::read);
    private final AutoCloseable following;
    private final Thread keeper;

    /** @param mirror a read model without the readings of personal devices */
    public CityGraph(Journal journal, Mirror mirror) {
        this.mirror = mirror;
        following = journal.follow(this::note);
        mirror.now().entities().forEach(entity -> stale.add(entity.id()));
        keeper = Thread.ofPlatform().name("twin-graph").daemon().start(this::keepUp);
    }

    private void note(List<Event> events) {
        for (Event event : events) {
            if (event instanceof Event.Described it) {
                stale.add(it.entity().id());
            } else if (event instanceof Event.Removed it) {
                stale.add(it.id());
            }
        }
        if (!stale.isEmpty()) {
            news.release();
        }
    }

    private void keepUp() {
        try {
            while (true) {
                news.acquire();
                news.drainPermits();
                catchUp();
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void catchUp() {
        if (stale.isEmpty()) {
            return;
        }
        described.executeWrite(() -> {
            var triples = described.getDefaultGraph();
            for (String id : List.copyOf(stale)) {
                stale.remove(id); // removed first, so that a concurrent change marks it again
                triples.remove(NodeFactory.createURI(id), Node.ANY, Node.ANY);
                triples.remove(Description.geometry(id), Node.ANY, Node.ANY);
                mirror.now().entity(id).map(Description::of).ifPresent(all -> all.forEach(triples::add));
            }
        });
    }

    private <T> T read(Function<DatasetGraph, T> reader) {
        catchUp();
        return described.calculateRead(() -> {
            Observations reported = new Observations(mirror.now());
            DatasetGraph all = new DatasetGraphMapLink(new DisjointUnion(described.getDefaultGraph(), reported));
            all.addGraph(Vocabulary.DESCRIBED, described.getDefaultGraph());
            all.addGraph(Vocabulary.REPORTED, reported);
            return reader.apply(all);
        });
    }

    public Sparql sparql() {
        return endpoint;
    }

    @Override
    public SortedMap<String, List<String>> touched(String id) {
        catchUp();
        SortedMap<String, List<String>> touched = new TreeMap<>();
        described.executeRead(() -> {
            try (QueryExec running = Confined.on(described, TOUCHED)
                    .substitution("it", NodeFactory.createURI(id))
                    .build()) {
                running.select()
                        .forEachRemaining(row -> touched.computeIfAbsent(
                                        row.get("type").getURI().substring(Terms.NAMESPACE.length()),
                                        type -> new ArrayList<>())
                                .add(row.get("touched").getURI()));
            }
        });
        return touched;
    }

    @Override
    public List<String> violations(Entity entity) {
        if (!Description.keepsToItself(entity)) {
            return List.of("An id must not end in :geometry, and rdf:type cannot be an attribute.");
        }
        var alone = GraphMemFactory.createDefaultGraph();
        Description.of(entity).forEach(alone::add);
        return ShaclValidator.get().validate(SHAPES, alone).getEntries().stream()
                .map(ReportEntry::message)
                .distinct()
                .sorted()
                .toList();
    }

    private static String resource(String name) {
        try (InputStream in = CityGraph.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws Exception {
        following.close();
        keeper.interrupt();
    }
}
