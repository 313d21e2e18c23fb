package org.chancery.twin.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/**
 * One message: {@code MAC KIND DEVICE NUMBER TIME JSON}, where the MAC is of all that follows it and its space. A publish
 * has any number of them, one a line.
 *
 * @param number of a report, its place in the device's sequence; of a clock, that of its last report so far; of an order
 *     and its answers, the order's
 * @param time of a report, a clock or an answer, the device's; of an order, when it lapses
 */
record Line(Kind kind, String device, long number, Instant time, String json) {

    /** Followed by the id of whoever logs in. */
    static final String UP = "chancery/up/";

    static final String DOWN = "chancery/down/";

    /** Bytes of a publish's payload. */
    static final int LONGEST_PUBLISH = 256 * 1024;

    /** Characters of a line. */
    static final int LONGEST = 4_096;

    private static final int MAC_LENGTH = 64;
    private static final int MOST_DIGITS = 14;

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();
    private static final ObjectReader OBJECT = JSON.readerFor(new TypeReference<Map<String, Object>>() {});

    enum Kind {
        REPORT("report"),
        CLOCK("clock"),
        ORDER("order"),
        ANSWER("answer");

        private static final List<Kind> ALL = List.of(values());

        private final String word;

        Kind(String word) {
            this.word = word;
        }
    }

    /** As it came: nothing in it is believed before {@link #isBy}. */
    record Signed(Line line, String mac, String text) {

        boolean isBy(DeviceKey key) {
            return DeviceKey.same(key.sign(text), mac);
        }
    }

    static Line of(Kind kind, String device, long number, Instant time, Map<String, ?> content) {
        return new Line(kind, device, number, time, JSON.writeValueAsString(content));
    }

    /** Without the end of the line. */
    String signed(DeviceKey key) {
        String text = kind.word + " " + device + " " + number + " " + time.toEpochMilli() + " " + json;
        return key.sign(text) + " " + text;
    }

    /** Empty unless it is a JSON object. */
    Optional<Map<String, Object>> content() {
        try {
            return Optional.ofNullable(OBJECT.readValue(json));
        } catch (JacksonException e) {
            return Optional.empty();
        }
    }

    static List<String> split(byte[] payload) {
        return new String(payload, UTF_8)
                .lines()
                .filter(line -> !line.isEmpty())
                .toList();
    }

    static Optional<Signed> parse(String text) {
        String[] parts = text.length() > LONGEST ? new String[0] : text.split(" ", 6);
        if (parts.length < 6 || parts[0].length() != MAC_LENGTH || !isNumber(parts[3]) || !isNumber(parts[4])) {
            return Optional.empty();
        }
        for (Kind kind : Kind.ALL) {
            if (kind.word.equals(parts[1])) {
                Instant time = Instant.ofEpochMilli(Long.parseLong(parts[4]));
                Line line = new Line(kind, parts[2], Long.parseLong(parts[3]), time, parts[5]);
                return Optional.of(new Signed(line, parts[0], text.substring(MAC_LENGTH + 1)));
            }
        }
        return Optional.empty();
    }

    private static boolean isNumber(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return !text.isEmpty() && text.length() <= MOST_DIGITS;
    }
}
