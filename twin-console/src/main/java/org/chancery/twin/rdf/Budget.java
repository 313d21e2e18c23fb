package org.chancery.twin.rdf;

import java.time.Duration;
import org.apache.jena.query.QueryCancelledException;

/** The resource limits of one query. Confined to the query's thread. */
final class Budget {

    static final Duration LONGEST_RUN = Duration.ofSeconds(10);

    /** The total across all operators, which also bounds the memory for sorting and grouping. */
    private static final long ROWS = 2_000_000;
    /** Limits computed strings; otherwise a short query could double one until memory runs out. */
    private static final int LONGEST_TEXT = 100_000;

    private static final long CHARACTERS = 32_000_000;

    /**
     * Thrown when a limit is exceeded. It is a cancellation, because a filter treats any other exception as "false".
     */
    static final class Exceeded extends QueryCancelledException {
        private static final long serialVersionUID = 1;

        private final String words;

        Exceeded(String words) {
            this.words = words;
        }

        @Override
        public String getMessage() {
            return words;
        }
    }

    private final long began = System.nanoTime();
    private long rows;
    private long characters;

    /** Cancels the query if it has timed out. Jena checks its own timeout only between rows. */
    void goOn() {
        if (System.nanoTime() - began > LONGEST_RUN.toNanos()) {
            throw new QueryCancelledException();
        }
    }

    void row() {
        goOn();
        if (++rows > ROWS) {
            throw new Exceeded("The query processes more than " + ROWS + " rows. Narrow it, or use LIMIT.");
        }
    }

    void characters(int more) {
        goOn();
        characters += more;
        if (characters > CHARACTERS) {
            throw new Exceeded("The query produces strings of more than " + CHARACTERS + " characters in total. Narrow it.");
        }
    }

    static void text(long length) {
        if (length > LONGEST_TEXT) {
            throw new Exceeded("The query produces a string of more than " + LONGEST_TEXT + " characters.");
        }
    }
}
