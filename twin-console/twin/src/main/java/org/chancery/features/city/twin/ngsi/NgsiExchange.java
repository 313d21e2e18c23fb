package org.chancery.features.city.twin.ngsi;

import static org.chancery.features.city.twin.ngsi.NgsiException.require;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.features.city.twin.NgsiService;
import org.chancery.features.city.twin.NgsiService.Response;
import org.chancery.features.city.twin.TwinReadModel;
import org.chancery.features.city.twin.ngsi.NgsiException.Kind;

/**
 * One request, parsed according to the common behaviours of the HTTP binding (6.3), with the read model visible to its
 * caller.
 */
final class NgsiExchange {

    static final Response NO_CONTENT = new Response(204, Map.of(), "");
    static final List<NgsiMediaType> JSON_TYPES = List.of(NgsiMediaType.JSON, NgsiMediaType.JSON_LD);

    /**
     * Parameters and options defined by the standard. If not implemented, they are reported as unsupported, not
     * invalid.
     */
    private static final Set<String> STANDARD_PARAMETERS =
            Set.of(("aggrMethods aggrPeriodDuration aggregatedValues attrs"
                            + " collation concise containedBy csf datasetId deleteAll details drop entityMap entityMapLifetime"
                            + " expandValues format geometryProperty join joinLevel jsonKeys keep keyValues kind lang observedAt"
                            + " omit options orderBy orderFrom orderGeometry pick reload scopeQ simplified splitEntities"
                            + " sysAttrs type")
                    .split(" "));

    private static final Pattern LINK = Pattern.compile("<([^<>]*+)>([^<]*+)");

    private final NgsiRequestEnvelope envelope;
    private final TwinReadModel readModel;
    private final NgsiService.Request request;
    private final String path;
    private final List<String> segments;
    private final Map<String, String> parameters = new LinkedHashMap<>();

    NgsiExchange(NgsiRequestEnvelope envelope, TwinReadModel readModel) {
        this.envelope = envelope;
        this.readModel = readModel;
        request = envelope.request();
        String[] target = request.target().split("\\?", 2);
        path = target[0].replaceFirst("/$", "");
        segments = Stream.of(path.split("/"))
                .skip(1)
                .map(segment -> urlDecode(segment.replace("+", "%2B")))
                .toList();
        for (String pair : target.length > 1 ? target[1].split("&") : new String[0]) {
            String[] parts = pair.split("=", 2);
            if (!pair.isEmpty()
                    && parameters.put(urlDecode(parts[0]), parts.length > 1 ? urlDecode(parts[1]) : "") != null) {
                throw Kind.INVALID_REQUEST.exception("The parameter " + parts[0] + " is given twice.");
            }
        }
        if (header("ngsild-tenant").isPresent()) {
            throw Kind.NO_TENANT.exception("Tenants are not supported.");
        }
    }

