package org.chancery.features.city.twin.rdf;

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
import java.util.stream.Stream;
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
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.KnowledgeGraph;
import org.chancery.features.city.twin.SparqlService;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinJournal;
import org.chancery.features.city.twin.TwinReadModel;

/**
 * Combines the {@link ObservationGraph} with a store of entity descriptions, whose readers block neither each other nor
 * the writer. The store is updated in the background and before each query.
 */
public final class JenaKnowledgeGraph implements KnowledgeGraph, AutoCloseable {

    static {
        JenaSystem.init();
    }

    private static final Query AFFECTED_QUERY = SparqlQueryRequest.parseQuery(readResource("touched.rq"));
    private static final Shapes SHAPES = Shapes.parse(
            RDFParser.fromString(readResource("/shapes/city.ttl"), Lang.TURTLE).toGraph());

    private final DatasetGraph store = DatasetGraphFactory.createTxnMem();
    private final Set<String> stale = ConcurrentHashMap.newKeySet();
    private final Semaphore updateSignal = new Semaphore(1);
    private final TwinReadModel readModel;
    private final DefaultSparqlService endpoint = new DefaultSparqlService(this::read);
    private final AutoCloseable subscription;
    private final Thread updater;

    /** @param readModel a read model without the readings of personal devices */
    public JenaKnowledgeGraph(TwinJournal journal, TwinReadModel readModel) {
        this.readModel = readModel;
        subscription = journal.subscribe(this::markStale);
        readModel.now().entities().forEach(entity -> stale.add(entity.id()));
        updater = DaemonThreads.named("twin-graph").start(this::runUpdateLoop);
    }

    private void markStale(List<TwinEvent> events) {
        for (TwinEvent event : events) {
            if (event instanceof TwinEvent.EntityUpserted it) {
                stale.add(it.entity().id());
            } else if (event instanceof TwinEvent.EntityRemoved it) {
                stale.add(it.id());
            }
        }
        if (!stale.isEmpty()) {
            updateSignal.release();
        }
    }

    private void runUpdateLoop() {
        try {
            while (true) {
                updateSignal.acquire();
                updateSignal.drainPermits();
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
        store.executeWrite(() -> {
            var triples = store.getDefaultGraph();
            for (String id : List.copyOf(stale)) {
                stale.remove(id); // removed first, so that a concurrent change marks it again
                triples.remove(NodeFactory.createURI(id), Node.ANY, Node.ANY);
                triples.remove(EntityRdfMapper.geometryNode(id), Node.ANY, Node.ANY);
                readModel
                        .now()
                        .entity(id)
                        .map(entity -> EntityRdfMapper.toTriples(
                                entity, readModel.now().domains()))
                        .ifPresent(all -> all.forEach(triples::add));
            }
        });
    }

    private <T> T read(Function<DatasetGraph, T> reader) {
        catchUp();
        return store.calculateRead(() -> {
            ObservationGraph reported = new ObservationGraph(readModel.now());
            DatasetGraph all = new DatasetGraphMapLink(new DisjointUnion(store.getDefaultGraph(), reported));
            all.addGraph(RdfVocabulary.DESCRIBED, store.getDefaultGraph());
            all.addGraph(RdfVocabulary.REPORTED, reported);
            return reader.apply(all);
        });
    }

    public SparqlService sparql() {
        return endpoint;
    }

    @Override
    public SortedMap<String, List<String>> findAffected(String id) {
        catchUp();
        SortedMap<String, List<String>> affected = new TreeMap<>();
        store.executeRead(() -> {
            try (QueryExec execution = SandboxedQueryExecutor.builder(store, AFFECTED_QUERY)
                    .substitution("it", NodeFactory.createURI(id))
                    .build()) {
                execution
                        .select()
                        .forEachRemaining(row -> affected.computeIfAbsent(
                                        row.get("type").getURI().substring(CityVocabulary.NAMESPACE.length()),
                                        type -> new ArrayList<>())
                                .add(row.get("touched").getURI()));
            }
        });
        return affected;
    }

    @Override
    public List<String> validate(CityEntity entity) {
        if (!EntityRdfMapper.isSafeToMap(entity)) {
            return List.of("An id must not end in :geometry, and rdf:type cannot be an attribute.");
        }
        var entityGraph = GraphMemFactory.createDefaultGraph();
        CityDomains domains = readModel.now().domains();
        EntityRdfMapper.toTriples(entity, domains).forEach(entityGraph::add);
        Stream<String> violations = ShaclValidator.get().validate(SHAPES, entityGraph).getEntries().stream()
                .map(ReportEntry::message);
        return Stream.concat(violations, domains.findViolations(entity))
                .distinct()
                .sorted()
                .toList();
    }

    private static String readResource(String name) {
        try (InputStream in = JenaKnowledgeGraph.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws Exception {
        subscription.close();
        updater.interrupt();
    }
}
