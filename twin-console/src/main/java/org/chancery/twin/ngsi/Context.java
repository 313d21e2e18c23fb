package org.chancery.twin.ngsi;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.twin.Ngsi;

/**
 * A caller's terms, and the way between them and the stored names (5.5.7).
 *
 * @param terms to IRIs; the core's stand above them
 * @param source the value of {@code @context} that said so
 */
record Context(Map<String, String> terms, Object source) {

    static final String RELATION = "http://www.w3.org/ns/json-ld#context";
    static final String PATH = Ngsi.ROOT + "/jsonldContexts/";

    /** 4.6.2, and the hyphen that data models have in use. */
    private static final Pattern TERM = Pattern.compile("\\p{L}[\\p{L}\\p{N}_-]{0,99}");

    private static final Context STORED = city("");

    /** What holds if a caller names none (5.5.5). */
    static Context city(String site) {
        return new Context(Vocabulary.CITY_TERMS, site + PATH + "city");
    }

    /** The stored name of a type or an attribute that the caller names. */
    String stored(String term) {
        Problem.require(TERM.matcher(term).matches() || Json.isUri(term), term + " is not a valid name (4.6.2).");
        String iri = expanded(term);
        return STORED.term(iri).orElse(iri);
    }

    /** Likewise, where the keywords of an entity are a caller's mistake. */
    String named(String term) {
        Problem.require(!term.equals("id") && !term.equals("type"), term + " is a keyword and cannot be used as a name.");
        return stored(term);
    }

    /** What the caller calls it. */
    String shown(String stored) {
        String iri = iri(stored);
        return expanded(stored).equals(iri) && TERM.matcher(stored).matches()
                ? stored
                : term(iri).or(() -> prefixed(iri)).orElse(iri);
    }

    static String iri(String stored) {
        return STORED.expanded(stored);
    }

    /** As a header; empty if it takes more than one address to say. */
    Optional<String> link() {
        return source instanceof String address
                ? Optional.of("<" + address + ">; rel=\"" + RELATION + "\"; type=\"application/ld+json\"")
                : Optional.empty();
    }

    /** The document with its {@code @context}. */
    Map<String, Object> within(Object document) {
        Map<String, Object> json = Json.object(document, "A document");
        json.put("@context", source);
        return json;
    }

    private String expanded(String term) {
        String defined = defined(term, terms);
        if (defined != null) {
            return defined;
        }
        return term.contains(":") ? unprefixed(term, terms) : Vocabulary.DEFAULT + term;
    }

    static String unprefixed(String name, Map<String, String> terms) {
        int colon = name.indexOf(':');
        String prefix = colon < 0 || name.startsWith("//", colon + 1) ? null : defined(name.substring(0, colon), terms);
        return prefix != null && isPrefix(prefix) ? prefix + name.substring(colon + 1) : name;
    }

    /** @return null if no context defines it */
    private static String defined(String term, Map<String, String> terms) {
        return Vocabulary.CORE_TERMS.getOrDefault(term, terms.get(term));
    }

    private static boolean isPrefix(String iri) {
        return iri.endsWith("/") || iri.endsWith("#") || iri.endsWith(":");
    }

    private Optional<String> term(String iri) {
        String plain = iri.startsWith(Vocabulary.DEFAULT) ? iri.substring(Vocabulary.DEFAULT.length()) : "";
        return defining(Vocabulary.CORE_TERMS, iri)
                .or(() -> defining(terms, iri))
                .or(() -> Optional.of(plain))
                .filter(term -> TERM.matcher(term).matches() && expanded(term).equals(iri));
    }

    private static Optional<String> defining(Map<String, String> terms, String iri) {
        return terms.entrySet().stream()
                .filter(term -> term.getValue().equals(iri))
                .map(Map.Entry::getKey)
                .min(String::compareTo);
    }

    private Optional<String> prefixed(String iri) {
        return Stream.concat(Vocabulary.CORE_TERMS.entrySet().stream(), terms.entrySet().stream())
                .filter(term -> isPrefix(term.getValue()) && iri.startsWith(term.getValue()))
                .map(term -> term.getKey() + ":" + iri.substring(term.getValue().length()))
                .filter(name -> expanded(name).equals(iri))
                .min(Comparator.comparing(String::length).thenComparing(String::compareTo));
    }
}
