package org.chancery.features.city.twin.rdf;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.jena.atlas.web.AcceptList;
import org.apache.jena.atlas.web.MediaType;
import org.apache.jena.graph.Graph;
import org.apache.jena.graph.GraphMemFactory;
import org.apache.jena.query.QueryCancelledException;
import org.apache.jena.riot.Lang;
import org.apache.jena.riot.RDFDataMgr;
import org.apache.jena.riot.resultset.ResultSetLang;
import org.apache.jena.shared.JenaException;
import org.apache.jena.sparql.core.DatasetGraph;
import org.apache.jena.sparql.core.DynamicDatasets;
import org.apache.jena.sparql.exec.QueryExec;
import org.apache.jena.sparql.resultset.ResultsWriter;
import org.chancery.features.city.twin.SparqlService;

/** Runs queries on a dataset. A result is either complete or rejected, never truncated. */
final class DefaultSparqlService implements SparqlService {

    private static final int MAX_RESPONSE_BYTES = 32 << 20;
    private static final int MAX_TRIPLES = 200_000;
    private static final int MAX_CONCURRENT_QUERIES = 2;

    private static final List<Lang> RESULT_SET_FORMATS =
            List.of(ResultSetLang.RS_JSON, ResultSetLang.RS_XML, ResultSetLang.RS_CSV, ResultSetLang.RS_TSV);
    private static final List<Lang> GRAPH_FORMATS = List.of(Lang.TURTLE, Lang.NTRIPLES, Lang.RDFXML, Lang.JSONLD);

    /** Provides a dataset within a read transaction. */
    interface DatasetSource {
        <T> T read(Function<DatasetGraph, T> reader);
    }

    private final Semaphore permits = new Semaphore(MAX_CONCURRENT_QUERIES, true);
    private final DatasetSource source;

    DefaultSparqlService(DatasetSource source) {
        this.source = source;
    }

    @Override
    public Response handle(Request request) {
        try {
            SparqlQueryRequest parsed = SparqlQueryRequest.from(request);
            boolean rows = parsed.query().isSelectType() || parsed.query().isAskType();
            return executeWithPermit(
                    parsed, negotiateFormat(request.accept(), rows ? RESULT_SET_FORMATS : GRAPH_FORMATS));
        } catch (SparqlRequestException refusal) {
            return refusal.toResponse();
        } catch (SparqlQueryBudget.ExceededException e) {
            return new SparqlRequestException(400, e.getMessage()).toResponse();
        } catch (QueryCancelledException e) {
            return new SparqlRequestException(
                            503, "The query took more than " + SparqlQueryBudget.TIMEOUT.toSeconds() + " s. Narrow it.")
                    .toResponse();
        } catch (JenaException | StackOverflowError e) {
            return new SparqlRequestException(400, Objects.toString(e.getMessage(), "The query is nested too deeply."))
                    .toResponse();
        }
    }

    private Response executeWithPermit(SparqlQueryRequest parsed, Lang format) {
        try {
            if (!permits.tryAcquire(SparqlQueryBudget.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new SparqlRequestException(503, "Too many queries are running. Try again shortly.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SparqlRequestException(503, "This node is stopping. Try another node.");
        }
        try {
            return new Response(
                    200,
                    format.getHeaderString() + "; charset=utf-8",
                    source.read(dataset -> execute(parsed, dataset, format)));
        } finally {
            permits.release();
        }
    }

    /** Runs the query. A named graph is either local or empty; nothing is fetched. */
    private static byte[] execute(SparqlQueryRequest parsed, DatasetGraph dataset, Lang format) {
        DatasetGraph chosen = parsed.dataset()
                .map(named -> DynamicDatasets.dynamicDataset(named, dataset, false))
                .orElse(dataset);
        ByteArrayOutputStream out = new BoundedOutputStream();
        try (QueryExec execution =
                SandboxedQueryExecutor.builder(chosen, parsed.query()).build()) {
            switch (parsed.query().queryType()) {
                case SELECT -> ResultsWriter.create().lang(format).write(out, execution.select());
                case ASK -> ResultsWriter.create().lang(format).build().write(out, execution.ask());
                case DESCRIBE -> RDFDataMgr.write(out, execution.describe(), format);
                default -> RDFDataMgr.write(out, construct(execution), format);
            }
        }
        return out.toByteArray();
    }

    /** Builds a CONSTRUCT result with a size limit, since a long template yields thousands of triples per row. */
    private static Graph construct(QueryExec execution) {
        Graph graph = GraphMemFactory.createDefaultGraph();
        graph.getPrefixMapping().setNsPrefixes(execution.getQuery().getPrefixMapping());
        execution.constructTriples().forEachRemaining(triple -> {
            graph.add(triple);
            if (graph.size() > MAX_TRIPLES) {
                throw new SparqlRequestException(
                        400, "The result has more than " + MAX_TRIPLES + " triples. Request it in parts.");
            }
        });
        return graph;
    }

    private static Lang negotiateFormat(String accept, List<Lang> supported) {
        if (accept.isBlank()) {
            return supported.getFirst();
        }
        String[] types = supported.stream().map(Lang::getHeaderString).toArray(String[]::new);
        MediaType best = AcceptList.match(new AcceptList(accept), AcceptList.create(types));
        return supported.stream()
                .filter(lang -> best != null && lang.getHeaderString().equals(best.getContentTypeStr()))
                .findFirst()
                .orElseThrow(() -> new SparqlRequestException(
                        406, "This result is available as " + String.join(", ", types) + "."));
    }

    private static final class BoundedOutputStream extends ByteArrayOutputStream {
        @Override
        public void write(byte[] bytes, int from, int length) {
            if (count + length > MAX_RESPONSE_BYTES) {
                throw new SparqlRequestException(
                        400, "The result is larger than 32 MiB. Request it in parts, with LIMIT and OFFSET.");
            }
            super.write(bytes, from, length);
        }
    }
}
