package org.chancery.features.city.twin.rdf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.jena.graph.Node;
import org.apache.jena.graph.NodeFactory;
import org.apache.jena.query.QueryExecution;
import org.apache.jena.query.QuerySolution;
import org.apache.jena.query.ResultSet;
import org.apache.jena.query.ResultSetFormatter;
import org.apache.jena.rdf.model.Model;
import org.apache.jena.riot.Lang;
import org.apache.jena.riot.RDFDataMgr;
import org.apache.jena.riot.RDFLanguages;
import org.apache.jena.riot.RDFParser;
import org.apache.jena.sparql.core.DatasetGraph;
import org.apache.jena.sparql.core.DatasetGraphFactory;
import org.apache.jena.sparql.resultset.ResultsReader;
import org.apache.jena.sparql.resultset.SPARQLResult;
import org.apache.jena.vocabulary.RDF;
import org.chancery.features.city.twin.SparqlService;
import org.chancery.features.city.twin.SparqlService.Request;
import org.chancery.features.city.twin.SparqlService.Response;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the query tests of the W3C SPARQL 1.1 Protocol suite, under their original names but with local graphs. With
 * {@code -Dchancery.w3c=DIRECTORY} ({@code sparql/sparql11/protocol} of w3c/rdf-tests), the unmodified manifest is also
 * run.
 */
class SparqlProtocolTest {

    private static final String FORM = "application/x-www-form-urlencoded";
    private static final String DIRECT = "application/sparql-query";

    private static final String BOTH = "ASK { <urn:g:1> a ?type . <urn:g:2> a ?type }";
    private static final String NAMED = "{ GRAPH ?one { <urn:g:1> a ?type } GRAPH ?two { <urn:g:2> a ?type } }";
    private static final String AS_DEFAULT = "default-graph-uri=urn:g:1&default-graph-uri=urn:g:2";
    private static final String AS_NAMED = "named-graph-uri=urn:g:1&named-graph-uri=urn:g:2";

    private final DatasetGraph data = DatasetGraphFactory.create();
    private final SparqlService endpoint = new DefaultSparqlService(new DefaultSparqlService.DatasetSource() {
        @Override
        public <T> T read(Function<DatasetGraph, T> reader) {
            return reader.apply(data);
        }
    });

    SparqlProtocolTest() {
        for (String graph : List.of("urn:g:1", "urn:g:2", "urn:g:3")) {
            Node name = NodeFactory.createURI(graph);
            data.add(name, name, RDF.Nodes.type, NodeFactory.createURI("urn:g:Document"));
        }
    }

