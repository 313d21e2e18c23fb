package org.chancery.ledger.verify;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;
import org.chancery.ledger.Measurement;
import org.chancery.ledger.Salt;

/** A reading and its salt, as a leaf of its entry's tree: a canonical JSON (RFC 8785) object of strings. */
public record ReadingLine(Measurement reading, Salt salt) {

    public String render() {
        return "{\"at\":\"" + reading.at() + "\",\"attribute\":" + JsonText.quoted(reading.attribute())
                + ",\"device\":" + JsonText.quoted(reading.device())
                + ",\"quality\":" + JsonText.quoted(reading.quality())
                + ",\"salt\":\"" + salt.base64() + "\",\"sequence\":\"" + reading.sequence()
                + "\",\"value\":" + JsonText.quoted(reading.value()) + "}";
    }

    /** @return empty unless the line is exactly as {@link #render} writes it */
    static Optional<ReadingLine> parse(String line) {
        return JsonText.object(line)
                .flatMap(ReadingLine::of)
                .filter(read -> read.render().equals(line));
    }

    private static Optional<ReadingLine> of(Map<String, Object> members) {
        try {
            Measurement reading = new Measurement(
                    String.valueOf(members.get("device")),
                    String.valueOf(members.get("attribute")),
                    Instant.parse(String.valueOf(members.get("at"))),
                    String.valueOf(members.get("value")),
                    Long.parseLong(String.valueOf(members.get("sequence"))),
                    String.valueOf(members.get("quality")));
            return Canonical.base64(String.valueOf(members.get("salt")))
                    .filter(salt -> salt.length == Salt.LENGTH)
                    .map(salt -> new ReadingLine(reading, new Salt(salt)));
        } catch (DateTimeParseException | NumberFormatException e) {
            return Optional.empty();
        }
    }
}
