package org.chancery.ledger.verify;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import org.chancery.ledger.ReceiptReading;
import org.chancery.ledger.Salt;

/** A reading and its salt, as a leaf of its entry's tree: a canonical JSON (RFC 8785) object of strings. */
public record SaltedReading(ReceiptReading reading, Salt salt) {

    public String render() {
        return "{\"at\":\"" + reading.at() + "\",\"attribute\":" + StrictJson.quote(reading.attribute())
                + ",\"device\":" + StrictJson.quote(reading.device())
                + ",\"quality\":" + StrictJson.quote(reading.quality())
                + ",\"salt\":\"" + salt.base64() + "\",\"sequence\":\"" + reading.sequence()
                + "\",\"value\":" + StrictJson.quote(reading.value()) + "}";
    }

    /** @return empty unless the line is exactly as {@link #render} writes it */
    static Optional<SaltedReading> parse(String line) {
        return StrictJson.parseObject(line)
                .flatMap(SaltedReading::of)
                .filter(read -> read.render().equals(line));
    }

    private static Optional<SaltedReading> of(Map<String, Object> fields) {
        try {
            ReceiptReading reading = new ReceiptReading(
                    String.valueOf(fields.get("device")),
                    String.valueOf(fields.get("attribute")),
                    Instant.parse(String.valueOf(fields.get("at"))),
                    String.valueOf(fields.get("value")),
                    Long.parseLong(String.valueOf(fields.get("sequence"))),
                    String.valueOf(fields.get("quality")));
            return CanonicalParser.base64(String.valueOf(fields.get("salt")))
                    .filter(salt -> salt.length == Salt.LENGTH)
                    .map(salt -> new SaltedReading(reading, new Salt(salt)));
        } catch (DateTimeParseException | NumberFormatException e) {
            return Optional.empty();
        }
    }
}
