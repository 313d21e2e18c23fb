package org.chancery.features.access.console;

import io.swagger.v3.oas.annotations.Operation;
import jakarta.annotation.security.RolesAllowed;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.account.CurrentUser;
import org.chancery.engine.api.EngineException;
import org.chancery.features.access.TrackerEntry;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Implements section 6 of the protocol of Estonia's data tracker (Andmejälgija, "Kasutusteabe esitamise protokoll"), with
 * which a national portal collects a person's entries from many systems.
 */
@RestController
@RolesAllowed("DATA_OFFICER")
@RequestMapping("/api/access/v2")
class FindUsageController {

    private static final int MAX_LIMIT = 1_000;
    private static final String SYSTEM = "Chancery";

    private final AccessScreenContext context;

    FindUsageController(AccessScreenContext context) {
        this.context = context;
    }

    record Usages(int totalUsages, List<Usage> usages) {}

    record Usage(Instant logtime, String action, String receiverCode, String receiverName, String receiverSystem) {}

    @Operation(summary = "Lists the reads of a person's data, newest first")
    @GetMapping("/findUsage")
    Usages findUsage(
            @RequestParam String userCode,
            @RequestParam Optional<Instant> periodStart,
            @RequestParam Optional<Instant> periodEnd,
            @RequestParam(defaultValue = "0") int offset,
            @RequestParam(defaultValue = "1000") int limit,
            @RequestHeader HttpHeaders headers,
            Locale locale) {
        // The protocol spells the header in the first way, and X-Road itself in the second.
        if (headers.getFirst("X-Road-User-Id") == null && headers.getFirst("X-Road-UserId") == null) {
            throw new EngineException.InvalidInput("X-Road-UserId", "access.user-header", Map.of());
        }
        List<TrackerEntry> reads =
                context.tracker().listByIdentifier(CurrentUser.actor(), userCode.replaceFirst("^CN", "")).stream()
                        .filter(TrackerEntry::disclosed)
                        .filter(entry ->
                                periodStart.filter(entry.at()::isBefore).isEmpty()
                                        && periodEnd.filter(entry.at()::isAfter).isEmpty())
                        .toList();
        return new Usages(
                reads.size(),
                reads.stream()
                        .skip(Math.max(0, offset))
                        .limit(Math.clamp(limit, 0, MAX_LIMIT))
                        .map(entry -> toUsage(entry, locale))
                        .toList());
    }

    private Usage toUsage(TrackerEntry entry, Locale locale) {
        AccessFormatter formatter = context.formatter(entry.definitionIds(), locale);
        return new Usage(
                entry.at(),
                formatter.purpose(entry) + ": " + formatter.fields(entry.fields()),
                entry.department(),
                formatter.reader(entry),
                SYSTEM);
    }

    /** Entries are kept for ever, so the period starts before any. */
    @Operation(summary = "Returns the period for which reads are kept")
    @GetMapping("/usagePeriod")
    Map<String, Instant> usagePeriod() {
        return Map.of("periodStart", Instant.EPOCH);
    }

    @Operation(summary = "Returns whether this node can answer findUsage")
    @GetMapping("/heartbeat")
    Map<String, String> heartbeat() {
        try {
            context.tracker().listLogs(CurrentUser.actor());
            return Map.of("status", "OK");
        } catch (EngineException unavailable) {
            return Map.of("status", "FAIL", "message", unavailable.code());
        }
    }
}
