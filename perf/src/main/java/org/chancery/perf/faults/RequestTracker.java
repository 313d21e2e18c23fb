package org.chancery.perf.faults;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/** Runs client requests with retries, and counts immediate successes, retried successes and failures. Thread-safe. */
final class RequestTracker {

    private final int maxAttempts;
    private long firstTry;
    private long retried;
    private long failed;
    private long longestNanos;

    /** @param maxAttempts the number of unsuccessful attempts after which a request fails */
    RequestTracker(int maxAttempts) {
        this.maxAttempts = maxAttempts;
    }

    /** Executes a request; empty if it failed. */
    Optional<String> execute(Supplier<NodeResponse> attempt) {
        long start = System.nanoTime();
        int attemptCount = 0;
        Optional<String> result;
        do {
            result = Optional.of(attempt.get()).filter(NodeResponse::isSuccess).map(NodeResponse::text);
            attemptCount++;
        } while (result.isEmpty() && attemptCount < maxAttempts);
        count(result.isPresent(), attemptCount, System.nanoTime() - start);
        return result;
    }

    private synchronized void count(boolean succeeded, int attemptCount, long nanos) {
        if (!succeeded) {
            failed++;
        } else if (attemptCount > 1) {
            retried++;
        } else {
            firstTry++;
        }
        longestNanos = Math.max(longestNanos, nanos);
    }

    synchronized long failed() {
        return failed;
    }

    @Override
    public synchronized String toString() {
        return String.format(
                Locale.ROOT,
                "%d requests: %d succeeded at once, %d after a retry, %d failed; the longest took %.1f s",
                firstTry + retried + failed,
                firstTry,
                retried,
                failed,
                longestNanos / 1e9);
    }
}
