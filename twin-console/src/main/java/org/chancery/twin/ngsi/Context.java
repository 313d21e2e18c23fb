package org.chancery.twin.ngsi;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.twin.Ngsi;

/**
 * Maps between a client's terms and the stored names (5.5.7).
 *
 * @param terms maps terms to IRIs; core terms take precedence
 * @param source the original {@code @context} value
 */
record Context(Map<String, String> terms, Object source) {

    static final String RELATION = "http://www.w3.org/ns/json-ld#context";
    static final String PATH = Ngsi.ROOT + "/jsonldContexts/";

    /** The name syntax of 4.6.2, plus the hyphen, which data models use in practice. */
    private static final Pattern TERM = Pattern.compile("\\p{L}[\\p{L}\\p{N}_-]{0,99}");

    private static final Context STORED = city("");

    /** Returns the default context, used if the client specifies none (5.5.5). */
    static Context city(String site) {
        return new Context(Vocabulary.CITY_TERMS, site + PATH + "city");
    }

    /** Returns the stored name for a client's type or attribute name. */
    String stored(String term) {
        Problem.require(TERM.matcher(term).matches() || Json.isUri(term), term + " is not a valid name (4.6.2).");
        String iri = expanded(term);
        return STORED.term(iri).orElse(iri);
    }

    /** Returns the stored name, rejecting the entity keywords {@code id} and {@code type}. */
    String named(String term) {
        Problem.require(!term.equals("id") && !term.equals("type"), term + " is a keyword and cannot be used as a name.");
        return stored(term);
    }

    /** Returns the client's term for a stored name. */
    String shown(String stored) {
        String iri = iri(stored);
        return expanded(stored).equals(iri) && TERM.matcher(stored).matches()
                ? stored
                : term(iri).or(() -> prefixed(iri)).orElse(iri);
    }

    static String iri(String stored) {
        return STORED.expanded(stored);
    }

    /** Returns the {@code Link} header value; empty unless the context is a single URL. */
    Optional<String> link() {
        return source instanceof String address
                ? Optional.of("<" + address + ">; rel=\"" + RELATION + "\"; type=\"application/ld+json\"")
                : Optional.empty();
    }

    /** Returns a copy of the document with this {@code @context}. */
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