    private static String urlDecode(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw Kind.INVALID_REQUEST.exception("The URL is not correctly percent-encoded.");
        }
    }

    private static String urlEncode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("%3A", ":");
    }

    String id() {
        return envelope.id();
    }

    Actor actor() {
        return envelope.actor();
    }

    TwinReadModel readModel() {
        return readModel;
    }

    String method() {
        return request.method();
    }

    String baseUrl() {
        return request.site();
    }

    List<String> segments() {
        return segments;
    }

    String segment(int index) {
        return segments.get(index);
    }

    /** Rejects all other parameters (6.3.20). {@code local} is always allowed, since there are no other sources. */
    void allowParameters(String... lists) {
        Set<String> supported =
                Set.of((String.join(" ", lists) + " local").trim().split(" +"));
        requireSupported(parameters.keySet(), supported, "The parameter ");
    }

    /** Returns the validated items of a parameter such as {@code options}. */
    Set<String> choices(String name, String... supported) {
        requireSupported(listParameter(name), Set.of(supported), name + "=");
        return Set.copyOf(listParameter(name));
    }

    /** Checks the names, reporting invalid ones before unsupported ones. */
    private static void requireSupported(Collection<String> given, Set<String> supported, String label) {
        List<String> others =
                given.stream().filter(one -> !supported.contains(one)).toList();
        for (String other : others) {
            if (!STANDARD_PARAMETERS.contains(other)) {
                throw Kind.INVALID_REQUEST.exception(label + other + " is not known for this operation.");
            }
        }
        if (!others.isEmpty()) {
            throw NgsiException.unsupported(label + others.getFirst());
        }
    }

    Optional<String> parameter(String name) {
        return Optional.ofNullable(parameters.get(name));
    }

    List<String> listParameter(String name) {
        return parameter(name).map(list -> List.of(list.split(",", -1))).orElse(List.of());
    }

    boolean booleanParameter(String name) {
        String given = parameters.getOrDefault(name, "false");
        require(given.equals("true") || given.equals("false"), name + " must be true or false.");
        return given.equals("true");
    }

    Optional<Integer> intParameter(String name) {
        return parameter(name).map(given -> {
            require(given.matches("\\d{1,9}"), name + " must be a non-negative integer.");
            return Integer.valueOf(given);
        });
    }

    /** Returns the named parameters as an object, so that URLs and bodies can share a parser. */
    Map<String, Object> parameters(String names) {
        Map<String, Object> selected = new LinkedHashMap<>(parameters);
        selected.keySet().retainAll(Set.of(names.split(" ")));
        return selected;
    }

    /** Returns this request's URL with some parameters replaced. */
    String urlWith(Map<String, String> changed) {
        Map<String, String> all = new LinkedHashMap<>(parameters);
        all.putAll(changed);
        return all.entrySet().stream()
                .map(parameter -> parameter.getKey() + "=" + urlEncode(parameter.getValue()))
                .collect(Collectors.joining("&", NgsiService.ROOT + path + "?", ""));
    }

    private Optional<String> header(String name) {
        return Optional.ofNullable(request.headers().get(name)).filter(value -> !value.isBlank());
    }

    private String contentType() {
        return header("content-type").orElse("").split(";", 2)[0].trim().toLowerCase(Locale.ROOT);
    }

    /** Parses the body as a single JSON object. */
    Object body() {
        if (NgsiJson.parse(bodyBytes(), Kind.INVALID_REQUEST) instanceof Map<?, ?> document) {
            return document;
        }
        throw Kind.INVALID_REQUEST.exception("The body must be a JSON object.");
    }

    /**
     * Parses the body as an array. Items are not yet {@linkplain NgsiJson#normalize normalised}, so that an invalid one
     * fails alone.
     */
    List<?> batchBody() {
        return NgsiJson.asList(NgsiJson.parseRaw(bodyBytes(), Kind.INVALID_REQUEST), "A batch");
    }

    private byte[] bodyBytes() {
        boolean patch = method().equals("PATCH") && contentType().equals("application/merge-patch+json");
        if (!patch
                && NgsiMediaType.find(contentType())
                        .filter(JSON_TYPES::contains)
                        .isEmpty()) {
            throw Kind.MEDIA_TYPE.exception("The body must be application/json or application/ld+json.");
        }
        if (request.body().length > NgsiService.MAX_BODY_BYTES) {
            throw Kind.TOO_LARGE.exception(
                    "A body has at most " + NgsiService.MAX_BODY_BYTES + " bytes. Send it in parts.");
        }
        return request.body();
    }

    /** Returns the context from the {@code Link} header, defaulting to the city context (6.3.5). */
    JsonLdContext context() {
        return linkedContext()
                .map(url -> JsonLdContextHandler.resolve(url, readModel))
                .orElseGet(() -> JsonLdContext.city(baseUrl()));
    }

    /** Returns the context of a document in the body, and removes it from the document (6.3.5). */
    JsonLdContext context(Map<String, Object> document) {
        Object inline = document.remove("@context");
        if (!contentType().equals(NgsiMediaType.JSON_LD.type)) {
            require(inline == null, "A body with an @context must be sent as application/ld+json.");
            return context();
        }
        require(inline != null, "A body of application/ld+json must have an @context.");
        requireOneContext();
        return JsonLdContextHandler.resolve(inline, readModel);
    }

    void requireOneContext() {
        require(
                !contentType().equals(NgsiMediaType.JSON_LD.type)
                        || linkedContext().isEmpty(),
                "With application/ld+json the @context is in the body, not in a Link header.");
    }

    private Optional<String> linkedContext() {
        List<String> links = LINK.matcher(header("link").orElse(""))
                .results()
                .filter(link -> link.group(2).contains(JsonLdContext.RELATION))
                .map(link -> link.group(1))
                .toList();
        require(links.size() < 2, "A request links to one @context at most.");
        return links.stream().findAny();
    }

    NgsiMediaType negotiate(List<NgsiMediaType> supported) {
        return NgsiMediaType.negotiate(header("accept").orElse("*/*"), supported);
    }

    /** Builds a response for a document or a list, with the context in each document or in a header (6.3.6). */
    static Response ok(Object json, NgsiMediaType media, JsonLdContext context, Map<String, String> extraHeaders) {
        Map<String, String> headers = new LinkedHashMap<>(extraHeaders);
        headers.put("Content-Type", media.type);
        Object body = json;
        if (media == NgsiMediaType.JSON) {
            context.linkHeader().ifPresent(link -> headers.merge("Link", link, (pages, own) -> own + ", " + pages));
        } else if (json instanceof List<?> documents) {
            body = documents.stream().map(context::embedIn).toList();
        } else {
            body = context.embedIn(json);
        }
        return new Response(200, headers, NgsiJson.write(body));
    }

    Response ok(Object json, JsonLdContext context) {
        return ok(json, negotiate(JSON_TYPES), context, Map.of());
    }

    Response created(String collection, String id) {
        return new Response(201, Map.of("Location", NgsiService.ROOT + "/" + collection + "/" + urlEncode(id)), "");
    }

    static Response jsonResponse(int status, Object json) {
        return new Response(status, Map.of("Content-Type", NgsiMediaType.JSON.type), NgsiJson.write(json));
    }
}
