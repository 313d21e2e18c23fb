package org.chancery.ledger.verify;

import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.chancery.ledger.ToldClock;

/** Reports a case's deadlines, recomputed from the records in its proof page. */
final class ClockStatement {

    private final ToldClock clock = new ToldClock();
    /** Indexes of the entries with clock violations. */
    private final Set<Long> objected = new TreeSet<>();

    private Map<String, Object> lastDates = Map.of();

    ClockStatement(Verdict.ValidCase page) {
        page.records().forEach(record -> follow(record, page.subject()));
    }

    @SuppressWarnings("unchecked") // JSON object keys are strings
    private void follow(Verdict.Valid receipt, String subject) {
        Map<String, Object> record = JsonText.object(receipt.record()).orElse(Map.of());
        Optional<Instant> time = record.get("time") instanceof String text ? Canonical.instant(text) : Optional.empty();
        if (time.isEmpty() || !(record.get("transitions") instanceof List<?> transitions)) {
            return;
        }
        for (Object each : transitions) {
            if (each instanceof Map<?, ?> told
                    && subject.equals(told.containsKey("case") ? told.get("case") : record.get("case"))
                    && told.get("type") instanceof String type
                    && ToldClock.concerns(type)) {
                if (!clock.told((Map<String, Object>) told, time.get()).isEmpty()) {
                    objected.add(receipt.index());
                }
                lastDates = type.equals("deadlines") ? (Map<String, Object>) told : lastDates;
            }
        }
        clock.endOfRecord().ifPresent(objection -> objected.add(receipt.index()));
    }

    /** Returns the report lines; none if the case has no clock. */
    List<String> lines(Words words, ZoneId zone) {
        List<String> lines = new ArrayList<>();
        clock.dates().ifPresent(dates -> {
            lines.add(words.say("clock.promised", words.moment(dates.promised(), zone)));
            lines.add(words.say("clock.statutory", words.moment(dates.statutory(), zone)));
            clock.pauses()
                    .forEach(pause -> lines.add(words.say(
                            "clock.pause",
                            words.ground(pause.ground()),
                            words.moment(pause.from(), zone),
                            words.moment(pause.until(), zone))));
            calendar(words, lines);
        });
        if (!objected.isEmpty()) {
            lines.add(words.say("clock.wrong", joined(List.copyOf(objected))));
        } else if (!lines.isEmpty()) {
            lines.add(words.say("clock.follows"));
        }
        return lines;
    }

    private void calendar(Words words, List<String> lines) {
        for (String member : List.of("off", "work")) {
            if (lastDates.get(member) instanceof List<?> days) {
                lines.add(words.say("clock." + member, joined(days)));
            }
        }
        if (lastDates.get("calendar") instanceof Map<?, ?> years) {
            years.forEach((year, hash) -> lines.add(words.say("clock.calendar", year, String.valueOf(hash))));
        }
    }

    private static String joined(List<?> all) {
        return all.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
