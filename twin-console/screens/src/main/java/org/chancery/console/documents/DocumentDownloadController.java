package org.chancery.console.documents;

import jakarta.annotation.security.PermitAll;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.chancery.console.account.CurrentUser;
import org.chancery.engine.api.document.DocumentService.Content;
import org.chancery.engine.api.document.DocumentService.Type;
import org.chancery.engine.api.node.Engine;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Serves a document's content. It is untrusted, so it is served only as its detected type, with scripts disabled. */
@RestController
@PermitAll
class DocumentDownloadController {

    /** Types that browsers display inline; all others are downloaded. */
    private static final Set<Type> INLINE_TYPES = Set.of(Type.PDF, Type.JPEG, Type.PNG);

    private static final String CONTENT_SECURITY_POLICY =
            "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'";

    private final Engine engine;

    DocumentDownloadController(Engine engine) {
        this.engine = engine;
    }

    static String url(String number, String id) {
        return "documents/" + number + "/" + id;
    }

    @GetMapping("/documents/{number}/{id}")
    void document(@PathVariable String number, @PathVariable String id, HttpServletResponse response)
            throws IOException {
        Content content = engine.documents().content(CurrentUser.actor(), number, id);
        ContentDisposition.Builder disposition =
                INLINE_TYPES.contains(content.type()) ? ContentDisposition.inline() : ContentDisposition.attachment();
        response.setContentType(content.type().mediaType());
        response.setContentLength(content.bytes().length);
        response.setHeader(
                HttpHeaders.CONTENT_DISPOSITION,
                disposition
                        .filename(content.name(), StandardCharsets.UTF_8)
                        .build()
                        .toString());
        response.setHeader(HttpHeaders.CACHE_CONTROL, "no-store");
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.setHeader("Cross-Origin-Resource-Policy", "same-origin");
        // Some browsers treat their PDF viewer as a plug-in, which a sandbox would block.
        response.setHeader(
                "Content-Security-Policy",
                CONTENT_SECURITY_POLICY + (content.type() == Type.PDF ? "; object-src 'self'" : "; sandbox"));
        response.getOutputStream().write(content.bytes());
    }
}
