package org.chancery.console.api;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Texts;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LogFiles;
import org.chancery.ledger.SideLedgers;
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
class SideLedgersApi {

    private static final MediaType TEXT = MediaType.parseMediaType("text/plain;charset=UTF-8");

    /** Anchors are written once a minute. */
    private static final String RETRY_SECONDS = "60";

    private final Engine engine;
    private final Texts texts;

    SideLedgersApi(Engine engine, Texts texts) {
        this.engine = engine;
        this.texts = texts;
    }

    private SideLedgers sides() {
        return engine.ledger().sides();
    }

    private Ledger ledger(String name) {
        return sides().ledger(name).orElseThrow(() -> new EngineException.NotFound("ledger", name));
    }

    /** Serves the C2SP tlog-tiles resources. */
    @GetMapping({"/ledgers/{name}/checkpoint", "/ledgers/{name}/tile/**"})
    ResponseEntity<byte[]> file(@PathVariable String name, HttpServletRequest request) {
        Ledger ledger = ledger(name);
        String path = request.getServletPath().substring(("/ledgers/" + name).length());
        return new LogFiles(ledger, ledger::published)
                .get(path)
                .map(resource -> LogApi.answer(resource, request.getHeader(HttpHeaders.ACCEPT_ENCODING)))
                .orElseGet(() -> ResponseEntity.notFound().build());
    }

    /** Returns the ledger's verifier keys in C2SP signed-note format, one per line. */
    @GetMapping("/ledgers/{name}/log.vkey")
    ResponseEntity<String> keys(@PathVariable String name) {
        ledger(name);
        return ResponseEntity.ok()
                .contentType(TEXT)
                .body(String.join("\n", sides().all().get(name).keys()) + "\n");
    }

    /** Returns the proof of a record up to the main ledger's checkpoint. */
    @GetMapping("/ledgers/{name}/receipts/{index}")
    ResponseEntity<?> receipt(@PathVariable String name, @PathVariable long index, Locale locale) {
        if (index < 0 || index >= ledger(name).head().size()) {
            throw new EngineException.NotFound("receipt", String.valueOf(index));
        }
        return sides().receipt(name, index)
                .<ResponseEntity<?>>map(
                        receipt -> ResponseEntity.ok().contentType(TEXT).body(receipt.text()))
                .orElseGet(() -> notYet(locale));
    }

    private ResponseEntity<ProblemDetail> notYet(Locale locale) {
        ProblemDetail problem = ProblemDetail.forStatusAndDetail(
                HttpStatus.SERVICE_UNAVAILABLE, texts.getTranslation("api.not-anchored", locale));
        problem.setProperty("code", "not-anchored");
        return ResponseEntity.status(HttpStatus.SERVICE_UNAVAILABLE)
                .header(HttpHeaders.RETRY_AFTER, RETRY_SECONDS)
                .body(problem);
    }

    @Operation(summary = "Lists the side ledgers")
    @GetMapping("/api/ledgers")
    List<Side> all() {
        return sides().all().entrySet().stream()
                .map(one -> side(one.getKey(), one.getValue()))
                .toList();
    }

    private Side side(String name, SideLedgers.Standing standing) {
        return new Side(
                name,
                standing.log(),
                ledger(name).head().size(),
                standing.anchor().map(anchor -> anchor.head().size()).orElse(0L),
                standing.trouble());
    }

    /** Adds a side ledger. For administrators only. */
    @Operation(summary = "Adds a side ledger; for administrators")
    @PutMapping("/api/ledgers/{name}")
    ResponseEntity<Void> add(@PathVariable String name) {
        engine.ledgers().add(SignedIn.actor(), name);
        return ResponseEntity.noContent().build();
    }

    /**
     * @param log the ledger's log name
     * @param size number of entries on this node
     * @param anchored number of entries anchored in the main ledger
     * @param trouble any conflict between the main ledger's records and this node's copy
     */
    record Side(String name, String log, long size, long anchored, Optional<String> trouble) {}
}
