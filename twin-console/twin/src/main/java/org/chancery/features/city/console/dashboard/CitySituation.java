package org.chancery.features.city.console.dashboard;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.api.CityCaseService.CityCase;
import org.chancery.features.city.api.CityServices;
import org.chancery.ledger.Ledger;
import tools.jackson.databind.json.JsonMapper;

/**
 * The city, its alerts, its cases and the ledger size at one time. Slow to load, so do not load it on a UI thread.
 *
 * @param asOf empty for the present
 * @param alerts those needing the user's attention first, then by rank
 * @param attentionRequests the reason why an alert needs the user's attention, by alert id; empty for a past time
 * @param cases those with an overdue step first, then newest first
 * @param ledgerSize number of entries in the main ledger at that time
 */
record CitySituation(
        Optional<Instant> asOf,
        CityMapSnapshot snapshot,
        List<Alert> alerts,
        Map<String, AlertService.HistoryEntry> attentionRequests,
        List<CityCase> cases,
        List<CityCaseService.Effect> effects,
        long ledgerSize) {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final int MAX_EFFECTS = 50;

    static CitySituation load(CityMapSnapshotCache snapshots, Engine engine, Actor actor, Optional<Instant> asOf) {
        CityServices services = CityServices.of(engine);
        Ledger ledger = engine.ledger();
        CityMapSnapshot snapshot = snapshots.get(actor, asOf);
        Map<String, AlertService.HistoryEntry> attentionRequests = asOf.isPresent()
                ? Map.of()
                : services.alerts().callouts(actor).stream()
                        .collect(Collectors.toMap(AlertService.Callout::alert, AlertService.Callout::cause));
        return new CitySituation(
                asOf,
                snapshot,
                services.alerts().listActive(actor, asOf).stream()
                        .sorted(Comparator.comparing(alert -> !attentionRequests.containsKey(alert.id())))
                        .toList(),
                attentionRequests,
                services.cityCases().cases(actor, asOf).stream()
                        .sorted(Comparator.comparing(open -> !open.isOverdue(snapshot.time())))
                        .toList(),
                services.cityCases().effects(MAX_EFFECTS).stream()
                        .filter(effect -> asOf.filter(effect.at()::isAfter).isEmpty())
                        .toList(),
                asOf.map(instant -> ledgerSizeAt(ledger, instant))
                        .orElseGet(() -> ledger.head().size()));
    }

    boolean isLive() {
        return asOf.isEmpty();
    }

    Instant time() {
        return snapshot.time();
    }

    /** Returns whether an event at this time had already happened. */
    boolean hasOccurred(Instant at) {
        return asOf.filter(at::isAfter).isEmpty();
    }

    Optional<Alert> alert(String id) {
        return alerts.stream().filter(alert -> alert.id().equals(id)).findFirst();
    }

    Optional<AlertService.HistoryEntry> attentionRequest(Alert alert) {
        return Optional.ofNullable(attentionRequests.get(alert.id()));
    }

    Optional<CityCase> findOpenCase(String number) {
        return cases.stream().filter(open -> open.number().equals(number)).findFirst();
    }

    /** Uses binary search, since records are ordered by time. */
    private static long ledgerSizeAt(Ledger ledger, Instant instant) {
        long low = 0;
        long high = ledger.head().size();
        while (low < high) {
            long middle = (low + high) >>> 1;
            String time =
                    JSON.readTree(ledger.leaf(middle).publicPart()).path("time").asString("");
            if (CityViewLocation.parseInstant(time).filter(instant::isBefore).isPresent()) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
