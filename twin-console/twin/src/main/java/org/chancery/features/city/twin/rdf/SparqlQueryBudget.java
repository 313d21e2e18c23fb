package org.chancery.features.city.twin.rdf;

import java.time.Duration;
import org.apache.jena.query.QueryCancelledException;

/** The resource limits of one query. Confined to the query's thread. */
final class SparqlQueryBudget {

    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The total across all operators, which also bounds the memory for sorting and grouping. */
    private static final long MAX_ROWS = 2_000_000;
    /** Limits computed strings; otherwise a short query could double one until memory runs out. */
    private static final int MAX_STRING_LENGTH = 100_000;

    private static final long MAX_CHARACTERS = 32_000_000;

    /**
     * Thrown when a limit is exceeded. It is a cancellation, because a filter treats any other exception as "false".
     */
    static final class ExceededException extends QueryCancelledException {

        private final String message;

        ExceededException(String message) {
            this.message = message;
        }

        @Override
        public String getMessage() {
            return message;
        }
    }

    private final long startNanos = System.nanoTime();
    private long rows;
    private long characters;

    /** Cancels the query if it has timed out. Jena checks its own timeout only between rows. */
    void checkTimeout() {
        if (System.nanoTime() - startNanos > TIMEOUT.toNanos()) {
            throw new QueryCancelledException();
        }
    }

    void chargeRow() {
        checkTimeout();
        if (++rows > MAX_ROWS) {
            throw new ExceededException(
                    "The query processes more than " + MAX_ROWS + " rows. Narrow it, or use LIMIT.");
        }
    }

    void chargeCharacters(int count) {
        checkTimeout();
        characters += count;
        if (characters > MAX_CHARACTERS) {
            throw new ExceededException(
                    "The query produces strings of more than " + MAX_CHARACTERS + " characters in total. Narrow it.");
        }
    }

    static void checkStringLength(long length) {
        if (length > MAX_STRING_LENGTH) {
            throw new ExceededException(
                    "The query produces a string of more than " + MAX_STRING_LENGTH + " characters.");
        }
    }
}
