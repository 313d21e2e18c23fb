package org.chancery.console.api;

import com.vaadin.flow.server.auth.AnonymousAllowed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.chancery.audit.CaseProofPage;
import org.chancery.audit.conformance.ConformanceService;
import org.chancery.console.web.LogKeyFile;
import org.chancery.engine.api.node.Engine;
import org.springframework.http.CacheControl;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the browser verifier, the keys it may trust, and the templates of case proof pages. */
@RestController
@AnonymousAllowed
class VerifierResourceController {

    private static final MediaType SCRIPT = new MediaType("text", "javascript", StandardCharsets.UTF_8);
    private static final MediaType TEXT = new MediaType("text", "plain", StandardCharsets.UTF_8);

    private final Engine engine;
    private final LogKeyFile keyFile;

    VerifierResourceController(Engine engine, LogKeyFile keyFile) {
        this.engine = engine;
        this.keyFile = keyFile;
    }

    /** Returns the log's keys and the witness quorum that a receipt needs. */
    @GetMapping("/log.policy")
    ResponseEntity<byte[]> policy() {
        return toResponse(keyFile.policy(), TEXT);
    }

    /**
     * Returns the keys with which the listed witnesses sign conformance statements, one per line. Users decide which to
     * trust; each witness also publishes its own key.
     */
    @GetMapping("/checkers.vkey")
    ResponseEntity<byte[]> conformanceKeys() {
        StringBuilder keys = new StringBuilder();
        ConformanceService.of(engine.ledger().witnesses())
                .conformanceStatements()
                .forEach(said -> keys.append(said.verifierKey()).append('\n'));
        return toResponse(keys.toString(), TEXT);
    }

    /** Returns the policy on which and how many certificates certify a case, without the operator's comments. */
    @GetMapping("/certification.policy")
    ResponseEntity<byte[]> certificationPolicy() throws IOException {
        Path file = keyFile.path().resolveSibling("certification.policy");
        if (!Files.exists(file)) {
            return ResponseEntity.notFound().build();
        }
        StringBuilder policy = new StringBuilder();
        Files.readAllLines(file).stream()
                .filter(line -> !line.isBlank() && !line.strip().startsWith("#"))
                .forEach(line -> policy.append(line).append('\n'));
        return toResponse(policy.toString(), TEXT);
    }

    @GetMapping("/console/verify.js")
    ResponseEntity<byte[]> script() {
        return toResponse(CaseProofPage.script(), SCRIPT);
    }

    @GetMapping("/console/verify-pages.txt")
    ResponseEntity<byte[]> pages() {
        return toResponse(CaseProofPage.templateHashes(), TEXT);
    }

    private static ResponseEntity<byte[]> toResponse(String text, MediaType type) {
        return ResponseEntity.ok()
                .contentType(type)
                .cacheControl(CacheControl.maxAge(Duration.ofMinutes(5)))
                .body(text.getBytes(StandardCharsets.UTF_8));
    }
}
