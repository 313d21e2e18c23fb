package org.chancery.features.city.twin.rdf;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.jena.query.Query;
import org.apache.jena.query.QueryException;
import org.apache.jena.query.QueryFactory;
import org.apache.jena.query.Syntax;
import org.apache.jena.sparql.core.DatasetDescription;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.SparqlService;

/**
 * A parsed query request (SPARQL 1.1 Protocol §2.1).
 *
 * @param dataset from the protocol parameters, else from the query; empty if neither specifies one (§2.1.4)
 */
record SparqlQueryRequest(Query query, Optional<DatasetDescription> dataset) {

    private static final String FORM = "application/x-www-form-urlencoded";
    private static final String DIRECT = "application/sparql-query";
    private static final String READ_ONLY = "This endpoint is read-only. Write entities at /ngsi-ld/v1.";

    /** @throws SparqlRequestException if the request is not a valid query operation */
    static SparqlQueryRequest from(SparqlService.Request request) {
        if (request.body().length + request.parameters().length() > SparqlService.MAX_QUERY_BYTES) {
            throw new SparqlRequestException(413, "A query is limited to " + SparqlService.MAX_QUERY_BYTES + " bytes.");
        }
        Map<String, List<String>> parameters = new HashMap<>();
        decodeParameters(request.parameters(), parameters);
        switch (request.method()) {
            case "GET", "HEAD" -> {}
            case "POST" -> readPostBody(request, parameters);
            default -> throw new SparqlRequestException(405, "Send a query with GET or POST.");
        }
        if (parameters.containsKey("update")) {
            throw new SparqlRequestException(400, READ_ONLY);
        }
        List<String> texts = parameters.getOrDefault("query", List.of());
        if (texts.size() != 1) {
            throw new SparqlRequestException(
                    400, "Send exactly one query: as the parameter 'query', or as " + DIRECT + ".");
        }
        Query query = parseQuery(texts.getFirst());
        DatasetDescription named = DatasetDescription.create(
                parameters.getOrDefault("default-graph-uri", List.of()),
                parameters.getOrDefault("named-graph-uri", List.of()));
        Optional<DatasetDescription> dataset =
                Optional.ofNullable(named.isEmpty() ? query.getDatasetDescription() : named);
        query.getGraphURIs().clear(); // otherwise Jena would apply the dataset selection twice
        query.getNamedGraphURIs().clear();
        return new SparqlQueryRequest(query, dataset);
    }

    private static void readPostBody(SparqlService.Request request, Map<String, List<String>> parameters) {
        String[] type = request.contentType()
                .toLowerCase(Locale.ROOT)
                .replaceAll("[\\s\"]", "")
                .split(";", -1);
        if (Stream.of(type).anyMatch(part -> part.startsWith("charset=") && !part.equals("charset=utf-8"))) {
            throw new SparqlRequestException(415, "A query must be encoded in UTF-8.");
        }
        String body = new String(request.body(), StandardCharsets.UTF_8);
        switch (type[0]) {
            case FORM -> decodeParameters(body, parameters);
            case DIRECT ->
                parameters.computeIfAbsent("query", name -> new ArrayList<>()).add(body);
            case "application/sparql-update" -> throw new SparqlRequestException(415, READ_ONLY);
            default -> throw new SparqlRequestException(415, "Post a query as " + DIRECT + " or as " + FORM + ".");
        }
    }

    private static void decodeParameters(String encoded, Map<String, List<String>> target) {
        try {
            for (String pair : encoded.split("&")) {
                String[] parts = pair.split("=", 2);
                if (parts.length == 2) {
                    target.computeIfAbsent(
                                    URLDecoder.decode(parts[0], StandardCharsets.UTF_8), name -> new ArrayList<>())
                            .add(URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
                }
            }
        } catch (IllegalArgumentException e) {
            throw new SparqlRequestException(400, "The parameters are not percent-encoded.");
        }
    }

    /**
     * Parses standard syntax, without Jena's extensions. Sets a base IRI, since the default is the working directory.
     */
    static Query parseQuery(String text) {
        Query query = new Query();
        query.getPrefixMapping().setNsPrefixes(RdfVocabulary.PREFIXES);
        try {
            return QueryFactory.parse(query, text, CityVocabulary.NAMESPACE, Syntax.syntaxSPARQL_11);
        } catch (QueryException e) {
            throw new SparqlRequestException(400, "Invalid SPARQL 1.1 query: " + e.getMessage());
        }
    }
}
