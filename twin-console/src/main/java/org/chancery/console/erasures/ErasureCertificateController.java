package org.chancery.console.erasures;

import jakarta.annotation.security.PermitAll;
import java.util.function.BiFunction;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.DownloadResponses;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.Engine;
import org.chancery.ledger.Receipt;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Serves erasure certificates as verifiable files. */
@RestController
@PermitAll
public class ErasureCertificateController {

    private final Engine engine;

    ErasureCertificateController(Engine engine) {
        this.engine = engine;
    }

    @GetMapping("/receipts/erasures/{id}")
    public ResponseEntity<byte[]> certificate(@PathVariable String id) {
        return download(id, engine.erasures()::certificate);
    }

    /** Responds with a certificate, or with 404 if the user may not see it. */
    public static ResponseEntity<byte[]> download(String id, BiFunction<Actor, String, Receipt> certificate) {
        try {
            String text = certificate.apply(CurrentUser.actor(), id).text();
            String name = "erasure-" + id.replaceAll("[^A-Za-z0-9_-]", "") + ".receipt";
            return DownloadResponses.text(name, text);
        } catch (EngineException.NotPermitted hidden) { // do not reveal that it exists
            throw new EngineException.NotFound("certificate", id);
        }
    }
}
