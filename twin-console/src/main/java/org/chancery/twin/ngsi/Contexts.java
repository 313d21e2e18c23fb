package org.chancery.twin.ngsi;

import static org.chancery.twin.ngsi.Problem.require;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.twin.Mirror;
import org.chancery.twin.Ngsi;
import org.chancery.twin.Ngsi.Response;

/**
 * Resolves and hosts contexts: two built in, plus those uploaded by clients (5.13). Remote contexts are never fetched.
 */
final class Contexts {

    private static final String SHELF = "ngsi-contexts";
    private static final String HOSTED = "Hosted";
    private static final int MOST_HOSTED = 100;
    private static final int MOST_TERMS = 2000;
    private static final int MOST_PARTS = 16;
    private static final Set<String> OF_A_TERM = Set.of("@id", "@type", "@container", "@prefix", "@protected");

    /** The core {@code @vocab} comes last and therefore overrides any other (4.4). */
    private static final Set<String> KEYWORDS = Set.of("@version", "@vocab", "@protected");

    private static final Pattern CORE =
            Pattern.compile("https://uri\\.etsi\\.org/ngsi-ld/v1/ngsi-ld-core-context(-v1\\.\\d+)?\\.jsonld");

    /** Matches any host, because each node and proxy has its own name. */
    private static final Pattern OURS = Pattern.compile("[^\\s<>\"]{0,200}" + Context.PATH + "([a-z0-9-]+)");

    private final Scribe scribe;

    Contexts(Scribe scribe) {
        this.scribe = scribe;
    }

    /** @param source the value of an {@code @context} */
    static Context resolve(Object source, Mirror mirror) {
        Map<String, String> terms = new HashMap<>();
        add(source, terms, mirror, MOST_PARTS);
        require(terms.size() <= MOST_TERMS, "An @context has at most " + MOST_TERMS + " terms.");
        List<?> parts = Json.oneOrMore(source);
        return new Context(terms, parts.size() == 1 ? parts.getFirst() : source);
    }

    /** @return how many more parts may follow */
    private static int add(Object source, Map<String, String> terms, Mirror mirror, int parts) {
        int left = parts;
        for (Object part : Json.oneOrMore(source)) {
            require(left-- > 0, "An @context has at most " + MOST_PARTS + " parts.");
            if (!(part instanceof String address)) {
                define(Json.object(part, "An @context"), terms);
            } else if (!CORE.matcher(address).matches()) {
                left = add(at(address, mirror), terms, mirror, left);
            }
        }
        return left;
    }

    private static Object at(String address, Mirror mirror) {
        Matcher ours = OURS.matcher(address);
        require(ours.matches() || Json.isUri(address), "An @context reference must be a URI.");
        return Optional.of(ours)
                .filter(Matcher::matches)
                .flatMap(found -> called(found.group(1), mirror))
                .orElseThrow(() -> Problem.Kind.NO_CONTEXT.because("Remote contexts are not fetched. Send "
                        + address + " inline, or POST its text to " + Context.PATH + " and reference that copy."));
    }

    private static Optional<Object> called(String name, Mirror mirror) {
        return Vocabulary.context(name)
                .map(Object.class::cast)
                .or(() -> mirror.kept(SHELF, name).map(text -> Json.read(text, Object.class)));
    }

    private static void define(Map<String, Object> definitions, Map<String, String> terms) {
        Map<String, String> given = new HashMap<>();
        definitions.forEach((term, definition) -> {
            if (!term.startsWith("@")) {
                Object iri = definition instanceof Map
                        ? Json.object(definition, "the term " + term, OF_A_TERM).get("@id")
                        : definition;
                given.put(term, Json.text(iri, "The IRI of " + term));
            } else if (!KEYWORDS.contains(term)) {
                throw Problem.unsupported(term + " in an @context");
            }
        });
        given.values().removeIf(iri -> iri.startsWith("@")); // keyword aliases, as in the core context
        terms.putAll(given);
        given.forEach((term, iri) -> terms.put(term, Json.uri(Context.unprefixed(iri, terms), "The IRI of " + term)));
    }

    /** Adds a hosted context (5.13.2). */
    Response add(Call call) {
        call.offers();
        Object source = Json.object(call.body(), "The body").get("@context");
        if (source == null) {
            throw Problem.Kind.INVALID_REQUEST.because("The body must have an @context.");
        }
        resolve(source, call.mirror());
        String name = UUID.randomUUID().toString();
        scribe.write(call, draft -> draft.keep(SHELF, name, source, MOST_HOSTED));
        return call.created("jsonldContexts", name);
    }

    /** Lists the contexts (5.13.3), all of which are hosted. */
    Response list(Call call) {
        call.offers("details kind");
        String kind = call.parameter("kind").orElse(HOSTED);
        require(kind.matches("Hosted|Cached|ImplicitlyCreated"), "kind must be Hosted, Cached or ImplicitlyCreated.");
        boolean details = call.flag("details");
        return Call.plain(
                200,
                Stream.concat(Stream.of("core", "city"), call.mirror().kept(SHELF).keySet().stream())
                        .filter(name -> kind.equals(HOSTED))
                        .map(name -> details ? details(call, name) : address(call, name))
                        .toList());
    }

    private static String address(Call call, String name) {
        return call.site() + Context.PATH + name;
    }

    /** Returns a context's metadata. Built-in contexts use the journal's start as their creation time. */
    private static Map<String, Object> details(Call call, String name) {
        Map<String, Object> json = Json.of("URL", address(call, name), "localId", name, "kind", HOSTED);
        Authors.last(call.mirror(), Authors.ofDocument(SHELF, name))
                .map(Ngsi.Write::at)
                .or(call.mirror()::since)
                .ifPresent(at -> json.put("createdAt", at.toString()));
        return json;
    }

    /** Serves a context (5.13.4). */
    Response serve(Call call) {
        call.offers("details");
        Object source = called(call.segment(1), call.mirror()).orElseThrow(() -> Problem.notFound("such @context"));
        if (call.flag("details")) {
            return Call.plain(200, details(call, call.segment(1)));
        }
        Map<String, String> type = Map.of("Content-Type", call.accepted(Call.PLAIN).type);
        return new Response(200, type, Json.write(Map.of("@context", source)));
    }

    /** Deletes a context (5.13.5). Existing subscriptions keep the terms they were created with. */
    Response delete(Call call) {
        call.offers("reload");
        require(!call.flag("reload"), "Contexts are hosted here, not fetched: none can be reloaded.");
        String name = call.segment(1);
        require(Vocabulary.context(name).isEmpty(), "The contexts core and city are built in.");
        scribe.write(call, draft -> {
            call.mirror().kept(SHELF, name).orElseThrow(() -> Problem.notFound("such @context"));
            draft.discard(SHELF, name);
        });
        return Call.DONE;
    }
}
