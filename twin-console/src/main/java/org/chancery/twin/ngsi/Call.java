package org.chancery.twin.ngsi;

import static org.chancery.twin.ngsi.Problem.require;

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
import org.chancery.engine.Actor;
import org.chancery.twin.Mirror;
import org.chancery.twin.Ngsi;
import org.chancery.twin.Ngsi.Response;
import org.chancery.twin.ngsi.Problem.Kind;

/**
 * One request, parsed according to the common behaviours of the HTTP binding (6.3), with the read model visible to its
 * caller.
 */
final class Call {

    static final Response DONE = new Response(204, Map.of(), "");
    static final List<Media> PLAIN = List.of(Media.JSON, Media.JSON_LD);

    /**
     * Parameters and options defined by the standard. If not implemented, they are reported as unsupported, not
     * invalid.
     */
    private static final Set<String> OF_THE_STANDARD = Set.of(("aggrMethods aggrPeriodDuration aggregatedValues attrs"
                    + " collation concise containedBy csf datasetId deleteAll details drop entityMap entityMapLifetime"
                    + " expandValues format geometryProperty join joinLevel jsonKeys keep keyValues kind lang observedAt"
                    + " omit options orderBy orderFrom orderGeometry pick reload scopeQ simplified splitEntities"
                    + " sysAttrs type")
            .split(" "));

    private static final Pattern LINK = Pattern.compile("<([^<>]*+)>([^<]*+)");

    private final Errand errand;
    private final Mirror mirror;
    private final Ngsi.Request request;
    private final String path;
    private final List<String> segments;
    private final Map<String, String> parameters = new LinkedHashMap<>();

