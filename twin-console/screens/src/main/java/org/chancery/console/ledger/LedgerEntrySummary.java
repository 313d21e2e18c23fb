package org.chancery.console.ledger;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.ledger.MemberSignature;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The public part of a ledger entry or, for an auditor, its opened record.
 *
 * @param json a missing node if the text is not JSON
 */
record LedgerEntrySummary(long index, String text, JsonNode json) {

    /** The kinds that users can filter by. */
    static final List<String> KINDS = List.of(
            "confidential",
            "business",
            "office",
            "deployment",
            "technical",
            "barrier",
            "log-key",
            "roster",
            "schema",
            "genesis");

    static LedgerEntrySummary of(long index, byte[] record) {
        String text = new String(record, StandardCharsets.UTF_8);
        try {
            return new LedgerEntrySummary(index, text, JsonMapper.shared().readTree(text));
        } catch (JacksonException notJson) {
            return new LedgerEntrySummary(index, text, JsonMapper.shared().missingNode());
        }
    }

    /** Returns the record's kind, but {@code office} for a business record without a case, {@code confidential} for one that is not opened, and else {@code other}. */
    String kind() {
        String kind = json.path("kind").stringValue("");
        if (json.has("commitment") && !json.has("transitions")) {
            return "confidential";
        }
        if (kind.equals("business") && withTransitions().noneMatch(part -> part.has("case"))) {
            return "office";
        }
        return KINDS.contains(kind) ? kind : "other";
    }

    Optional<Instant> time() {
        try {
            return Optional.of(Instant.parse(json.path("time").stringValue("")));
        } catch (DateTimeParseException missing) {
            return Optional.empty();
        }
    }

    /** Returns the organisation that has signed the record, which this node verified before it applied it. */
    Optional<String> signer() {
        return MemberSignature.parse(json.path("actor").path("jws").stringValue(""))
                .map(signature -> signature.claims().member());
    }

    Stream<JsonNode> transitions() {
        return json.path(json.has("transitions") ? "transitions" : "published").valueStream();
    }

    /** Returns the keys of the processes that the entry concerns. */
    List<String> services() {
        return withTransitions()
                .flatMap(part -> Stream.of(part.path("process"), part.path("service")))
                .filter(JsonNode::isString)
                .map(JsonNode::stringValue)
                .distinct()
                .toList();
    }

    /** Values that all transitions share are stored on the record. */
    private Stream<JsonNode> withTransitions() {
        return Stream.concat(Stream.of(json), transitions());
    }
}