    static Stream<Arguments> suite() {
        return Stream.of(
                arguments("query_get", get("ASK {}", ""), "true"),
                arguments("query_post_form", post("", FORM, "query=ASK%20%7B%7D"), "true"),
                arguments("query_post_direct", post("", DIRECT, "ASK {}"), "true"),
                arguments("query_dataset_default_graphs_get", get(BOTH, AS_DEFAULT), "true"),
                arguments("query_dataset_default_graphs_post", post(AS_DEFAULT, DIRECT, BOTH), "true"),
                arguments("query_dataset_named_graphs_get", get("ASK " + NAMED, AS_NAMED), "true"),
                arguments("query_dataset_named_graphs_post", post(AS_NAMED, DIRECT, "ASK " + NAMED), "true"),
                arguments(
                        "query_dataset_full",
                        post(
                                "default-graph-uri=urn:g:3&" + AS_NAMED,
                                DIRECT,
                                "ASK { <urn:g:3> a ?type " + NAMED + " }"),
                        "true"),
                arguments("query_multiple_dataset", post(AS_NAMED, DIRECT, "ASK FROM <urn:g:3> " + NAMED), "true"),
                arguments("query_content_type_select", post("", DIRECT, "SELECT (1 AS ?value) {}"), "tabular"),
                arguments("query_content_type_ask", post("", DIRECT, "ASK { FILTER(false) }"), "false"),
                arguments("query_content_type_describe", post("", DIRECT, "DESCRIBE <urn:g:1>"), "RDF"),
                arguments("query_content_type_construct", post("", DIRECT, "CONSTRUCT { <s> <p> 1 } {}"), "RDF"),
                arguments("bad_query_method", new Request("PUT", "query=ASK%7B%7D", FORM, "", new byte[0]), "4xx"),
                arguments("bad_multiple_queries", get("ASK {}", "query=ASK%7B%7D"), "4xx"),
                arguments("bad_query_wrong_media_type", post("", "text/plain", "ASK {}"), "4xx"),
                arguments("bad_query_missing_form_type", post("", "", "query=ASK%20%7B%7D"), "4xx"),
                arguments("bad_query_missing_direct_type", post("", "", "ASK {}"), "4xx"),
                arguments("bad_query_non_utf8", post("", DIRECT + "; charset=UTF-16", "ASK {}"), "4xx"),
                arguments("bad_query_syntax", get("ASK {", ""), "4xx"),
                arguments(
                        "§2.1.4: a graph that is not named is not seen",
                        get(BOTH, "default-graph-uri=urn:g:1"),
                        "false"),
                arguments(
                        "§2.1.4: FROM holds by itself",
                        get(BOTH.replace("ASK", "ASK FROM <urn:g:1> FROM <urn:g:2>"), ""),
                        "true"),
                arguments("§2.2: no update", post("", "application/sparql-update", "CLEAR ALL"), "4xx"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("suite")
    void answers(String name, Request request, String expected) {
        assertThat(outcome(endpoint.handle(request))).isEqualTo(expected);
    }

    @Test
    void resultComesInTheFormatThatIsAccepted() {
        Function<String, Response> as =
                accept -> endpoint.handle(new Request("POST", "", DIRECT, accept, bytes("SELECT (\"路\" AS ?name) {}")));

        assertThat(text(as.apply("text/html;q=0.9, text/csv"))).isEqualTo("name\r\n路\r\n");
        assertThat(as.apply("*/*").contentType()).startsWith("application/sparql-results+");
        assertThat(as.apply("image/png").status()).isEqualTo(406);
    }

    @Test
    void queryReachesNothingOutsideTheGraph(@TempDir Path directory) throws IOException {
        Path secret = Files.writeString(directory.resolve("secret.ttl"), "<urn:s> <urn:p> 1 .");

        assertThat(outcome(execute("ASK FROM <" + secret.toUri() + "> { ?s ?p ?o }")))
                .isEqualTo("false");
        assertThat(text(execute("ASK { SERVICE <http://127.0.0.1:9/> {} }"))).contains("SERVICE is not supported");
        for (String function :
                List.of("java:org.apache.jena.sparql.function.library.pi", "http://jena.apache.org/ARQ/function#pi")) {
            assertThat(outcome(execute("ASK { FILTER(<" + function + ">() > 3) }")))
                    .isEqualTo("false");
        }
        assertThat(outcome(execute("ASK { ?n <http://jena.apache.org/ARQ/property#assign> 1 }")))
                .isEqualTo("false");
        assertThat(outcome(execute("ASK { FILTER(xsd:integer('3') = 3) }"))).isEqualTo("true");
    }

    @Test
    void queryThatWouldFillTheMemoryIsRejected() {
        String values = IntStream.range(0, 200).mapToObj(String::valueOf).collect(Collectors.joining(" "));
        String product =
                "SELECT * { VALUES ?a { %1$s } VALUES ?b { %1$s } VALUES ?c { %1$s } VALUES ?d { %1$s } } ORDER BY ?d";
        String doubling = IntStream.range(0, 40)
                .mapToObj(n -> "BIND(CONCAT(?t%d, ?t%<d, STR(RAND())) AS ?t%d)".formatted(n, n + 1))
                .collect(Collectors.joining(" ", "SELECT ?t40 { BIND('x' AS ?t0) ", " }"));

        assertThat(text(execute(product.formatted(values)))).containsAnyOf("rows. Narrow it", "s. Narrow it");
        assertThat(text(execute(doubling))).contains("produces a string of more than");
    }

    static Stream<Arguments> greedy() {
        String text = "'" + "a".repeat(20_000) + "'";
        String rows =
                IntStream.range(0, 5000).mapToObj(String::valueOf).collect(Collectors.joining(" ", "VALUES ?n {", "}"));
        String template =
                IntStream.range(0, 50).mapToObj("<s> <p%d> ?n ."::formatted).collect(Collectors.joining());
        String grown = "REPLACE(" + "REPLACE(".repeat(5) + "'a'" + ", 'a', 'aaaaaaaaaa')".repeat(6);
        return Stream.of(
                arguments("ASK { FILTER(STRLEN(" + grown + ") > 0) }", "a string of more than"),
                arguments("ASK { FILTER EXISTS { FILTER(STRLEN(" + grown + ") > 0) } }", "a string of more than"),
                arguments(
                        "ASK { FILTER(REPLACE(" + text + ", '.+', '" + "$0".repeat(100) + "') = '') }",
                        "a string of more than"),
                arguments("SELECT ?n { " + rows + " } ORDER BY CONCAT(" + text + ", STR(?n))", "characters in total"),
                arguments(
                        "ASK { { SELECT (GROUP_CONCAT(?n; SEPARATOR=" + text + ") AS ?all) { " + rows + " } } }",
                        "characters in total"),
                arguments(
                        "ASK { { SELECT (GROUP_CONCAT(?n; SEPARATOR='" + "-".repeat(30) + "') AS ?all) { " + rows
                                + " } } }",
                        "a string of more than"),
                arguments("ASK { BIND(" + "9".repeat(400) + " AS ?n) FILTER(?n * ?n * ?n > 0) }", "digits"),
                arguments("ASK { FILTER(REGEX('aa', '(a)\\\\1')) }", "regular expression"),
                arguments("ASK { FILTER NOT EXISTS { SERVICE <http://127.0.0.1:9/> {} } }", "SERVICE is not supported"),
                arguments("CONSTRUCT { " + template + " } { " + rows + " }", "triples"));
    }

    @ParameterizedTest(name = "{index}: {1}")
    @MethodSource("greedy")
    void boundsHoldWithinOneExpressionAndNoFilterHidesThem(String query, String expectedError) {
        Response response = execute(query);

        assertThat(response.status()).isEqualTo(400);
        assertThat(text(response)).contains(expectedError);
    }

    @Test
    void pathThatWandersWithoutEndIsRejected() {
        for (int n = 0; n < 30; n++) {
            data.getDefaultGraph().add(NodeFactory.createURI("urn:g:" + n), RDF.Nodes.type, RDF.Nodes.nil);
        }

        assertThat(text(execute("ASK { <urn:g:1> <p>|(" + "a/^a/".repeat(5) + "<p>) ?end }")))
                .contains("Narrow it");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "REGEX('Mill Lane', '^mill', 'i') && !REGEX('Mill Lane', '^mill') && !REGEX('abc', 'a.c', 'q')",
                "REGEX('ab', 'a b', 'x') && REGEX('a\\nb', 'a.b', 's') && REGEX('a\\nb', '^b', 'm')",
                "sameTerm(REPLACE('abcd'@en, '(b)(c)', '$2$1'), 'acbd'@en) && REPLACE('ab', '.*', 'x') = 'x'",
                "!REGEX('aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa', '(.*a){20}b')",
                "COALESCE(<http://www.w3.org/2005/xpath-functions/math#pow>(10, 5000), 0) = 0",
                "COALESCE(geof:sfCrosses('GEOMETRYCOLLECTION (POINT (1 1))', 'POINT (1 1)'), true)",
                "EXISTS { { SELECT (GROUP_CONCAT(DISTINCT ?n) AS ?all) (COUNT(*) AS ?c) { VALUES ?n { 1 1 } } } FILTER(?all = '1' && ?c = 2) }",
                "IF(BOUND(?none), false, CONCAT('a', UCASE('b')) IN ('aB'))"
            })
    void expressionsGiveWhatTheyShouldAndSoon(String expression) {
        assertThat(outcome(execute("ASK { FILTER(" + expression + ") }"))).isEqualTo("true");
    }

    @TestFactory
    Stream<DynamicTest> theSuiteItself() {
        return Stream.ofNullable(System.getProperty("chancery.w3c")).flatMap(directory -> {
            Model manifest =
                    RDFDataMgr.loadModel(Path.of(directory, "manifest.ttl").toString());
            ResultSet tests = QueryExecution.model(manifest).query("""
                    PREFIX mf: <http://www.w3.org/2001/sw/DataAccess/tests/test-manifest#>
                    PREFIX ht: <http://www.w3.org/2011/http#> PREFIX cnt: <http://www.w3.org/2011/content#>
                    PREFIX rdf: <http://www.w3.org/1999/02/22-rdf-syntax-ns#>
                    SELECT * { ?test mf:action/ht:requests/rdf:first ?request FILTER(REGEX(STR(?test), "#.*quer"))
                      ?request ht:methodName ?method ; ht:absolutePath ?path ; ht:resp ?response
                      OPTIONAL { ?request ht:headers/rdf:first/ht:fieldValue ?type }
                      OPTIONAL { ?request ht:body [ cnt:chars ?body ; cnt:characterEncoding ?charset ] }
                      OPTIONAL { ?response mf:expectedBoolean ?truth } OPTIONAL { ?response mf:expectedFormat ?format } }
                    """).build().execSelect();
            for (int n = 1; n <= 3; n++) {
                data.addGraph(
                        NodeFactory.createURI("http://kasei.us/2009/09/sparql/data/data" + n + ".rdf"),
                        RDFDataMgr.loadGraph(
                                Path.of(directory, "data" + n + ".nt").toString()));
            }
            return ResultSetFormatter.toList(tests).stream().map(this::toDynamicTest);
        });
    }

    private DynamicTest toDynamicTest(QuerySolution test) {
        BinaryOperator<String> field =
                (name, otherwise) -> test.contains(name) ? test.getLiteral(name).getLexicalForm() : otherwise;
        Request request = new Request(
                field.apply("method", ""),
                Objects.toString(URI.create(field.apply("path", "")).getRawQuery(), ""),
                field.apply("type", ""),
                "",
                field.apply("body", "").getBytes(Charset.forName(field.apply("charset", "UTF-8"))));
        String expected = field.apply("truth", field.apply("format", "4xx")).replace("boolean", "true|false");
        return dynamicTest(
                test.getResource("test").getLocalName(),
                () -> assertThat(outcome(endpoint.handle(request))).matches(expected));
    }

    /** Classifies a response as the suite does; the body must match its content type. */
    private static String outcome(Response response) {
        if (response.status() != 200) {
            return response.status() / 100 + "xx";
        }
        Lang lang = RDFLanguages.contentTypeToLang(response.contentType().split(";")[0]);
        if (RDFLanguages.isTriples(lang)) {
            RDFParser.fromString(text(response), lang).toGraph();
            return "RDF";
        }
        SPARQLResult result =
                ResultsReader.create().lang(lang).build().readAny(new ByteArrayInputStream(response.body()));
        return result.isBoolean() ? String.valueOf(result.getBooleanResult()) : "tabular";
    }

    private Response execute(String query) {
        return endpoint.handle(post("", DIRECT, query));
    }

    private static Request get(String query, String more) {
        return new Request(
                "GET", "query=" + URLEncoder.encode(query, StandardCharsets.UTF_8) + "&" + more, "", "", new byte[0]);
    }

    private static Request post(String parameters, String type, String body) {
        return new Request("POST", parameters, type, "", bytes(body));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(Response response) {
        return new String(response.body(), StandardCharsets.UTF_8);
    }
}
