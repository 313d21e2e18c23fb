package org.chancery.twin.rdf;

import java.nio.charset.StandardCharsets;
import org.chancery.twin.Sparql;

/** A rejected SPARQL request, with its HTTP status. */
final class Refusal extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final int status;

    Refusal(int status, String words) {
        super(words, null, false, false);
        this.status = status;
    }

    Sparql.Answer answer() {
        return new Sparql.Answer(
                status, "text/plain; charset=utf-8", (getMessage() + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
