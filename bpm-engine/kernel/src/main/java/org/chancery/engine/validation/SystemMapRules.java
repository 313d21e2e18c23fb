package org.chancery.engine.validation;

import static org.chancery.engine.spi.conformance.InvalidRecordException.require;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.LongStream;
import org.chancery.engine.api.bundle.KeyValueStore;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.gate.OpenedRecord;
import org.chancery.engine.spi.conformance.InvalidRecordException;
import org.chancery.engine.spi.conformance.RowChange;
import org.chancery.engine.spi.record.ParsedTransition;
import org.chancery.ledger.Violation.Rule;

/**
 * Checks the entries of {@code CH_REGISTER} that other organisations act on. Such an entry belongs to whoever has inserted
 * it, so a false one could never be removed.
 */
record SystemMapRules(ValidatorStateFile state, OpenedRecord record, RowValidator rows) {

    static final String OUTBOX = "message-outbox";

    private static final String PROPOSALS = "chancery.node-orders";
    private static final String RECIPIENT = "message recipient ";
    private static final String OPENS = "service ";

    void check() throws InvalidRecordException {
        for (RowChange entry : rows.changes("CH_REGISTER")) {
            String map = entry.row().text("REGISTER_");
            String key = entry.row().text("KEY_");
            String value = entry.row().text("VALUE_");
            if (map.equals(OUTBOX) && !entry.isDelete()) {
                require(
                        value.matches("\\S+ \\S+") && rows.ownsCase(value.split(" ")[0]),
                        Rule.AUTHORITY,
                        "it sends a message for another organisation's case");
            } else if (map.equals("message-inbox")) {
                UUID.fromString(value);
                require(
                        entry.isInsert() && isRecipient(key),
                        Rule.AUTHORITY,
                        "it takes another organisation's message");
            } else if (map.startsWith("issued.")) {
                require(entry.isInsert() && isDrawn(map, key), Rule.ROWS, "it takes a number that it has not drawn");
            } else if (map.startsWith("chancery.deviation")) {
                require(
                        rows.ownsCase(key.split(" ")[0]),
                        Rule.AUTHORITY,
                        "it decides on another organisation's deviation");
            } else if (map.equals("chancery.approved-migrations")) {
                require(
                        rows.executor().ownsService(key.split(" ")[0]),
                        Rule.AUTHORITY,
                        "it approves another organisation's migration");
            } else if (map.startsWith("chancery.node-")) {
                require(entry.isInsert() && fitsProposal(map, key, value), Rule.ROWS, "it spoils a change of nodes");
            }
        }
    }

    private boolean isDrawn(String counter, String key) {
        RowChange drawn = rows.find("CH_COUNTER", counter);
        return LongStream.rangeClosed(
                        drawn.before().map(row -> row.number("VALUE_")).orElse(0L) + 1,
                        drawn.after().map(row -> row.number("VALUE_")).orElse(0L))
                .anyMatch(number -> key.endsWith(KeyValueStore.numberedKey("", number)));
    }

    /** Anyone may refuse a message for a case that does not exist. */
    private boolean isRecipient(String message) {
        return state.get(RECIPIENT + message)
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .filter(recipient -> recipient.startsWith(OPENS)
                        ? rows.executor().ownsService(recipient.substring(OPENS.length()))
                        : rows.ownsCase(recipient)
                                || rows.find("CH_CASE", recipient).after().isEmpty())
                .isPresent();
    }

    /** Throws if the engine could not read the value. */
    private boolean fitsProposal(String map, String key, String value) {
        RowChange proposal = rows.find("CH_REGISTER", PROPOSALS, key.split(" ")[0]);
        if (map.equals("chancery.node-changes")) {
            return proposal.isInsert() && proposal.after().isPresent();
        }
        Map<String, String> fields = JsonCodec.readStrings(value);
        Instant.parse(fields.get("at"));
        if (!map.equals(PROPOSALS)) {
            return proposal.before().isPresent();
        }
        RowChange counter = rows.find("CH_COUNTER", PROPOSALS);
        return Long.parseLong(fields.get("list")) >= 0
                && fields.keySet().containsAll(List.of("by", "node", "signature"))
                && key.equals(Long.toString(counter.row().number("VALUE_")));
    }

    void store() {
        for (int position = 0; position < record.transitions().size(); position++) {
            ParsedTransition event = record.transitions().get(position);
            String name = RECIPIENT + event.text("message");
            if (event.type().equals("message-sent") && !state.contains(name)) {
                String recipient = event.members().has("opens")
                        ? OPENS + event.text("name")
                        : record.withheld()
                                .apply(position)
                                .path("facts.message-recipient")
                                .asString("");
                state.put(name, recipient.getBytes(StandardCharsets.UTF_8));
            }
        }
    }
}
