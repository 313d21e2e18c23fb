package org.chancery.features.city.twin.ngsi;

import static org.chancery.features.city.twin.ngsi.NgsiException.require;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.features.city.twin.NgsiService;
import org.chancery.features.city.twin.NgsiService.Response;
import org.chancery.features.city.twin.TwinReadModel;

/**
 * Resolves and hosts contexts: two built in, plus those uploaded by clients (5.13). Remote contexts are never fetched.
 */
final class JsonLdContextHandler {

    private static final String COLLECTION = "ngsi-contexts";
    private static final String HOSTED = "Hosted";
    private static final int MAX_HOSTED = 100;
    private static final int MAX_TERMS = 2000;
    private static final int MAX_PARTS = 16;
    private static final Set<String> TERM_KEYWORDS = Set.of("@id", "@type", "@container", "@prefix", "@protected");

    /** The core {@code @vocab} comes last and therefore overrides any other (4.4). */
    private static final Set<String> KEYWORDS = Set.of("@version", "@vocab", "@protected");

    private static final Pattern CORE_URL =
            Pattern.compile("https://uri\\.etsi\\.org/ngsi-ld/v1/ngsi-ld-core-context(-v1\\.\\d+)?\\.jsonld");

    /** The contexts of FIWARE's Smart Data Models. They are not fetched: their terms are read as the city's. */
    private static final Pattern SMART_DATA_MODELS_URL = Pattern.compile(
            "https://(raw\\.githubusercontent\\.com/smart-data-models|smart-data-models\\.github\\.io|smartdatamodels\\.org)/[\\w./-]{0,200}context\\.jsonld");

    /** Matches any host, because each node and proxy has its own name. */
    private static final Pattern LOCAL_URL = Pattern.compile("[^\\s<>\"]{0,200}" + JsonLdContext.PATH + "([a-z0-9-]+)");

    private final EntityWriter writer;

    JsonLdContextHandler(EntityWriter writer) {
        this.writer = writer;
    }

    /** @param source the value of an {@code @context} */
    static JsonLdContext resolve(Object source, TwinReadModel readModel) {
        Map<String, String> terms = new HashMap<>();
        collectTerms(source, terms, readModel, MAX_PARTS);
        require(terms.size() <= MAX_TERMS, "An @context has at most " + MAX_TERMS + " terms.");
        List<?> parts = NgsiJson.oneOrMore(source);
        return new JsonLdContext(terms, parts.size() == 1 ? parts.getFirst() : source);
    }

    /** @return how many more parts may follow */
    private static int collectTerms(Object source, Map<String, String> terms, TwinReadModel readModel, int parts) {
        int remaining = parts;
        for (Object part : NgsiJson.oneOrMore(source)) {
            require(remaining-- > 0, "An @context has at most " + MAX_PARTS + " parts.");
            if (!(part instanceof String url)) {
                define(NgsiJson.asObject(part, "An @context"), terms);
            } else if (!CORE_URL.matcher(url).matches()) {
                remaining = collectTerms(resolveUrl(url, readModel), terms, readModel, remaining);
            }
        }
        return remaining;
    }

    private static Object resolveUrl(String url, TwinReadModel readModel) {
        if (SMART_DATA_MODELS_URL.matcher(url).matches()) {
            return NgsiVocabulary.context("city").orElseThrow();
        }
        Matcher local = LOCAL_URL.matcher(url);
        require(local.matches() || NgsiJson.isUri(url), "An @context reference must be a URI.");
        return Optional.of(local)
                .filter(Matcher::matches)
                .flatMap(found -> findByName(found.group(1), readModel))
                .orElseThrow(() -> NgsiException.Kind.NO_CONTEXT.exception("Remote contexts are not fetched. Send "
                        + url + " inline, or POST its text to " + JsonLdContext.PATH + " and reference that copy."));
    }

    private static Optional<Object> findByName(String name, TwinReadModel readModel) {
        return NgsiVocabulary.context(name)
                .map(Object.class::cast)
                .or(() -> readModel.document(COLLECTION, name).map(text -> NgsiJson.read(text, Object.class)));
    }

