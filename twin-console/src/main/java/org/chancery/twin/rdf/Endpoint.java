package org.chancery.twin.rdf;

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
import org.chancery.twin.Sparql;

/** Runs queries on a dataset. A result is either complete or rejected, never truncated. */
final class Endpoint implements Sparql {

    private static final int LARGEST_ANSWER = 32 << 20;
    private static final int MOST_TRIPLES = 200_000;
    private static final int AT_ONCE = 2;

    private static final List<Lang> OF_ROWS =
            List.of(ResultSetLang.RS_JSON, ResultSetLang.RS_XML, ResultSetLang.RS_CSV, ResultSetLang.RS_TSV);
    private static final List<Lang> OF_GRAPHS = List.of(Lang.TURTLE, Lang.NTRIPLES, Lang.RDFXML, Lang.JSONLD);

    /** Provides a dataset within a read transaction. */
    interface Data {
        <T> T read(Function<DatasetGraph, T> reader);
    }

    private final Semaphore turns = new Semaphore(AT_ONCE, true);
    private final Data data;

    Endpoint(Data data) {
        this.data = data;
    }

    @Override
    public Answer answer(Request request) {
        try {
            Asked asked = Asked.by(request);
            boolean rows = asked.query().isSelectType() || asked.query().isAskType();
            return inTurn(asked, format(request.accept(), rows ? OF_ROWS : OF_GRAPHS));
        } catch (Refusal refusal) {
            return refusal.answer();
        } catch (Budget.Exceeded e) {
            return new Refusal(400, e.getMessage()).answer();
        } catch (QueryCancelledException e) {
            return new Refusal(503, "The query took more than " + Budget.LONGEST_RUN.toSeconds() + " s. Narrow it.")
                    .answer();
        } catch (JenaException | StackOverflowError e) {
            return new Refusal(400, Objects.toString(e.getMessage(), "The query is nested too deeply.")).answer();
        }
    }

    private Answer inTurn(Asked asked, Lang format) {
        try {
            if (!turns.tryAcquire(Budget.LONGEST_RUN.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new Refusal(503, "Too many queries are running. Try again shortly.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Refusal(503, "This node is stopping. Try another node.");
        }
        try {
            return new Answer(
                    200, format.getHeaderString() + "; charset=utf-8", data.read(all -> run(asked, all, format)));
        } finally {
            turns.release();
        }
    }

    /** Runs the query. A named graph is either local or empty; nothing is fetched. */
    private static byte[] run(Asked asked, DatasetGraph all, Lang format) {
        DatasetGraph chosen = asked.dataset()
                .map(named -> DynamicDatasets.dynamicDataset(named, all, false))
                .orElse(all);
        ByteArrayOutputStream out = new Bounded();
        try (QueryExec running = Confined.on(chosen, asked.query()).build()) {
            switch (asked.query().queryType()) {
                case SELECT -> ResultsWriter.create().lang(format).write(out, running.select());
                case ASK -> ResultsWriter.create().lang(format).build().write(out, running.ask());
                case DESCRIBE -> RDFDataMgr.write(out, running.describe(), format);
                default -> RDFDataMgr.write(out, constructed(running), format);
            }
        }
        return out.toByteArray();
    }

    /** Builds a CONSTRUCT result with a size limit, since a long template yields thousands of triples per row. */
    private static Graph constructed(QueryExec running) {
        Graph graph = GraphMemFactory.createDefaultGraph();
        graph.getPrefixMapping().setNsPrefixes(running.getQuery().getPrefixMapping());
        running.constructTriples().forEachRemaining(triple -> {
            graph.add(triple);
            if (graph.size() > MOST_TRIPLES) {
                throw new Refusal(400, "The result has more than " + MOST_TRIPLES + " triples. Request it in parts.");
            }
        });
        return graph;
    }

    private static Lang format(String accept, List<Lang> offered) {
        if (accept.isBlank()) {
            return offered.getFirst();
        }
        String[] types = offered.stream().map(Lang::getHeaderString).toArray(String[]::new);
        MediaType best = AcceptList.match(new AcceptList(accept), AcceptList.create(types));
        return offered.stream()
                .filter(lang -> best != null && lang.getHeaderString().equals(best.getContentTypeStr()))
                .findFirst()
                .orElseThrow(() -> new Refusal(406, "This result is available as " + String.join(", ", types) + "."));
    }

    private static final class Bounded extends ByteArrayOutputStream {
        @Override
        public void write(byte[] bytes, int from, int length) {
            if (count + length > LARGEST_ANSWER) {
                throw new Refusal(400, "The result is larger than 32 MiB. Request it in parts, with LIMIT and OFFSET.");
            }
            super.write(bytes, from, length);
        }
    }
}
