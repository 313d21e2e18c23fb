package org.chancery.features.city.twin.ngsi;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.features.city.twin.NgsiService;

/**
 * Maps between a client's terms and the stored names (5.5.7).
 *
 * @param terms maps terms to IRIs; core terms take precedence
 * @param source the original {@code @context} value
 */
record JsonLdContext(Map<String, String> terms, Object source) {

    static final String RELATION = "http://www.w3.org/ns/json-ld#context";
    static final String PATH = NgsiService.ROOT + "/jsonldContexts/";

    /** The name syntax of 4.6.2, plus the hyphen, which data models use in practice. */
    private static final Pattern TERM = Pattern.compile("\\p{L}[\\p{L}\\p{N}_-]{0,99}");

    private static final JsonLdContext STORED = city("");

    /** The stored name of each IRI that the default context defines, because compacting scans all terms. */
    private static final Map<String, String> STORED_NAMES = Stream.concat(
                    NgsiVocabulary.CORE_TERMS.values().stream(), NgsiVocabulary.CITY_TERMS.values().stream())
            .distinct()
            .collect(Collectors.toUnmodifiableMap(
                    iri -> iri, iri -> STORED.compact(iri).orElse(iri)));

    /** Returns the default context, used if the client specifies none (5.5.5). */
    static JsonLdContext city(String baseUrl) {
        return new JsonLdContext(NgsiVocabulary.CITY_TERMS, baseUrl + PATH + "city");
    }

    /** Returns the stored name for a client's type or attribute name. */
    String toStoredName(String term) {
        NgsiException.require(
                TERM.matcher(term).matches() || NgsiJson.isUri(term), term + " is not a valid name (4.6.2).");
        String iri = expand(term);
        return Optional.ofNullable(STORED_NAMES.get(iri))
                .or(() -> STORED.compact(iri))
                .orElse(iri);
    }

    /** Returns the stored name, rejecting the entity keywords {@code id} and {@code type}. */
    String toStoredNonKeyword(String term) {
        NgsiException.require(
                !term.equals("id") && !term.equals("type"), term + " is a keyword and cannot be used as a name.");
        return toStoredName(term);
    }

    /** Returns the client's term for a stored name. */
    String toClientName(String stored) {
        String iri = toIri(stored);
        return expand(stored).equals(iri) && TERM.matcher(stored).matches()
                ? stored
                : compact(iri).or(() -> compactWithPrefix(iri)).orElse(iri);
    }

    static String toIri(String stored) {
        return STORED.expand(stored);
    }

    /** Returns the {@code Link} header value; empty unless the context is a single URL. */
    Optional<String> linkHeader() {
        return source instanceof String url
                ? Optional.of("<" + url + ">; rel=\"" + RELATION + "\"; type=\"application/ld+json\"")
                : Optional.empty();
    }

    /** Returns a copy of the document with this {@code @context}. */
    Map<String, Object> embedIn(Object document) {
        Map<String, Object> json = NgsiJson.asObject(document, "A document");
        json.put("@context", source);
        return json;
    }

    private String expand(String term) {
        String defined = lookup(term, terms);
        if (defined != null) {
            return defined;
        }
        return term.contains(":") ? expandPrefix(term, terms) : NgsiVocabulary.DEFAULT_NAMESPACE + term;
    }

    static String expandPrefix(String name, Map<String, String> terms) {
        int colon = name.indexOf(':');
        String prefix = colon < 0 || name.startsWith("//", colon + 1) ? null : lookup(name.substring(0, colon), terms);
        return prefix != null && isPrefix(prefix) ? prefix + name.substring(colon + 1) : name;
    }

    /** @return null if no context defines it */
    private static String lookup(String term, Map<String, String> terms) {
        return NgsiVocabulary.CORE_TERMS.getOrDefault(term, terms.get(term));
    }

    private static boolean isPrefix(String iri) {
        return iri.endsWith("/") || iri.endsWith("#") || iri.endsWith(":");
    }

    private Optional<String> compact(String iri) {
        String plain = iri.startsWith(NgsiVocabulary.DEFAULT_NAMESPACE)
                ? iri.substring(NgsiVocabulary.DEFAULT_NAMESPACE.length())
                : "";
        return findTerm(NgsiVocabulary.CORE_TERMS, iri)
                .or(() -> findTerm(terms, iri))
                .or(() -> Optional.of(plain))
                .filter(term -> TERM.matcher(term).matches() && expand(term).equals(iri));
    }

    private static Optional<String> findTerm(Map<String, String> terms, String iri) {
        return terms.entrySet().stream()
                .filter(term -> term.getValue().equals(iri))
                .map(Map.Entry::getKey)
                .min(String::compareTo);
    }

    private Optional<String> compactWithPrefix(String iri) {
        return Stream.concat(NgsiVocabulary.CORE_TERMS.entrySet().stream(), terms.entrySet().stream())
                .filter(term -> isPrefix(term.getValue()) && iri.startsWith(term.getValue()))
                .map(term -> term.getKey() + ":" + iri.substring(term.getValue().length()))
                .filter(name -> expand(name).equals(iri))
                .min(Comparator.comparing(String::length).thenComparing(String::compareTo));
    }
}
