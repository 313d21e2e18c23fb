package org.chancery;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.engine.api.identity.RequestTraceContext;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.ledger.AppendResult;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Assigns each request a trace id, either the caller's (W3C Trace Context, {@code traceparent}) or a new one. Responses
 * to writes carry the id ({@code traceresponse}) and the leaves written ({@code Chancery-Leaf}), for which the caller
 * can request receipts.
 */
final class TraceFilter extends OncePerRequestFilter {

    static final String PARENT = "traceparent";
    static final String RESPONSE = "traceresponse";
    static final String LEAF = RequestTraceContext.LEAF_HEADER;

    /** Version, trace id, parent span id and flags; later versions may add fields. */
    private static final Pattern HEADER_PATTERN =
            Pattern.compile("(?!ff)[0-9a-f]{2}-(?!0{32})([0-9a-f]{32})-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}(-.*)?");

    private static final Set<String> READ_METHODS = Set.of("GET", "HEAD", "OPTIONS");

    private final ShardRegistry shards;

    TraceFilter(ShardRegistry shards) {
        this.shards = shards;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        String trace = parseTraceId(request.getHeader(PARENT)).orElseGet(TraceFilter::newTraceId);
        StringJoiner leaves = new StringJoiner(", ");
        RequestTraceContext.start(
                trace,
                leaf -> response.setHeader(LEAF, leaves.add(formatLeaf(leaf)).toString()));
        try {
            if (!READ_METHODS.contains(request.getMethod())) {
                response.setHeader(RESPONSE, formatHeader(trace));
            }
            chain.doFilter(request, response);
        } finally {
            RequestTraceContext.end();
        }
    }

    /** Prefixes leaves outside the main ledger with their shard, since a request may write to several ledgers. */
    private String formatLeaf(AppendResult leaf) {
        return shards.all().stream()
                .skip(1)
                .filter(shard -> shard.engine()
                        .flatMap(engine -> engine.ledger().find(leaf.id()))
                        .isPresent())
                .findFirst()
                .map(shard -> shard.name() + "=" + leaf.index())
                .orElseGet(() -> Long.toString(leaf.index()));
    }

    /** Returns the header's trace id, or empty if the header is missing or malformed. */
    static Optional<String> parseTraceId(String header) {
        Matcher matcher = HEADER_PATTERN.matcher(header == null ? "" : header);
        return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    /** Formats a {@code traceparent} or {@code traceresponse} value with a new span id and sampling off. */
    static String formatHeader(String trace) {
        return "00-" + trace + "-" + newTraceId().substring(16) + "-00";
    }

    private static String newTraceId() {
        return UUID.randomUUID().toString().replace("-", "");
    }
}