    Call(Errand errand, Mirror mirror) {
        this.errand = errand;
        this.mirror = mirror;
        request = errand.request();
        String[] target = request.target().split("\\?", 2);
        path = target[0].replaceFirst("/$", "");
        segments = Stream.of(path.split("/"))
                .skip(1)
                .map(segment -> decoded(segment.replace("+", "%2B")))
                .toList();
        for (String pair : target.length > 1 ? target[1].split("&") : new String[0]) {
            String[] parts = pair.split("=", 2);
            if (!pair.isEmpty()
                    && parameters.put(decoded(parts[0]), parts.length > 1 ? decoded(parts[1]) : "") != null) {
                throw Kind.INVALID_REQUEST.because("The parameter " + parts[0] + " is given twice.");
            }
        }
        if (header("ngsild-tenant").isPresent()) {
            throw Kind.NO_TENANT.because("Tenants are not supported.");
        }
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw Kind.INVALID_REQUEST.because("The URL is not correctly percent-encoded.");
        }
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("%3A", ":");
    }

    String id() {
        return errand.id();
    }

    Actor actor() {
        return errand.actor();
    }

    Mirror mirror() {
        return mirror;
    }

    String method() {
        return request.method();
    }

    String site() {
        return request.site();
    }

    List<String> segments() {
        return segments;
    }

    String segment(int place) {
        return segments.get(place);
    }

    /** Rejects all other parameters (6.3.20). {@code local} is always allowed, since there are no other sources. */
    void offers(String... lists) {
        Set<String> offered = Set.of((String.join(" ", lists) + " local").trim().split(" +"));
        requireAmong(parameters.keySet(), offered, "The parameter ");
    }

    /** Returns the validated items of a parameter such as {@code options}. */
    Set<String> choices(String name, String... offered) {
        requireAmong(items(name), Set.of(offered), name + "=");
        return Set.copyOf(items(name));
    }

    /** Checks the names, reporting invalid ones before unsupported ones. */
    private static void requireAmong(Collection<String> given, Set<String> offered, String what) {
        List<String> others =
                given.stream().filter(one -> !offered.contains(one)).toList();
        for (String other : others) {
            if (!OF_THE_STANDARD.contains(other)) {
                throw Kind.INVALID_REQUEST.because(what + other + " is not known for this operation.");
            }
        }
        if (!others.isEmpty()) {
            throw Problem.unsupported(what + others.getFirst());
        }
    }

    Optional<String> parameter(String name) {
        return Optional.ofNullable(parameters.get(name));
    }

    List<String> items(String name) {
        return parameter(name).map(list -> List.of(list.split(",", -1))).orElse(List.of());
    }

    boolean flag(String name) {
        String given = parameters.getOrDefault(name, "false");
        require(given.equals("true") || given.equals("false"), name + " must be true or false.");
        return given.equals("true");
    }

    Optional<Integer> number(String name) {
        return parameter(name).map(given -> {
            require(given.matches("\\d{1,9}"), name + " must be a non-negative integer.");
            return Integer.valueOf(given);
        });
    }

    /** Returns the named parameters as an object, so that URLs and bodies can share a parser. */
    Map<String, Object> parameters(String names) {
        Map<String, Object> some = new LinkedHashMap<>(parameters);
        some.keySet().retainAll(Set.of(names.split(" ")));
        return some;
    }

    /** Returns this request's URL with some parameters replaced. */
    String address(Map<String, String> changed) {
        Map<String, String> all = new LinkedHashMap<>(parameters);
        all.putAll(changed);
        return all.entrySet().stream()
                .map(parameter -> parameter.getKey() + "=" + encoded(parameter.getValue()))
                .collect(Collectors.joining("&", Ngsi.ROOT + path + "?", ""));
    }

    private Optional<String> header(String name) {
        return Optional.ofNullable(request.headers().get(name)).filter(value -> !value.isBlank());
    }

    private String contentType() {
        return header("content-type").orElse("").split(";", 2)[0].trim().toLowerCase(Locale.ROOT);
    }

    /** Parses the body as a single JSON object. */
    Object body() {
        if (Json.parse(bytes(), Kind.INVALID_REQUEST) instanceof Map<?, ?> document) {
            return document;
        }
        throw Kind.INVALID_REQUEST.because("The body must be a JSON object.");
    }

    /**
     * Parses the body as an array. Items are not yet {@linkplain Json#plain normalised}, so that an invalid one fails
     * alone.
     */
    List<?> batch() {
        return Json.list(Json.raw(bytes(), Kind.INVALID_REQUEST), "A batch");
    }

    private byte[] bytes() {
        boolean patch = method().equals("PATCH") && contentType().equals("application/merge-patch+json");
        if (!patch && Media.called(contentType()).filter(PLAIN::contains).isEmpty()) {
            throw Kind.MEDIA_TYPE.because("The body must be application/json or application/ld+json.");
        }
        if (request.body().length > Ngsi.MOST_BYTES) {
            throw Kind.TOO_LARGE.because("A body has at most " + Ngsi.MOST_BYTES + " bytes. Send it in parts.");
        }
        return request.body();
    }

    /** Returns the context from the {@code Link} header, defaulting to the city context (6.3.5). */
    Context context() {
        return linked().map(address -> Contexts.resolve(address, mirror)).orElseGet(() -> Context.city(site()));
    }

    /** Returns the context of a document in the body, and removes it from the document (6.3.5). */
    Context context(Map<String, Object> document) {
        Object inline = document.remove("@context");
        if (!contentType().equals(Media.JSON_LD.type)) {
            require(inline == null, "A body with an @context must be sent as application/ld+json.");
            return context();
        }
        require(inline != null, "A body of application/ld+json must have an @context.");
        requireOneContext();
        return Contexts.resolve(inline, mirror);
    }

    void requireOneContext() {
        require(
                !contentType().equals(Media.JSON_LD.type) || linked().isEmpty(),
                "With application/ld+json the @context is in the body, not in a Link header.");
    }

    private Optional<String> linked() {
        List<String> links = LINK.matcher(header("link").orElse(""))
                .results()
                .filter(link -> link.group(2).contains(Context.RELATION))
                .map(link -> link.group(1))
                .toList();
        require(links.size() < 2, "A request links to one @context at most.");
        return links.stream().findAny();
    }

    Media accepted(List<Media> offered) {
        return Media.chosen(header("accept").orElse("*/*"), offered);
    }

    /** Builds a response for a document or a list, with the context in each document or in a header (6.3.6). */
    static Response found(Object json, Media media, Context context, Map<String, String> more) {
        Map<String, String> headers = new LinkedHashMap<>(more);
        headers.put("Content-Type", media.type);
        Object body = json;
        if (media == Media.JSON) {
            context.link().ifPresent(link -> headers.merge("Link", link, (pages, own) -> own + ", " + pages));
        } else if (json instanceof List<?> documents) {
            body = documents.stream().map(context::within).toList();
        } else {
            body = context.within(json);
        }
        return new Response(200, headers, Json.write(body));
    }

    Response found(Object json, Context context) {
        return found(json, accepted(PLAIN), context, Map.of());
    }

    Response created(String collection, String id) {
        return new Response(201, Map.of("Location", Ngsi.ROOT + "/" + collection + "/" + encoded(id)), "");
    }

    static Response plain(int status, Object json) {
        return new Response(status, Map.of("Content-Type", Media.JSON.type), Json.write(json));
    }
}
