package org.chancery.features.city.console.ngsi;

import com.vaadin.flow.server.auth.AnonymousAllowed;
import jakarta.annotation.security.PermitAll;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.web.FeatureDisabledException;
import org.chancery.features.city.twin.DigitalTwin;
import org.chancery.features.city.twin.NgsiService;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/** Serves the city twin over NGSI-LD. */
@RestController
@PermitAll
class NgsiController {

    private final ObjectProvider<DigitalTwin> twin;

    NgsiController(ObjectProvider<DigitalTwin> twin) {
        this.twin = twin;
    }

    /** Public, because JSON-LD processors fetch contexts without credentials. */
    @AnonymousAllowed
    @GetMapping(NgsiService.ROOT + "/jsonldContexts/{name:core|city}")
    ResponseEntity<byte[]> context(@PathVariable String name) {
        Map<String, String> type = Map.of(HttpHeaders.CONTENT_TYPE, "application/ld+json");
        return toResponseEntity(
                new NgsiService.Response(200, type, ngsi().context(name).orElseThrow()));
    }

    /** Accepts all methods and content types, so that the broker can reject them as the standard requires. */
    @RequestMapping(NgsiService.ROOT + "/**")
    ResponseEntity<byte[]> handle(HttpServletRequest request) throws IOException {
        Map<String, String> headers = new HashMap<>();
        for (String name : Collections.list(request.getHeaderNames())) {
            headers.put(name.toLowerCase(Locale.ROOT), String.join(", ", Collections.list(request.getHeaders(name))));
        }
        String path = request.getRequestURI().substring(request.getContextPath().length() + NgsiService.ROOT.length());
        NgsiService.Request ngsiRequest = new NgsiService.Request(
                request.getMethod(),
                ServletUriComponentsBuilder.fromContextPath(request).toUriString(),
                request.getQueryString() == null ? path : path + "?" + request.getQueryString(),
                headers,
                request.getInputStream().readNBytes(NgsiService.MAX_BODY_BYTES + 1));
        return toResponseEntity(ngsi().handle(CurrentUser.actor(), ngsiRequest));
    }

    private NgsiService ngsi() {
        return twin.getIfAvailable(() -> {
                    throw new FeatureDisabledException("no-city");
                })
                .ngsi();
    }

    private static ResponseEntity<byte[]> toResponseEntity(NgsiService.Response response) {
        ResponseEntity.BodyBuilder builder = ResponseEntity.status(response.status());
        response.headers().forEach(builder::header);
        return response.body().isEmpty()
                ? builder.build()
                : builder.body(response.body().getBytes(StandardCharsets.UTF_8));
    }
}
