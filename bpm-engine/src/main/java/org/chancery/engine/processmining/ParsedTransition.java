package org.chancery.engine.processmining;

import static org.chancery.engine.json.JsonCodec.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.EngineException;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.ledger.Leaf;

/** A transition with its record's header, which supplies the members that the transition omits. */
record ParsedTransition(long entry, JsonNode header, JsonNode members) {

    /** @param privatePartReader called only if the transitions did not fit in the public part */
    static List<ParsedTransition> parseAll(Leaf leaf, Function<Leaf, Optional<PrivatePart>> privatePartReader) {
        try {
            JsonNode header = JSON.readTree(leaf.publicPart());
            JsonNode transitions = header.has("transitionsHash")
                    ? JSON.readTree(privatePartReader
                            .apply(leaf)
                            .orElseThrow(() -> new IOException("its private part cannot be decrypted"))
                            .details())
                    : header.path("transitions");
            return transitions
                    .valueStream()
                    .map(members -> new ParsedTransition(leaf.index(), header, members))
                    .toList();
        } catch (IOException e) {
            throw new EngineException.Failed("leaf " + leaf.index() + " cannot be read", e);
        }
    }

    /** Returns a member as text; empty if it is missing. */
    String text(String member) {
        return members.path(member).asText("");
    }

    /** @param member {@code case}, {@code process} or {@code model} */
    String inherited(String member) {
        return (members.has(member) ? members : header).path(member).asText("");
    }

    Instant at() {
        return Instant.parse(members.path("at").asText(header.path("time").asText()));
    }

    static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }
}
