package org.chancery.features.attestations.console;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.web.LogKeyFile;
import org.chancery.engine.api.EngineException;
import org.chancery.features.attestations.CredentialService;
import org.chancery.features.attestations.dossier.AsicContainer;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Serves a signed-in user's offers, predicates and dossiers, to the console's scripts and to the API. */
@RestController
@PermitAll
class HolderController {

    static final String DOSSIERS = "exports/dossiers/";

    private static final int MAX_EXPORTS = 2;

    private final AttestationScreenContext context;
    private final DossierExporter exporter;

    /** A dossier is held in memory until it has been sent. */
    private final Semaphore exports = new Semaphore(MAX_EXPORTS);

    HolderController(AttestationScreenContext context, LogKeyFile keyFile) {
        this.context = context;
        exporter = new DossierExporter(context, keyFile);
    }

    @Operation(summary = "Returns a link with which a wallet collects the caller's document")
    @GetMapping({"/api/credentials/offers/{document}", "/exports/credentials/offers/{document}"})
    Map<String, String> offerCredential(@PathVariable String document) {
        return Map.of(
                "link",
                context.credentials().offer(CurrentUser.actor(), document).toUri());
    }

    @Operation(summary = "Returns today's BBS credential for the caller's document")
    @GetMapping({"/api/credentials/predicates/{document}", "/exports/credentials/predicates/{document}"})
    CredentialService.Predicates issuePredicates(@PathVariable String document) {
        context.requireCurrent();
        return context.credentials().issuePredicates(CurrentUser.actor(), document);
    }

    @Operation(summary = "Returns a link with which a wallet presents a credential for the caller")
    @GetMapping("/api/credentials/requests")
    Map<String, String> requestPresentation(
            @RequestParam String type, @RequestParam(defaultValue = "") List<String> claims) {
        return Map.of(
                "link",
                PresentView.SCHEME
                        + context.presentations()
                                .request(CurrentUser.actor(), type, claims)
                                .toQuery());
    }

    @Operation(summary = "Returns a case as a sealed ASiC-E dossier")
    @GetMapping({"/api/dossiers/{number}", "/" + DOSSIERS + "{number}"})
    void exportDossier(@PathVariable String number, HttpServletResponse response) throws IOException {
        if (!exports.tryAcquire()) {
            throw new EngineException.NotCurrent(null);
        }
        try {
            byte[] dossier = exporter.export(CurrentUser.actor(), number);
            response.setContentType(AsicContainer.MEDIA_TYPE);
            response.setHeader(
                    HttpHeaders.CONTENT_DISPOSITION,
                    ContentDisposition.attachment()
                            .filename(number + ".asice")
                            .build()
                            .toString());
            response.getOutputStream().write(dossier);
        } finally {
            exports.release();
        }
    }
}
