package org.chancery.audit.witness;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.chancery.audit.conformance.ConformanceCheckerFactory;
import org.chancery.ledger.verify.MerkleHasher;
import org.chancery.ledger.witness.BoundedHttpClient;

/**
 * Fetches models by hash from {@code GET /models/{sha256}} under the log's prefix, and verifies the hash. Failures are
 * cached for a while, per model or for an unreachable server, so that not every entry waits for a timeout. Thread-safe.
 */
public final class HttpModelSource implements ConformanceCheckerFactory.ModelSource {

    /** Maximum file size. */
    static final int MAX_BYTES = 8 * 1024 * 1024;

    static final Duration RETRY_DELAY = Duration.ofMinutes(1);

    /** Bounds the failure cache, evicting the oldest, since a log can reference any number of models. */
    private static final int MAX_MISSING = 1_000;

    private static final int OK = 200;
    private static final Pattern HASH = Pattern.compile("[A-Za-z0-9_-]{43}");

    private final BoundedHttpClient http;
    private final String prefix;
    private final Clock clock;
    private final Map<String, Failure> missing = new LinkedHashMap<>();
    private Optional<Failure> unreachable = Optional.empty();

    private record Failure(Instant at, String reason) {}

    /** @param log the log's prefix, as its tiles are read from */
    public HttpModelSource(BoundedHttpClient http, URI log, Clock clock) {
        this.http = http;
        this.prefix = log.toString().replaceAll("/+$", "");
        this.clock = clock;
    }

    @Override
    public synchronized Optional<byte[]> findByHash(String sha256) {
        if (!HASH.matcher(sha256).matches() || isBackingOff(missing.get(sha256))) {
            return Optional.empty();
        }
        if (unreachable.filter(this::isBackingOff).isPresent()) {
            return recordFailure(sha256, unreachable.get().reason());
        }
        BoundedHttpClient.Response reply;
        try {
            reply = http.get(URI.create(prefix + "/models/" + sha256), MAX_BYTES);
        } catch (ConnectException | HttpTimeoutException e) {
            unreachable = Optional.of(new Failure(clock.instant(), prefix + " does not respond"));
            return recordFailure(sha256, unreachable.get().reason());
        } catch (IOException e) {
            return recordFailure(sha256, String.valueOf(e.getMessage()));
        }
        if (reply.status() != OK) {
            return recordFailure(sha256, prefix + " returned " + reply.status());
        }
        if (!MerkleHasher.fileHash(reply.body()).equals(sha256)) {
            return recordFailure(sha256, prefix + " returned a file with a different hash");
        }
        missing.remove(sha256);
        return Optional.of(reply.body());
    }

    private boolean isBackingOff(Failure failure) {
        return failure != null && clock.instant().isBefore(failure.at().plus(RETRY_DELAY));
    }

    private Optional<byte[]> recordFailure(String sha256, String reason) {
        missing.remove(sha256); // reinsert as the newest
        missing.put(sha256, new Failure(clock.instant(), reason));
        if (missing.size() > MAX_MISSING) {
            missing.remove(missing.keySet().iterator().next());
        }
        return Optional.empty();
    }

    /** Returns the models whose last fetch failed, with the reasons. */
    synchronized Map<String, String> missing() {
        Map<String, String> reasons = new TreeMap<>();
        missing.forEach((hash, failure) -> reasons.put(hash, failure.reason()));
        return reasons;
    }
}
