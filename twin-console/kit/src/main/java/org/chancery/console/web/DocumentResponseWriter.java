package org.chancery.console.web;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.chancery.engine.api.document.DocumentService.Content;
import org.chancery.engine.api.document.DocumentService.Type;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;

/** Sends an uploaded document. It is untrusted, so it is served only as its detected type, with scripts disabled. */
public final class DocumentResponseWriter {

    /** Types that browsers display inline; all others are downloaded. */
    private static final Set<Type> INLINE_TYPES = Set.of(Type.PDF, Type.JPEG, Type.PNG);

    private static final String CONTENT_SECURITY_POLICY =
            "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'";

    private DocumentResponseWriter() {}

    public static void write(Content content, HttpServletResponse response) throws IOException {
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
