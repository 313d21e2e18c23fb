package org.chancery.console.erasures;

import jakarta.annotation.security.PermitAll;
import org.chancery.console.privacy.ErasureLinks;
import org.chancery.engine.api.node.Engine;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Serves erasure certificates as verifiable files. */
@RestController
@PermitAll
public class ErasureReceiptController {

    private final Engine engine;

    ErasureReceiptController(Engine engine) {
        this.engine = engine;
    }

    @GetMapping("/receipts/erasures/{id}")
    public ResponseEntity<byte[]> certificate(@PathVariable String id) {
        return ErasureLinks.download(id, engine.erasures()::certificate);
    }
}