    private static void define(Map<String, Object> definitions, Map<String, String> terms) {
        Map<String, String> given = new HashMap<>();
        definitions.forEach((term, definition) -> {
            if (!term.startsWith("@")) {
                Object iri = definition instanceof Map
                        ? NgsiJson.asObject(definition, "the term " + term, TERM_KEYWORDS)
                                .get("@id")
                        : definition;
                given.put(term, NgsiJson.asString(iri, "The IRI of " + term));
            } else if (!KEYWORDS.contains(term)) {
                throw NgsiException.unsupported(term + " in an @context");
            }
        });
        given.values().removeIf(iri -> iri.startsWith("@")); // keyword aliases, as in the core context
        terms.putAll(given);
        given.forEach((term, iri) ->
                terms.put(term, NgsiJson.asUri(JsonLdContext.expandPrefix(iri, terms), "The IRI of " + term)));
    }

    /** Adds a hosted context (5.13.2). */
    Response add(NgsiExchange exchange) {
        exchange.allowParameters();
        Object source = NgsiJson.asObject(exchange.body(), "The body").get("@context");
        if (source == null) {
            throw NgsiException.Kind.INVALID_REQUEST.exception("The body must have an @context.");
        }
        resolve(source, exchange.readModel());
        String name = UUID.randomUUID().toString();
        writer.write(exchange, changes -> changes.putDocument(COLLECTION, name, source, MAX_HOSTED));
        return exchange.created("jsonldContexts", name);
    }

    /** Lists the contexts (5.13.3), all of which are hosted. */
    Response list(NgsiExchange exchange) {
        exchange.allowParameters("details kind");
        String kind = exchange.parameter("kind").orElse(HOSTED);
        require(kind.matches("Hosted|Cached|ImplicitlyCreated"), "kind must be Hosted, Cached or ImplicitlyCreated.");
        boolean details = exchange.booleanParameter("details");
        return NgsiExchange.jsonResponse(
                200,
                Stream.concat(Stream.of("core", "city"), exchange.readModel().documents(COLLECTION).keySet().stream())
                        .filter(name -> kind.equals(HOSTED))
                        .map(name -> details ? details(exchange, name) : url(exchange, name))
                        .toList());
    }

    private static String url(NgsiExchange exchange, String name) {
        return exchange.baseUrl() + JsonLdContext.PATH + name;
    }

    /** Returns a context's metadata. Built-in contexts use the journal's start as their creation time. */
    private static Map<String, Object> details(NgsiExchange exchange, String name) {
        Map<String, Object> json = NgsiJson.of("URL", url(exchange, name), "localId", name, "kind", HOSTED);
        NgsiAuditTrail.findLastWrite(exchange.readModel(), NgsiAuditTrail.documentKey(COLLECTION, name))
                .map(NgsiService.Write::at)
                .or(exchange.readModel()::startTime)
                .ifPresent(at -> json.put("createdAt", at.toString()));
        return json;
    }

    /** Serves a context (5.13.4). */
    Response serve(NgsiExchange exchange) {
        exchange.allowParameters("details");
        Object source = findByName(exchange.segment(1), exchange.readModel())
                .orElseThrow(() -> NgsiException.notFound("such @context"));
        if (exchange.booleanParameter("details")) {
            return NgsiExchange.jsonResponse(200, details(exchange, exchange.segment(1)));
        }
        Map<String, String> type = Map.of("Content-Type", exchange.negotiate(NgsiExchange.JSON_TYPES).type);
        return new Response(200, type, NgsiJson.write(Map.of("@context", source)));
    }

    /** Deletes a context (5.13.5). Existing subscriptions keep the terms they were created with. */
    Response delete(NgsiExchange exchange) {
        exchange.allowParameters("reload");
        require(!exchange.booleanParameter("reload"), "Contexts are hosted here, not fetched: none can be reloaded.");
        String name = exchange.segment(1);
        require(NgsiVocabulary.context(name).isEmpty(), "The contexts core and city are built in.");
        writer.write(exchange, changes -> {
            exchange.readModel().document(COLLECTION, name).orElseThrow(() -> NgsiException.notFound("such @context"));
            changes.deleteDocument(COLLECTION, name);
        });
        return NgsiExchange.NO_CONTENT;
    }
}
