package org.chancery.features.access.console;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.privacy.ErasureLinks;
import org.chancery.console.shell.DownloadResponses;
import org.chancery.features.access.ConsentService;
import org.chancery.features.access.ConsentService.Consent;
import org.chancery.features.access.TrackerEntry;
import org.chancery.features.access.TrackerService;
import org.chancery.features.registers.RegisterField;
import org.chancery.features.registers.RegisterService;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Serves the tracker, consents and requests as JSON, with the same permissions as the screens. */
@RestController
@PermitAll
class AccessController {

    static final String VAULT_CERTIFICATES = "receipts/erasures/vaults/";

    private static final String PROOFS = "exports/access-logs/";

    private final AccessScreenContext context;

    AccessController(AccessScreenContext context) {
        this.context = context;
    }

    static String proofPath(TrackerService.Log log) {
        return PROOFS + log.shard() + (log.byIdentifier() ? "/identifier" : "/account");
    }

    @Operation(summary = "Lists the reads of the caller's data, newest first")
    @GetMapping("/api/access/entries")
    List<TrackerEntry> listAccessEntries() {
        return context.tracker().list(CurrentUser.actor());
    }

    @Operation(summary = "Returns an extract which proves that one of the caller's access logs is complete")
    @GetMapping({"/api/access/logs/{shard}/{log:account|identifier}", "/" + PROOFS + "{shard}/{log:account|identifier}"
    })
    ResponseEntity<byte[]> proveAccessLog(@PathVariable String shard, @PathVariable String log) {
        String extract =
                context.tracker().prove(CurrentUser.actor(), new TrackerService.Log(shard, log.equals("identifier")));
        return DownloadResponses.text("access-" + log + ".extract", extract);
    }

    @Operation(summary = "Lists the reads of a register that are in no person's tracker")
    @GetMapping("/api/access/registers/{register}")
    List<TrackerService.Details> listRegisterReads(@PathVariable String register) {
        return context.tracker().listByRegister(CurrentUser.actor(), register);
    }

    @Operation(summary = "Lists the reads of a service's cases that are in no person's tracker")
    @GetMapping("/api/access/services/{service}")
    List<TrackerService.Details> listServiceReads(@PathVariable String service) {
        return context.tracker().listByService(CurrentUser.actor(), service);
    }

    @Operation(summary = "Lists the purposes for which departments may ask for data")
    @GetMapping("/api/access/purposes")
    List<ConsentService.Purpose> listPurposes() {
        return context.consents().listPurposes(CurrentUser.actor());
    }

    @Operation(summary = "Lists the caller's consents")
    @GetMapping("/api/access/consents")
    List<Consent> listConsents() {
        return context.consents().list(CurrentUser.actor());
    }

    @Operation(summary = "Gives a consent, and returns its id")
    @PostMapping("/api/access/consents")
    Map<String, String> giveConsent(@RequestBody NewConsent consent) {
        String id = context.consents()
                .give(
                        CurrentUser.actor(),
                        orEmpty(consent.register()),
                        orEmpty(consent.purpose()),
                        orEmpty(consent.department()),
                        orEmpty(consent.fields()),
                        Objects.requireNonNullElse(consent.days(), 0));
        return Map.of("id", id);
    }

    @Operation(summary = "Withdraws a consent, and lists the remaining ones")
    @DeleteMapping("/api/access/consents/{id}")
    List<Consent> withdrawConsent(@PathVariable String id) {
        context.consents().withdraw(CurrentUser.actor(), id);
        return listConsents();
    }

    @Operation(summary = "Asks a register for the fields of an entry, for a declared purpose")
    @PostMapping("/api/access/requests")
    RegisterService.Answer requestEntry(@RequestBody EntryRequest request) {
        RegisterService.Answer answer = context.registers()
                .request(
                        CurrentUser.actor(),
                        orEmpty(request.register()),
                        orEmpty(request.key()),
                        orEmpty(request.fields()),
                        orEmpty(request.purpose()),
                        orEmpty(request.justification()));
        Map<String, Object> values = new TreeMap<>(answer.values());
        values.replaceAll((field, value) -> RegisterField.toJson(value));
        return new RegisterService.Answer(answer.found(), values, answer.refused());
    }

    @GetMapping("/" + VAULT_CERTIFICATES + "{id}")
    ResponseEntity<byte[]> certifyVaultErasure(@PathVariable String id) {
        return ErasureLinks.download(id, context.vaults()::certificate);
    }

    private static String orEmpty(String text) {
        return Objects.requireNonNullElse(text, "");
    }

    private static Set<String> orEmpty(List<String> fields) {
        return Stream.ofNullable(fields)
                .flatMap(List::stream)
                .map(AccessController::orEmpty)
                .collect(Collectors.toSet());
    }

    record NewConsent(String register, String purpose, String department, List<String> fields, Integer days) {}

    /** @param justification only in an emergency */
    record EntryRequest(String register, String key, List<String> fields, String purpose, String justification) {

        /** Omits the key, which may be personal. */
        @Override
        public String toString() {
            return "EntryRequest[" + register + "]";
        }
    }
}
