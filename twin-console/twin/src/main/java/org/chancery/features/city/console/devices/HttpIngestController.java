package org.chancery.features.city.console.devices;

import com.vaadin.flow.server.auth.AnonymousAllowed;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.Optional;
import org.chancery.console.web.FeatureDisabledException;
import org.chancery.engine.api.EngineException;
import org.chancery.features.city.twin.DigitalTwin;
import org.chancery.features.city.twin.HttpIngestService;
import org.chancery.features.city.twin.HttpIngestService.Result;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.core.Authentication;
import org.springframework.security.web.authentication.www.BasicAuthenticationConverter;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Receives a gateway's JSON. It sends no challenge, so a browser never stores the credentials for other sites to use. */
@RestController
@AnonymousAllowed
record HttpIngestController(ObjectProvider<DigitalTwin> twins) {

    private static final Result UNAVAILABLE = new Result(503, "No node accepts readings now. Send the message again.");

    @PostMapping(HttpIngestService.PATH)
    ResponseEntity<ProblemDetail> submit(HttpServletRequest request) throws IOException {
        HttpIngestService service = twins.getIfAvailable(() -> {
                    throw new FeatureDisabledException("no-city");
                })
                .httpIngest();
        byte[] payload = request.getInputStream().readAllBytes(); // bounded like every anonymous body
        Result result = findCredentials(request)
                .map(sender -> submit(
                        service,
                        new HttpIngestService.Message(sender.getName(), (String) sender.getCredentials(), payload)))
                .orElse(new Result(
                        401, "Use HTTP Basic with the gateway's user name and password. Nothing was saved."));
        ResponseEntity.BodyBuilder response = ResponseEntity.status(result.status());
        return result.detail().isEmpty()
                ? response.build()
                : response.body(ProblemDetail.forStatusAndDetail(HttpStatus.valueOf(result.status()), result.detail()));
    }

    private static Result submit(HttpIngestService service, HttpIngestService.Message message) {
        try {
            return service.submit(message).orElse(UNAVAILABLE);
        } catch (EngineException e) {
            return UNAVAILABLE;
        }
    }

    private static Optional<Authentication> findCredentials(HttpServletRequest request) {
        try {
            return Optional.ofNullable(new BasicAuthenticationConverter().convert(request));
        } catch (BadCredentialsException malformed) {
            return Optional.empty();
        }
    }
}
