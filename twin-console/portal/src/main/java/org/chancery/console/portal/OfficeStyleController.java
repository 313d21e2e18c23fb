package org.chancery.console.portal;

import com.vaadin.flow.server.auth.AnonymousAllowed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Locale;
import org.chancery.console.shell.OfficeProperties;
import org.springframework.http.CacheControl;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the office's colour and logo as a stylesheet, which the portal and the console both load. */
@RestController
@AnonymousAllowed
class OfficeStyleController {

    private static final int MAX_LOGO_BYTES = 50_000;
    private static final MediaType CSS = MediaType.valueOf("text/css");

    private final String stylesheet;

    OfficeStyleController(OfficeProperties office) {
        stylesheet = (office.colour().isEmpty() ? "" : "html:root { --masthead: " + office.colour() + "; }\n")
                + (office.logo() == null ? "" : logoRule(office.logo()));
    }

    /** As a CSS image, an SVG file can run no script. */
    private static String logoRule(Path file) {
        String name = file.getFileName().toString().toLowerCase(Locale.ROOT);
        try {
            if (!name.matches(".*\\.(png|svg)") || Files.size(file) > MAX_LOGO_BYTES) {
                throw new IllegalArgumentException("chancery.office.logo must be a PNG or SVG file of at most 50 KB");
            }
            return ".brand .brand-mark { background: center / contain no-repeat url(data:image/%s;base64,%s); box-shadow: none; height: 2rem; width: 2rem; }\n"
                    .formatted(
                            name.endsWith(".png") ? "png" : "svg+xml",
                            Base64.getEncoder().encodeToString(Files.readAllBytes(file)));
        } catch (IOException e) {
            throw new IllegalArgumentException("chancery.office.logo cannot be read: " + file, e);
        }
    }

    @GetMapping("/console/office.css")
    ResponseEntity<String> stylesheet() {
        return ResponseEntity.ok()
                .contentType(CSS)
                .cacheControl(CacheControl.maxAge(Duration.ofMinutes(5)))
                .body(stylesheet);
    }
}
