package org.chancery.features.city.twin.rdf;

import java.nio.charset.StandardCharsets;
import org.chancery.features.city.twin.SparqlService;

/** A rejected SPARQL request, with its HTTP status. */
final class SparqlRequestException extends RuntimeException {

    private final int status;

    SparqlRequestException(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    SparqlService.Response toResponse() {
        return new SparqlService.Response(
                status, "text/plain; charset=utf-8", (getMessage() + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
