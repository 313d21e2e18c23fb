package org.chancery.perf.faults;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/** Runs client requests with retries, and counts immediate successes, retried successes and failures. Thread-safe. */
final class Requests {

    private final int attempts;
    private long atOnce;
    private long repeated;
    private long failed;
    private long longestNanos;

    /** @param attempts the number of unsuccessful attempts after which a request fails */
    Requests(int attempts) {
        this.attempts = attempts;
    }

    /** Executes a request; empty if it failed. */
    Optional<String> make(Supplier<Answer> attempt) {
        long begun = System.nanoTime();
        int made = 0;
        Optional<String> told;
        do {
            told = Optional.of(attempt.get())
                    .filter(answer -> answer.kind() == Answer.Kind.TOLD)
                    .map(Answer::text);
            made++;
        } while (told.isEmpty() && made < attempts);
        count(told.isPresent(), made, System.nanoTime() - begun);
        return told;
    }

    private synchronized void count(boolean answered, int made, long nanos) {
        if (!answered) {
            failed++;
        } else if (made > 1) {
            repeated++;
        } else {
            atOnce++;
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
                "%d requests: %d answered at once, %d when repeated, %d failed; the longest took %.1f s",
                atOnce + repeated + failed,
                atOnce,
                repeated,
                failed,
                longestNanos / 1e9);
    }
}
