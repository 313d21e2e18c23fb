package org.chancery.engine.insight;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.EngineException;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.ledger.Leaf;

/** A transition with its record's header, which supplies the members that the transition omits. */
record Told(long entry, JsonNode head, JsonNode own) {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** @param opening called only if the transitions did not fit in the public part */
    static List<Told> in(Leaf leaf, Function<Leaf, Optional<PrivatePart>> opening) {
        try {
            JsonNode head = JSON.readTree(leaf.publicPart());
            JsonNode transitions = head.has("transitionsHash")
                    ? JSON.readTree(opening.apply(leaf)
                            .orElseThrow(() -> new IOException("its private part cannot be decrypted"))
                            .details())
                    : head.path("transitions");
            return transitions
                    .valueStream()
                    .map(own -> new Told(leaf.index(), head, own))
                    .toList();
        } catch (IOException e) {
            throw new EngineException.Failed("leaf " + leaf.index() + " cannot be read", e);
        }
    }

    /** Returns a member as text; empty if it is missing. */
    String text(String member) {
        return own.path(member).asText("");
    }

    /** @param member {@code case}, {@code process} or {@code model} */
    String shared(String member) {
        return (own.has(member) ? own : head).path(member).asText("");
    }

    Instant at() {
        return Instant.parse(own.path("at").asText(head.path("time").asText()));
    }

    static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }
}
