package org.chancery.console.api;

import com.vaadin.flow.server.auth.AnonymousAllowed;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.page.UniformRefusal;
import org.chancery.console.shell.ShardUrls;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.cases.NextAction;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.ledger.Ledger;
import org.springframework.http.CacheControl;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.util.UriUtils;

/** Serves cases and receipts as JSON, with the same permissions as the console. */
@RestController
@PermitAll
@RequestMapping("/api")
class CaseController {

    private static final MediaType TEXT = MediaType.parseMediaType("text/plain;charset=UTF-8");

    private final Engine engine;
    private final ShardRegistry shards;

    CaseController(Engine engine, ShardRegistry shards) {
        this.engine = engine;
        this.shards = shards;
    }

    /** @param at index of one of the case's records, to get the state after it; defaults to the current state */
    @Operation(summary = "Returns a case, in its current state or as of the record 'at'")
    @GetMapping("/cases/{number}")
    Case getCase(@PathVariable String number, @RequestParam Optional<Long> at) {
        CaseService.View view = at.map(leaf -> engine.cases().view(CurrentUser.actor(), number, leaf))
                .orElseGet(() -> engine.cases().view(CurrentUser.actor(), number));
        CaseService.Summary summary = view.summary();
        return new Case(
                summary.number(),
                shards.shardOf(number),
                summary.service(),
                summary.title(),
                summary.status(),
                summary.started(),
                summary.ended(),
                summary.promised(),
                summary.statutory(),
                view.tokens(),
                incidents(view),
                view.fields().stream()
                        .map(field -> new Field(field.name(), field.state(), field.value()))
                        .toList(),
                at.isPresent() ? List.of() : engine.cases().nextActions(CurrentUser.actor(), number));
    }

    /** Returns the elements with incidents. Only administrators see the technical messages. */
    private static Map<String, String> incidents(CaseService.View view) {
        boolean administrator = CurrentUser.actor().roles().contains(Actor.Role.ADMINISTRATOR);
        return view.incidents().entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, incident -> administrator ? incident.getValue() : ""));
    }

    /** Returns the case's transitions in log order, each with its receipt URL. */
    @Operation(summary = "Lists a case's records, each with its receipt URL")
    @GetMapping("/cases/{number}/receipts")
    List<RecordSummary> receipts(@PathVariable String number) {
        Map<Long, List<CaseService.Step>> leaves = engine.cases().auditTrail(CurrentUser.actor(), number).stream()
                .collect(Collectors.groupingBy(CaseService.Step::leaf, TreeMap::new, Collectors.toList()));
        Function<Map.Entry<Long, List<CaseService.Step>>, RecordSummary> toSummary = leaf -> new RecordSummary(
                leaf.getKey(),
                leaf.getValue().getFirst().at(),
                leaf.getValue().stream()
                        .map(step -> new Transition(step.transition(), step.element()))
                        .toList(),
                new ShardUrls(shards.shardOf(number)).url("/api/receipts/" + leaf.getKey()),
                "/api/cases/" + UriUtils.encodePathSegment(number, StandardCharsets.UTF_8) + "/receipts/"
                        + leaf.getKey());
        return leaves.entrySet().stream().map(toSummary).toList();
    }

    @Operation(summary = "The receipt of a case's record, with the events and values that the caller may see")
    @GetMapping("/cases/{number}/receipts/{leaf}")
    ResponseEntity<String> openedReceipt(@PathVariable String number, @PathVariable long leaf) {
        return ResponseEntity.ok()
                .contentType(TEXT)
                .body(engine.cases().receipt(CurrentUser.actor(), number, leaf).text());
    }

    /** Returns the receipt for a leaf of a shard. It is public, because it opens nothing of a confidential record. */
    @Operation(summary = "The receipt of a record, as C2SP tlog-proof")
    @AnonymousAllowed
    @GetMapping("/receipts/{leaf}")
    ResponseEntity<String> receipt(
            @PathVariable long leaf, @RequestParam(defaultValue = ShardRegistry.MAIN) String shard) {
        Ledger ledger = shards.engine(shard).ledger();
        if (leaf < 0 || leaf >= ledger.head().size()) {
            throw new EngineException.NotFound("receipt", String.valueOf(leaf));
        }
        return ResponseEntity.ok().contentType(TEXT).body(ledger.receipt(leaf).text());
    }

    /**
     * Returns the receipt for the latest status record of the leaf's case, or 204 if there is none. Verifiers use it to
     * check whether a receipt's status is still current.
     *
     * @param caseName the case's pseudonym, which shows that the caller holds a receipt of a confidential case
     */
    @Operation(summary = "The receipt of the newest status of the same case; 204 if there is none")
    @AnonymousAllowed
    @GetMapping("/receipts/{leaf}/later")
    ResponseEntity<String> laterReceipt(
            @PathVariable long leaf,
            @RequestParam(defaultValue = ShardRegistry.MAIN) String shard,
            @RequestHeader(name = "Chancery-Case", defaultValue = "") String caseName) {
        return UniformRefusal.apply(() -> shards.engine(shard).cases().latestStatus(leaf, caseName))
                .map(receipt -> ResponseEntity.ok()
                        .contentType(TEXT)
                        .cacheControl(CacheControl.noStore())
                        .body(receipt.text()))
                .orElseGet(() -> ResponseEntity.noContent().build());
    }

    record Case(
            String number,
            String shard,
            String service,
            String title,
            CaseService.Status status,
            Instant started,
            Optional<Instant> ended,
            Optional<Instant> promised,
            Optional<Instant> statutory,
            List<String> tokens,
            Map<String, String> incidents,
            List<Field> fields,
            List<NextAction> nextActions) {}

    record Field(String name, CaseService.Field.State state, Optional<String> value) {}

    /**
     * @param receipt URL of the receipt that anyone may fetch
     * @param openedReceipt URL of the one that also shows what happened
     */
    record RecordSummary(long leaf, Instant at, List<Transition> transitions, String receipt, String openedReceipt) {}

    record Transition(String type, String element) {}
}
