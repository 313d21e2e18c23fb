package org.chancery.features.city.twin.ngsi;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * One page of results (5.5.9).
 *
 * @param links links to the adjacent pages (6.3.10), without the media type
 * @param count the total number of results, if requested (6.3.13)
 */
record NgsiPage<T>(List<T> items, List<String> links, Optional<Integer> count) {

    static final String PARAMETERS = "limit offset count";

    private static final int DEFAULT_LIMIT = 20;
    private static final int MAX_LIMIT = 1000;

    /** @param match returns empty for a candidate that does not match; evaluated only as far as needed */
    static <C, T> NgsiPage<T> of(NgsiExchange exchange, Iterable<C> candidates, Function<C, Optional<T>> match) {
        int limit = exchange.intParameter("limit").orElse(DEFAULT_LIMIT);
        int offset = exchange.intParameter("offset").orElse(0);
        boolean count = exchange.booleanParameter("count");
        NgsiException.require(limit > 0 || count, "limit=0 requires count=true.");
        if (limit > MAX_LIMIT) {
            throw NgsiException.Kind.TOO_MANY.exception(
                    "A page has at most " + MAX_LIMIT + " results. Follow the 'next' link.");
        }
        List<T> items = new ArrayList<>();
        int found = 0;
        for (Iterator<C> iterator = candidates.iterator(); iterator.hasNext() && (count || found <= offset + limit); ) {
            Optional<T> result = match.apply(iterator.next());
            if (result.isPresent() && found++ >= offset && items.size() < limit) {
                items.add(result.get());
            }
        }
        List<String> links = new ArrayList<>();
        if (limit > 0 && offset > 0) {
            links.add(link(exchange, Math.max(0, offset - limit), "prev"));
        }
        if (limit > 0 && found > offset + limit) {
            links.add(link(exchange, offset + limit, "next"));
        }
        return new NgsiPage<>(items, links, count ? Optional.of(found) : Optional.empty());
    }

    Map<String, String> headers(NgsiMediaType media) {
        Map<String, String> headers = new LinkedHashMap<>();
        count.ifPresent(all -> headers.put("NGSILD-Results-Count", String.valueOf(all)));
        for (String link : links) {
            headers.merge("Link", link + ";type=\"" + media.type + "\"", (first, next) -> first + ", " + next);
        }
        return headers;
    }

    private static String link(NgsiExchange exchange, int offset, String relation) {
        return "<" + exchange.urlWith(Map.of("offset", String.valueOf(offset))) + ">;rel=\"" + relation + "\"";
    }
}
