package org.chancery.features.exchange.console;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.PermitAll;
import jakarta.servlet.http.HttpServletRequest;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.DownloadResponses;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.exchange.Exchange;
import org.chancery.features.exchange.ExchangeAuditService;
import org.chancery.features.exchange.HttpTransport;
import org.chancery.features.exchange.OfferService;
import org.springframework.format.annotation.DateTimeFormat;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

/** Serves offers to registered systems, and the evidence of exchanges to auditors. */
@RestController
@PermitAll
class ExchangeController {

    static final String DOWNLOADS = "exports/exchanges/";

    private final Engine engine;
    private final HttpTransport transport;

    ExchangeController(Engine engine, HttpTransport transport) {
        this.engine = engine;
        this.transport = transport;
    }

    @Operation(summary = "Lists who offers which data")
    @GetMapping("/api/exchange/offers")
    List<OfferService.CatalogueItem> listOffers() {
        return engine.service(OfferService.class).catalogue(CurrentUser.actor());
    }

    /** Takes the body as bytes, because a signature covers them exactly. */
    @Operation(summary = "Calls an offer, once for each idempotency key")
    @PostMapping("/api/exchange/offers/{offer}")
    OfferService.Response callOffer(
            @PathVariable String offer,
            @RequestHeader(name = "Idempotency-Key", defaultValue = "") String key,
            @RequestHeader(name = "webhook-id", defaultValue = "") String webhookId,
            @RequestHeader(name = "webhook-timestamp", defaultValue = "") String timestamp,
            @RequestHeader(name = "webhook-signature", defaultValue = "") String signature,
            @RequestBody byte[] body) {
        var request = new OfferService.Request(
                webhookId.isEmpty() ? key : webhookId, new String(body, StandardCharsets.UTF_8), timestamp, signature);
        return engine.service(OfferService.class).call(CurrentUser.actor(), offer, request);
    }

    /** Reads the group's values from the request itself, because Spring would split a single one at its commas. */
    @Operation(summary = "Lists the next ten batches of a feed that have rows of a group")
    @GetMapping("/api/exchange/feeds/{feed}")
    List<OfferService.Batch> listFeedBatches(
            @PathVariable String feed, @RequestParam(defaultValue = "") String after, HttpServletRequest request) {
        List<String> group = Stream.ofNullable(request.getParameterValues("group"))
                .flatMap(Stream::of)
                .toList();
        return engine.service(OfferService.class).listBatches(CurrentUser.actor(), feed, group, after);
    }

    @Operation(summary = "Lists a page of the calling peer's exchanges of one day")
    @GetMapping("/api/exchange/records")
    List<Exchange> listPeerExchanges(
            @RequestParam @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate day,
            @RequestParam(defaultValue = "") String after) {
        return audits().listForPeer(CurrentUser.actor(), day, after);
    }

    @Operation(summary = "Compares one day's exchanges with those of a peer")
    @GetMapping("/api/exchange/endpoints/{endpoint}/differences")
    ExchangeAuditService.Reconciliation reconcileWithPeer(
            @PathVariable String endpoint, @RequestParam @DateTimeFormat(iso = DateTimeFormat.ISO.DATE) LocalDate day) {
        return audits().reconcile(CurrentUser.actor(), endpoint, day, transport);
    }

    @Operation(summary = "Returns both sides' receipts for an exchange")
    @GetMapping("/api/exchange/endpoints/{endpoint}/evidence/{id}")
    ExchangeAuditService.Evidence getExchangeEvidence(@PathVariable String endpoint, @PathVariable String id) {
        return audits().evidence(CurrentUser.actor(), endpoint, id);
    }

    @GetMapping("/" + DOWNLOADS + "{endpoint}/{id}")
    ResponseEntity<byte[]> downloadEvidence(@PathVariable String endpoint, @PathVariable String id) {
        ExchangeAuditService.Evidence evidence = getExchangeEvidence(endpoint, id);
        return DownloadResponses.of(
                "exchange-" + evidence.exchange().id() + ".json",
                MediaType.APPLICATION_JSON,
                JsonMapper.shared().writeValueAsBytes(evidence));
    }

    private ExchangeAuditService audits() {
        return engine.service(ExchangeAuditService.class);
    }
}
