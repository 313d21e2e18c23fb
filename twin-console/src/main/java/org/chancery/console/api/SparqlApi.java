package org.chancery.console.api;

import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.Objects;
import org.chancery.console.access.SignedIn;
import org.chancery.twin.Sparql;
import org.chancery.twin.Twin;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the city graph read-only over the SPARQL 1.1 Protocol. */
@RestController
class SparqlApi {

    private final ObjectProvider<Twin> twin;

    SparqlApi(ObjectProvider<Twin> twin) {
        this.twin = twin;
    }

    /** Accepts all methods and content types, so that the endpoint can reject them with its own messages. */
    @RequestMapping({"/sparql", "/sparql/"})
    ResponseEntity<byte[]> query(HttpServletRequest request) throws IOException {
        Twin city = twin.getIfAvailable(() -> {
            throw new NoCity();
        });
        Sparql.Answer answer = city.sparql(SignedIn.actor())
                .answer(new Sparql.Request(
                        request.getMethod(),
                        Objects.toString(request.getQueryString(), ""),
                        Objects.toString(request.getContentType(), ""),
                        Objects.toString(request.getHeader(HttpHeaders.ACCEPT), ""),
                        request.getInputStream().readNBytes(Sparql.LONGEST + 1)));
        return ResponseEntity.status(answer.status())
                .header(HttpHeaders.CONTENT_TYPE, answer.contentType())
                .header(HttpHeaders.ALLOW, "GET, HEAD, POST")
                .varyBy(HttpHeaders.ACCEPT)
                .body(answer.body());
    }
}
