package org.chancery.engine.replay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.chancery.engine.gate.Records;
import org.chancery.engine.image.SchemaVersions;
import org.chancery.ledger.Leaf;

/** The fields of a record's public part that replay needs. */
record PublicPart(String kind) {

    private static final ObjectMapper JSON = new ObjectMapper();

    static PublicPart of(Leaf leaf) {
        try {
            JsonNode root = JSON.readTree(leaf.publicPart());
            int version = root == null ? 0 : root.path("v").asInt();
            if (version > Records.VERSION) {
                throw Divergence.newerFormat(leaf.index());
            }
            if (root == null || version != Records.VERSION || !root.path("kind").isTextual()) {
                throw new IOException("it is not a record of version " + Records.VERSION);
            }
            String kind = root.path("kind").asText();
            if (kind.equals("schema") || kind.equals("genesis")) {
                root.path("transitions").forEach(transition -> requireKnown(leaf, transition));
            }
            return new PublicPart(kind);
        } catch (IOException e) {
            throw Divergence.unreadable(leaf.index(), e);
        }
    }

    private static void requireKnown(Leaf leaf, JsonNode transition) {
        int version = transition.path("to").asInt();
        if (transition.has("to")
                && !SchemaVersions.SHIPPED.knows(
                        version, transition.path("hash").asText())) {
            throw Divergence.unknownSchema(leaf.index(), version);
        }
    }
}
