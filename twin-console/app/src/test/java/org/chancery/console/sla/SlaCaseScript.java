package org.chancery.console.sla;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.api.sla.SlaPolicy.Days;
import org.chancery.rules.LegalClock;

/**
 * A case from {@code forty-cases.txt}.
 *
 * @param promised a date in that file's format
 */
record SlaCaseScript(int id, String title, SlaPolicy limits, List<Event> events, String promised, String statutory) {

    private static final Path FILE = Path.of("src/test/resources/clock/forty-cases.txt");

    /** Rejects a date whose weekday does not match. */
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("EEEE d MMMM yyyy", Locale.UK);

    /** @param argument the text after the verb */
    record Event(int id, Instant at, String verb, String argument) {

        SlaPolicy.PauseReason reason() {
            return SlaPolicy.PauseReason.valueOf(argument.substring("for ".length()));
        }
    }

    static List<SlaCaseScript> all() {
        try {
            List<String> blocks = List.of(Files.readString(FILE).split("(?m)^case "));
            Map<SlaPolicy.PauseReason, Days> reasons =
                    parsePairs(line(blocks.getFirst(), "grounds: ")).entrySet().stream()
                            .collect(Collectors.toMap(
                                    one -> SlaPolicy.PauseReason.valueOf(one.getKey()), one -> days(one.getValue())));
            return blocks.stream().skip(1).map(block -> read(block, reasons)).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static SlaCaseScript read(String block, Map<SlaPolicy.PauseReason, Days> reasons) {
        String[] head = block.lines().findFirst().orElseThrow().split(": ", 2);
        int id = Integer.parseInt(head[0]);
        Map<String, String> limits = parsePairs(line(block, "limits: "));
        return new SlaCaseScript(
                id,
                head[1],
                new SlaPolicy(
                        "amr",
                        days(limits.get("promised")),
                        days(limits.get("statutory")),
                        Integer.parseInt(limits.getOrDefault("extension", "0")),
                        Integer.parseInt(limits.getOrDefault("warning", "1")),
                        reasons),
                block.lines()
                        .filter(line -> line.matches(" +\\d{4}-.*"))
                        .map(line -> event(id, line.strip().split(" ", 4)))
                        .toList(),
                line(block, "promised "),
                line(block, "statutory "));
    }

    private static Event event(int id, String[] words) {
        Instant at = LocalDateTime.parse(words[0] + "T" + words[1])
                .atZone(LegalClock.SHANGHAI)
                .toInstant();
        return new Event(id, at, words[2], words.length > 3 ? words[3] : "");
    }

    private static String line(String block, String start) {
        return block.lines()
                .map(String::strip)
                .filter(line -> line.startsWith(start))
                .findFirst()
                .orElseThrow()
                .substring(start.length());
    }

    private static Map<String, String> parsePairs(String list) {
        return Arrays.stream(list.split(", "))
                .map(one -> one.split(" ", 2))
                .collect(Collectors.toMap(one -> one[0], one -> one[1]));
    }

    private static Days days(String text) {
        String[] words = text.split(" ");
        return new Days(Integer.parseInt(words[0]), SlaPolicy.Kind.valueOf(words[1].toUpperCase(Locale.ROOT)));
    }

    static LocalDate day(String text) {
        return LocalDate.parse(text, DAY);
    }

    /** 18:00 in Beijing. */
    static Instant end(String text) {
        return Instant.parse(day(text) + "T10:00:00Z");
    }

    @Override
    public String toString() {
        return id + ": " + title;
    }
}
