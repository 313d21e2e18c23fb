package org.chancery.console.ngsi;

import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.chancery.console.access.SignedIn;
import org.chancery.console.api.NoCity;
import org.chancery.twin.Ngsi;
import org.chancery.twin.Twin;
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
class NgsiApi {

    private final ObjectProvider<Twin> twin;

    NgsiApi(ObjectProvider<Twin> twin) {
        this.twin = twin;
    }

    /** Public, because JSON-LD processors fetch contexts without credentials. */
    @GetMapping(Ngsi.ROOT + "/jsonldContexts/{name:core|city}")
    ResponseEntity<byte[]> context(@PathVariable String name) {
        Map<String, String> type = Map.of(HttpHeaders.CONTENT_TYPE, "application/ld+json");
        return sent(new Ngsi.Response(200, type, ngsi().context(name).orElseThrow()));
    }

    /** Accepts all methods and content types, so that the broker can reject them as the standard requires. */
    @RequestMapping(Ngsi.ROOT + "/**")
    ResponseEntity<byte[]> answer(HttpServletRequest request) throws IOException {
        Map<String, String> headers = new HashMap<>();
        for (String name : Collections.list(request.getHeaderNames())) {
            headers.put(name.toLowerCase(Locale.ROOT), String.join(", ", Collections.list(request.getHeaders(name))));
        }
        String path = request.getRequestURI().substring(request.getContextPath().length() + Ngsi.ROOT.length());
        Ngsi.Request asked = new Ngsi.Request(
                request.getMethod(),
                ServletUriComponentsBuilder.fromContextPath(request).toUriString(),
                request.getQueryString() == null ? path : path + "?" + request.getQueryString(),
                headers,
                request.getInputStream().readNBytes(Ngsi.MOST_BYTES + 1));
        return sent(ngsi().answer(SignedIn.actor(), asked));
    }

    private Ngsi ngsi() {
        return twin.getIfAvailable(() -> {
                    throw new NoCity();
                })
                .ngsi();
    }

    private static ResponseEntity<byte[]> sent(Ngsi.Response response) {
        ResponseEntity.BodyBuilder answer = ResponseEntity.status(response.status());
        response.headers().forEach(answer::header);
        return response.body().isEmpty()
                ? answer.build()
                : answer.body(response.body().getBytes(StandardCharsets.UTF_8));
    }
}
