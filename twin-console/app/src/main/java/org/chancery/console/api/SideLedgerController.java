package org.chancery.console.api;

import com.vaadin.flow.server.auth.AnonymousAllowed;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.MessageBundles;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.Engine;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SideLedgerService;
import org.chancery.ledger.TiledLogResources;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves each side ledger as a separate log under {@code /ledgers/NAME}. */
@RestController
class SideLedgerController {

    private static final MediaType TEXT = MediaType.parseMediaType("text/plain;charset=UTF-8");

    /** Anchors are written once a minute. */
    private static final String RETRY_SECONDS = "60";

    private final Engine engine;
    private final MessageBundles texts;

    SideLedgerController(Engine engine, MessageBundles texts) {
        this.engine = engine;
        this.texts = texts;
    }

    private SideLedgerService sideLedgers() {
        return engine.ledger().sideLedgers();
    }

    private Ledger requireLedger(String name) {
        return sideLedgers().ledger(name).orElseThrow(() -> new EngineException.NotFound("ledger", name));
    }

    /** Serves the C2SP tlog-tiles resources. */
    @AnonymousAllowed
    @GetMapping({"/ledgers/{name}/checkpoint", "/ledgers/{name}/tile/**"})
    ResponseEntity<byte[]> file(@PathVariable String name, HttpServletRequest request) {
        Ledger ledger = requireLedger(name);
        String path = request.getServletPath().substring(("/ledgers/" + name).length());
        return new TiledLogResources(ledger, ledger::publishedCheckpoint)
                .get(path)
                .map(resource ->
                        PublicLogController.toResponse(resource, request.getHeader(HttpHeaders.ACCEPT_ENCODING)))
                .orElseGet(() -> ResponseEntity.notFound().build());
    }

    /** Returns the ledger's verifier keys in C2SP signed-note format, one per line. */
    @AnonymousAllowed
    @GetMapping("/ledgers/{name}/log.vkey")
    ResponseEntity<String> keys(@PathVariable String name) {
        requireLedger(name);
        return ResponseEntity.ok()
                .contentType(TEXT)
                .body(String.join("\n", sideLedgers().all().get(name).keys()) + "\n");
    }

    /** Returns the proof of a record up to the main ledger's checkpoint. */
    @AnonymousAllowed
    @GetMapping("/ledgers/{name}/receipts/{index}")
    ResponseEntity<?> receipt(@PathVariable String name, @PathVariable long index, Locale locale) {
        if (index < 0 || index >= requireLedger(name).head().size()) {
            throw new EngineException.NotFound("receipt", String.valueOf(index));
        }
        return sideLedgers()
                .receipt(name, index)
                .<ResponseEntity<?>>map(
                        receipt -> ResponseEntity.ok().contentType(TEXT).body(receipt.text()))
                .orElseGet(() -> notAnchored(locale));
    }

    private ResponseEntity<ProblemDetail> notAnchored(Locale locale) {
        ProblemDetail problem = ProblemDetail.forStatusAndDetail(
                HttpStatus.SERVICE_UNAVAILABLE, texts.getTranslation("api.not-anchored", locale));
        problem.setProperty("code", "not-anchored");
        return ResponseEntity.status(HttpStatus.SERVICE_UNAVAILABLE)
                .header(HttpHeaders.RETRY_AFTER, RETRY_SECONDS)
                .body(problem);
    }

    @Operation(summary = "Lists the side ledgers")
    @RolesAllowed({"ADMINISTRATOR", "AUDITOR"})
    @GetMapping("/api/ledgers")
    List<LedgerSummary> list() {

        return sideLedgers().all().entrySet().stream()
                .map(one -> toSummary(one.getKey(), one.getValue()))
                .toList();
    }

    private LedgerSummary toSummary(String name, SideLedgerService.Status status) {
        return new LedgerSummary(
                name,
                status.log(),
                requireLedger(name).head().size(),
                status.anchor().map(anchor -> anchor.head().size()).orElse(0L),
                status.anchorError());
    }

    /** Adds a side ledger. For administrators only. */
    @Operation(summary = "Adds a side ledger; for administrators")
    @RolesAllowed("ADMINISTRATOR")
    @PutMapping("/api/ledgers/{name}")
    ResponseEntity<Void> add(@PathVariable String name) {
        engine.ledgers().add(CurrentUser.actor(), name);
        return ResponseEntity.noContent().build();
    }

    /**
     * @param log the ledger's log name
     * @param size number of entries on this node
     * @param anchored number of entries anchored in the main ledger
     * @param trouble any conflict between the main ledger's records and this node's copy
     */
    record LedgerSummary(String name, String log, long size, long anchored, Optional<String> trouble) {}
}
