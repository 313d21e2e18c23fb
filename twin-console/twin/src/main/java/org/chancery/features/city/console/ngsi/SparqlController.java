package org.chancery.features.city.console.ngsi;

import jakarta.annotation.security.PermitAll;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.Objects;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.web.FeatureDisabledException;
import org.chancery.features.city.twin.DigitalTwin;
import org.chancery.features.city.twin.SparqlService;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the city graph read-only over the SPARQL 1.1 Protocol. */
@RestController
@PermitAll
class SparqlController {

    private final ObjectProvider<DigitalTwin> twin;

    SparqlController(ObjectProvider<DigitalTwin> twin) {
        this.twin = twin;
    }

    /** Accepts all methods and content types, so that the endpoint can reject them with its own messages. */
    @RequestMapping({"/sparql", "/sparql/"})
    ResponseEntity<byte[]> query(HttpServletRequest request) throws IOException {
        DigitalTwin city = twin.getIfAvailable(() -> {
            throw new FeatureDisabledException("no-city");
        });
        SparqlService.Response response = city.sparql(CurrentUser.actor())
                .handle(new SparqlService.Request(
                        request.getMethod(),
                        Objects.toString(request.getQueryString(), ""),
                        Objects.toString(request.getContentType(), ""),
                        Objects.toString(request.getHeader(HttpHeaders.ACCEPT), ""),
                        request.getInputStream().readNBytes(SparqlService.MAX_QUERY_BYTES + 1)));
        return ResponseEntity.status(response.status())
                .header(HttpHeaders.CONTENT_TYPE, response.contentType())
                .header(HttpHeaders.ALLOW, "GET, HEAD, POST")
                .varyBy(HttpHeaders.ACCEPT)
                .body(response.body());
    }
}
