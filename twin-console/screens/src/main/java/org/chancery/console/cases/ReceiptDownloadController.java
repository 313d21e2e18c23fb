package org.chancery.console.cases;

import jakarta.annotation.security.PermitAll;
import java.nio.charset.StandardCharsets;
import org.chancery.audit.CaseProofPage;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.DownloadResponses;
import org.chancery.console.web.LogKeyFile;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.Engine;
import org.chancery.ledger.Receipt;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.support.ServletUriComponentsBuilder;

/** Serves downloads of a step's receipt, a case's certificates and a self-verifying page for the whole case. */
@RestController
@PermitAll
class ReceiptDownloadController {

    private static final MediaType TEXT = new MediaType(MediaType.TEXT_PLAIN, StandardCharsets.UTF_8);
    private static final MediaType HTML = new MediaType(MediaType.TEXT_HTML, StandardCharsets.UTF_8);

    private final Engine engine;
    private final LogKeyFile keyFile;
    private final DateTimeFormats time;

    ReceiptDownloadController(Engine engine, LogKeyFile keyFile, DateTimeFormats time) {
        this.time = time;
        this.engine = engine;
        this.keyFile = keyFile;
    }

    @GetMapping("/receipts/{number}/{leaf}")
    ResponseEntity<byte[]> receipt(@PathVariable String number, @PathVariable long leaf) {
        try {
            Receipt receipt = engine.cases().receipt(CurrentUser.actor(), number, leaf);
            return attachment(number, "-" + leaf + ".receipt", TEXT, receipt.text());
        } catch (EngineException.NotPermitted hidden) { // do not reveal that it exists
            throw new EngineException.NotFound("receipt", number);
        }
    }

    @GetMapping("/receipts/{number}")
    ResponseEntity<byte[]> page(@PathVariable String number) {
        try {
            CaseProofPage page = engine.cases().proofPage(CurrentUser.actor(), number);
            String verifyUrl = ServletUriComponentsBuilder.fromCurrentContextPath()
                    .path("/verify")
                    .toUriString();
            // without the key history, the page still verifies under the current key
            String history = keyFile.history().orElse(CaseProofPage.EMPTY_HISTORY);
            return attachment(number, ".html", HTML, page.html(verifyUrl, keyFile.policy(), history, time.zone()));
        } catch (EngineException.NotPermitted hidden) {
            throw new EngineException.NotFound("case", number);
        }
    }

    @GetMapping("/receipts/{number}/certificate")
    ResponseEntity<byte[]> certificate(@PathVariable String number) {
        String text = engine.certifications()
                .certificates(CurrentUser.actor(), number)
                .orElseThrow(() -> new EngineException.NotFound("certificate", number));
        return attachment(number, ".certificate", TEXT, text);
    }

    private static ResponseEntity<byte[]> attachment(String number, String suffix, MediaType type, String text) {
        String name = number.replaceAll("[^A-Za-z0-9._-]", "-") + suffix;
        return DownloadResponses.of(name, type, text.getBytes(StandardCharsets.UTF_8));
    }
}
