package org.chancery.console.city;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.engine.Actor;
import org.chancery.engine.Alerts;
import org.chancery.engine.Alerts.Alert;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Dispatch;
import org.chancery.engine.Dispatch.CityCase;
import org.chancery.engine.Engine;
import org.chancery.ledger.Ledger;
import tools.jackson.databind.json.JsonMapper;

/**
 * The city, its alerts, its cases and the ledger size at one time. Slow to load, so do not load it on a UI thread.
 *
 * @param past empty for the present
 * @param alerts those needing the user's attention first, then by rank
 * @param calls the reason why an alert needs the user's attention, by alert id; empty for a past time
 * @param cases those with an overdue step first, then newest first
 * @param height number of entries in the main ledger at that time
 */
record Scene(
        Optional<Instant> past,
        Survey survey,
        List<Alert> alerts,
        Map<String, Alerts.Step> calls,
        List<CityCase> cases,
        List<Dispatch.Effect> effects,
        long height) {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final int EFFECTS = 50;

    static Scene read(Surveys surveys, Engine engine, Actor actor, Optional<Instant> past) {
        ControlRoom room = engine.controlRoom();
        Ledger ledger = engine.ledger();
        Survey survey = surveys.of(actor, past);
        Map<String, Alerts.Step> calls = past.isPresent()
                ? Map.of()
                : room.alerts().calls(actor).stream().collect(Collectors.toMap(Alerts.Call::alert, Alerts.Call::why));
        return new Scene(
                past,
                survey,
                room.alerts().standing(actor, past).stream()
                        .sorted(Comparator.comparing(alert -> !calls.containsKey(alert.id())))
                        .toList(),
                calls,
                room.dispatch().cases(actor, past).stream()
                        .sorted(Comparator.comparing(open -> !open.isOverdue(survey.moment())))
                        .toList(),
                room.dispatch().effects(EFFECTS).stream()
                        .filter(effect -> past.filter(effect.at()::isAfter).isEmpty())
                        .toList(),
                past.map(moment -> height(ledger, moment))
                        .orElseGet(() -> ledger.head().size()));
    }

    boolean isLive() {
        return past.isEmpty();
    }

    Instant moment() {
        return survey.moment();
    }

    /** Returns whether an event at this time had already happened. */
    boolean knows(Instant at) {
        return past.filter(at::isAfter).isEmpty();
    }

    Optional<Alert> alert(String id) {
        return alerts.stream().filter(alert -> alert.id().equals(id)).findFirst();
    }

    Optional<Alerts.Step> call(Alert alert) {
        return Optional.ofNullable(calls.get(alert.id()));
    }

    Optional<CityCase> openCase(String number) {
        return cases.stream().filter(open -> open.number().equals(number)).findFirst();
    }

    /** Uses binary search, since records are ordered by time. */
    private static long height(Ledger ledger, Instant moment) {
        long low = 0;
        long high = ledger.head().size();
        while (low < high) {
            long middle = (low + high) >>> 1;
            String time =
                    JSON.readTree(ledger.leaf(middle).publicPart()).path("time").asString("");
            if (CityAddress.moment(time).filter(moment::isBefore).isPresent()) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
