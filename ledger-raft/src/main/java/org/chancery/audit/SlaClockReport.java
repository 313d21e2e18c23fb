package org.chancery.audit;

import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.chancery.ledger.verify.CanonicalParser;
import org.chancery.ledger.verify.ReceiptVerdict;
import org.chancery.ledger.verify.StrictJson;

/** Reports a case's deadlines, recomputed from the records in its proof page. */
final class SlaClockReport {

    private final SlaClockVerifier clock = new SlaClockVerifier();
    /** Indexes of the entries with clock violations. */
    private final Set<Long> violatingEntries = new TreeSet<>();

    private Map<String, Object> lastDates = Map.of();

    SlaClockReport(CaseVerdict.ValidCase page) {
        page.records().forEach(record -> apply(record, page.subject()));
    }

    @SuppressWarnings("unchecked") // JSON object keys are strings
    private void apply(ReceiptVerdict.Valid receipt, String subject) {
        Map<String, Object> record = StrictJson.parseObject(receipt.record()).orElse(Map.of());
        Optional<Instant> time =
                record.get("time") instanceof String text ? CanonicalParser.instant(text) : Optional.empty();
        if (time.isEmpty() || !(record.get("transitions") instanceof List<?> transitions)) {
            return;
        }
        for (Object each : transitions) {
            if (each instanceof Map<?, ?> transition
                    && subject.equals(transition.containsKey("case") ? transition.get("case") : record.get("case"))
                    && transition.get("type") instanceof String type
                    && SlaClockVerifier.isClockTransition(type)) {
                if (!clock.apply((Map<String, Object>) transition, time.get()).isEmpty()) {
                    violatingEntries.add(receipt.index());
                }
                lastDates = type.equals("deadlines") ? (Map<String, Object>) transition : lastDates;
            }
        }
        clock.endRecord().ifPresent(violation -> violatingEntries.add(receipt.index()));
    }

    /** Returns the report lines; none if the case has no clock. */
    List<String> lines(VerifierMessages messages, ZoneId zone) {
        List<String> lines = new ArrayList<>();
        clock.dates().ifPresent(dates -> {
            lines.add(messages.format("clock.promised", messages.formatTime(dates.promised(), zone)));
            lines.add(messages.format("clock.statutory", messages.formatTime(dates.statutory(), zone)));
            clock.pauses()
                    .forEach(pause -> lines.add(messages.format(
                            "clock.pause",
                            messages.reason(pause.reason()),
                            messages.formatTime(pause.from(), zone),
                            messages.formatTime(pause.until(), zone))));
            addCalendarLines(messages, lines);
        });
        if (!violatingEntries.isEmpty()) {
            lines.add(messages.format("clock.wrong", join(List.copyOf(violatingEntries))));
        } else if (!lines.isEmpty()) {
            lines.add(messages.format("clock.follows"));
        }
        return lines;
    }

    private void addCalendarLines(VerifierMessages messages, List<String> lines) {
        for (String field : List.of("off", "work")) {
            if (lastDates.get(field) instanceof List<?> days) {
                lines.add(messages.format("clock." + field, join(days)));
            }
        }
        if (lastDates.get("calendar") instanceof Map<?, ?> years) {
            years.forEach((year, hash) -> lines.add(messages.format("clock.calendar", year, String.valueOf(hash))));
        }
    }

    private static String join(List<?> all) {
        return all.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
