package org.chancery.engine.recovery;

import static org.chancery.engine.json.JsonCodec.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import org.chancery.engine.gate.LedgerRecordFactory;
import org.chancery.engine.rowimage.SchemaVersions;
import org.chancery.ledger.Leaf;

/** The fields of a record's public part that replay needs. */
record ReplayHeader(String kind) {

    static ReplayHeader parse(Leaf leaf) {
        try {
            JsonNode root = JSON.readTree(leaf.publicPart());
            int version = root == null ? 0 : root.path("v").asInt();
            if (version > LedgerRecordFactory.VERSION) {
                throw LedgerDivergenceException.newerFormat(leaf.index());
            }
            if (root == null
                    || version != LedgerRecordFactory.VERSION
                    || !root.path("kind").isTextual()) {
                throw new IOException("it is not a record of version " + LedgerRecordFactory.VERSION);
            }
            String kind = root.path("kind").asText();
            if (kind.equals("schema") || kind.equals("genesis")) {
                root.path("transitions").forEach(transition -> requireSupportedSchema(leaf, transition));
            }
            return new ReplayHeader(kind);
        } catch (IOException e) {
            throw LedgerDivergenceException.unreadable(leaf.index(), e);
        }
    }

    private static void requireSupportedSchema(Leaf leaf, JsonNode transition) {
        int version = transition.path("to").asInt();
        if (transition.has("to")
                && !SchemaVersions.BUNDLED.supports(
                        version, transition.path("hash").asText())) {
            throw LedgerDivergenceException.unknownSchema(leaf.index(), version);
        }
    }
}
