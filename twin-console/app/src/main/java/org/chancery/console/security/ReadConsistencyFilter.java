package org.chancery.console.security;

import static org.chancery.console.security.ApiAuthenticationEntryPoint.reject;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.ledger.LedgerException;
import org.springframework.http.HttpHeaders;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Provides read-your-writes consistency on a lagging standby. Each response reports the minimum entry it reflects per
 * shard ({@code Chancery-Shows: main=41, east=7}), and a client can wait for entries by listing them in the same format
 * ({@code Chancery-After}). Runs after the security filters, so anonymous clients cannot tie up threads.
 */
public final class ReadConsistencyFilter extends OncePerRequestFilter {

    public static final String SHOWS_HEADER = "Chancery-Shows";
    public static final String AFTER_HEADER = "Chancery-After";
    private static final Pattern ENTRY = Pattern.compile("(?:(" + ShardRegistry.NAME_PATTERN + ")=)?(\\d{1,18})");
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private final Supplier<Map<String, Long>> appliedIndexes;
    private final MessageBundles texts;
    private final Duration timeout;

    /** Each waiting request holds one of the container's threads. Further requests do not wait. */
    private final Semaphore waiters = new Semaphore(32);

    public ReadConsistencyFilter(ShardRegistry shards, MessageBundles texts) {
        this(() -> appliedIndexes(shards), texts, Duration.ofSeconds(10));
    }

    /** @param appliedIndexes supplies, per shard, the index up to which this node has applied all entries */
    ReadConsistencyFilter(Supplier<Map<String, Long>> appliedIndexes, MessageBundles texts, Duration timeout) {
        this.appliedIndexes = appliedIndexes;
        this.texts = texts;
        this.timeout = timeout;
    }

    private static Map<String, Long> appliedIndexes(ShardRegistry shards) {
        Map<String, Long> last = new LinkedHashMap<>();
        for (ShardRegistry.Shard shard : shards.all()) {
            shard.engine()
                    .flatMap(ReadConsistencyFilter::lastApplied)
                    .filter(entry -> entry >= 0)
                    .ifPresent(entry -> last.put(shard.name(), entry));
        }
        return last;
    }

    /** Reads the size before the lag, so that a concurrent append makes the result too low, never too high. */
    private static Optional<Long> lastApplied(Engine engine) {
        try {
            return Optional.of(engine.ledger().head().size() - engine.replayLag() - 1);
        } catch (LedgerException voterStopped) { // the database is still readable
            return Optional.empty();
        }
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        Optional<Map<String, Long>> required = parseRequired(request);
        if (required.isEmpty()) {
            reject(request, response, texts, HttpServletResponse.SC_BAD_REQUEST, "after-unreadable");
            return;
        }
        Map<String, Long> applied = await(required.get());
        response.setHeader(
                SHOWS_HEADER, applied.entrySet().stream().map(Object::toString).collect(Collectors.joining(", ")));
        if (covers(applied, required.get())) {
            chain.doFilter(request, response);
        } else {
            response.setHeader(HttpHeaders.RETRY_AFTER, "1");
            reject(request, response, texts, HttpServletResponse.SC_SERVICE_UNAVAILABLE, "not-current");
        }
    }

    /** Returns empty if the header is malformed. */
    private static Optional<Map<String, Long>> parseRequired(HttpServletRequest request) {
        Map<String, Long> required = new HashMap<>();
        for (String header : Collections.list(request.getHeaders(AFTER_HEADER))) {
            for (String one : header.split(",")) {
                Matcher entry = ENTRY.matcher(one.strip());
                if (!entry.matches()) {
                    return Optional.empty();
                }
                required.merge(
                        Objects.toString(entry.group(1), ShardRegistry.MAIN), Long.valueOf(entry.group(2)), Math::max);
            }
        }
        return Optional.of(required);
    }

    private Map<String, Long> await(Map<String, Long> required) {
        long deadline = System.nanoTime() + timeout.toNanos();
        Map<String, Long> applied = appliedIndexes.get();
        if (covers(applied, required) || !waiters.tryAcquire()) {
            return applied;
        }
        try {
            while (!covers(applied, required)
                    && System.nanoTime() < deadline
                    && !Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
                applied = appliedIndexes.get();
            }
            return applied;
        } finally {
            waiters.release();
        }
    }

    private static boolean covers(Map<String, Long> applied, Map<String, Long> required) {
        return required.entrySet().stream().allMatch(one -> applied.getOrDefault(one.getKey(), -1L) >= one.getValue());
    }
}
