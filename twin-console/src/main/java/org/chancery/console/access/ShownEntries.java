package org.chancery.console.access;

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
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.chancery.console.shell.Texts;
import org.chancery.engine.Engine;
import org.chancery.engine.Shards;
import org.chancery.ledger.LedgerException;
import org.springframework.http.HttpHeaders;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Provides read-your-writes consistency on a lagging standby. Each response reports the minimum entry it reflects per
 * shard ({@code Chancery-Shows: main=41, east=7}), and a client can wait for entries by listing them in the same format
 * ({@code Chancery-After}). Runs after the security filters, so anonymous clients cannot tie up threads.
 */
public final class ShownEntries extends OncePerRequestFilter {

    public static final String SHOWS = "Chancery-Shows";
    public static final String AFTER = "Chancery-After";
    private static final Pattern ENTRY = Pattern.compile("(?:(" + Shards.NAME + ")=)?(\\d{1,18})");
    private static final Duration LOOK_AGAIN = Duration.ofMillis(10);

    private final Supplier<Map<String, Long>> shown;
    private final Texts texts;
    private final Duration patience;

    public ShownEntries(Shards shards, Texts texts) {
        this(() -> shownBy(shards), texts, Duration.ofSeconds(10));
    }

    /** @param shown supplies, per shard, the index up to which this node has applied all entries */
    ShownEntries(Supplier<Map<String, Long>> shown, Texts texts, Duration patience) {
        this.shown = shown;
        this.texts = texts;
        this.patience = patience;
    }

    private static Map<String, Long> shownBy(Shards shards) {
        Map<String, Long> last = new LinkedHashMap<>();
        for (Shards.Shard shard : shards.all()) {
            shard.engine()
                    .flatMap(ShownEntries::lastShown)
                    .filter(entry -> entry >= 0)
                    .ifPresent(entry -> last.put(shard.name(), entry));
        }
        return last;
    }

    /** Reads the size before the lag, so that a concurrent append makes the result too low, never too high. */
    private static Optional<Long> lastShown(Engine engine) {
        try {
            return Optional.of(engine.ledger().head().size() - engine.replayLag() - 1);
        } catch (LedgerException voterStands) { // the database is still readable
            return Optional.empty();
        }
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        Optional<Map<String, Long>> wanted = wanted(request);
        if (wanted.isEmpty()) {
            refuse(request, response, HttpServletResponse.SC_BAD_REQUEST, "after-unreadable");
            return;
        }
        Map<String, Long> now = await(wanted.get());
        response.setHeader(SHOWS, now.entrySet().stream().map(Object::toString).collect(Collectors.joining(", ")));
        if (covers(now, wanted.get())) {
            chain.doFilter(request, response);
        } else {
            response.setHeader(HttpHeaders.RETRY_AFTER, "1");
            refuse(request, response, HttpServletResponse.SC_SERVICE_UNAVAILABLE, "not-current");
        }
    }

    /** Returns empty if the header is malformed. */
    private static Optional<Map<String, Long>> wanted(HttpServletRequest request) {
        Map<String, Long> wanted = new HashMap<>();
        for (String header : Collections.list(request.getHeaders(AFTER))) {
            for (String one : header.split(",")) {
                Matcher entry = ENTRY.matcher(one.strip());
                if (!entry.matches()) {
                    return Optional.empty();
                }
                wanted.merge(Objects.toString(entry.group(1), Shards.MAIN), Long.valueOf(entry.group(2)), Math::max);
            }
        }
        return Optional.of(wanted);
    }

    private Map<String, Long> await(Map<String, Long> wanted) {
        long end = System.nanoTime() + patience.toNanos();
        Map<String, Long> now = shown.get();
        while (!covers(now, wanted)
                && System.nanoTime() < end
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(LOOK_AGAIN.toNanos());
            now = shown.get();
        }
        return now;
    }

    private static boolean covers(Map<String, Long> now, Map<String, Long> wanted) {
        return wanted.entrySet().stream().allMatch(one -> now.getOrDefault(one.getKey(), -1L) >= one.getValue());
    }

    private void refuse(HttpServletRequest request, HttpServletResponse response, int status, String code)
            throws IOException {
        DoorAnswer.write(request, response, status, code, texts.getTranslation("api." + code, request.getLocale()));
    }
}
