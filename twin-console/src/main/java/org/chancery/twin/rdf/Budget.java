package org.chancery.twin.rdf;

import java.time.Duration;
import org.apache.jena.query.QueryCancelledException;

/** What one query may still use. For its own thread. */
final class Budget {

    static final Duration LONGEST_RUN = Duration.ofSeconds(10);

    /** That all its operators may give together; whatever sorts or groups holds no more than that. */
    private static final long ROWS = 2_000_000;
    /** Of a text that it makes, or a few lines could double one until memory ends. */
    private static final int LONGEST_TEXT = 100_000;

    private static final long CHARACTERS = 32_000_000;

    /** Its message says which bound. A cancellation, since a filter takes any other exception for "false". */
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

    /** Jena's own alarm is heard only between two rows. */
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
