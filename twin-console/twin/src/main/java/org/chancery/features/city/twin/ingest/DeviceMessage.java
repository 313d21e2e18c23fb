package org.chancery.features.city.twin.ingest;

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
 * One message, {@code MAC KIND DEVICE NUMBER TIME JSON}. The MAC covers everything after the first space. A publish
 * holds any number of messages, one per line.
 *
 * @param number for a report, its sequence number; for a clock message, the number of the latest report; for a command
 *     and its responses, the command number
 * @param time for a command, its expiry; otherwise the device time
 */
record DeviceMessage(Kind kind, String device, long number, Instant time, String json) {

    /** The client's login is appended to form the topic. */
    static final String UPLINK_TOPIC_PREFIX = "chancery/up/";

    static final String DOWNLINK_TOPIC_PREFIX = "chancery/down/";

    /** The maximum payload size of a publish. */
    static final int MAX_PAYLOAD_BYTES = 256 * 1024;

    /** The maximum length of a line, in characters. */
    static final int MAX_LINE_LENGTH = 4_096;

    private static final int MAC_LENGTH = 64;
    private static final int MAX_DIGITS = 14;

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();
    private static final ObjectReader OBJECT_READER = JSON.readerFor(new TypeReference<Map<String, Object>>() {});

    enum Kind {
        REPORT("report"),
        CLOCK("clock"),
        ORDER("order"),
        ANSWER("answer");

        private static final List<Kind> ALL = List.of(values());

        private final String wireName;

        Kind(String wireName) {
            this.wireName = wireName;
        }
    }

    /** A message as received. Untrusted until {@link #isSignedBy} succeeds. */
    record Signed(DeviceMessage message, String mac, String text) {

        boolean isSignedBy(DeviceKey key) {
            return DeviceKey.constantTimeEquals(key.sign(text), mac);
        }
    }

    static DeviceMessage of(Kind kind, String device, long number, Instant time, Map<String, ?> content) {
        return new DeviceMessage(kind, device, number, time, JSON.writeValueAsString(content));
    }

    /** Returns the signed line, without a line terminator. */
    String sign(DeviceKey key) {
        String text = kind.wireName + " " + device + " " + number + " " + time.toEpochMilli() + " " + json;
        return key.sign(text) + " " + text;
    }

    /** Parses the content; empty unless it is a JSON object. */
    Optional<Map<String, Object>> content() {
        try {
            return Optional.ofNullable(OBJECT_READER.readValue(json));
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
        String[] parts = text.length() > MAX_LINE_LENGTH ? new String[0] : text.split(" ", 6);
        if (parts.length < 6 || parts[0].length() != MAC_LENGTH || !isNumber(parts[3]) || !isNumber(parts[4])) {
            return Optional.empty();
        }
        for (Kind kind : Kind.ALL) {
            if (kind.wireName.equals(parts[1])) {
                Instant time = Instant.ofEpochMilli(Long.parseLong(parts[4]));
                DeviceMessage line = new DeviceMessage(kind, parts[2], Long.parseLong(parts[3]), time, parts[5]);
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
        return !text.isEmpty() && text.length() <= MAX_DIGITS;
    }
}
