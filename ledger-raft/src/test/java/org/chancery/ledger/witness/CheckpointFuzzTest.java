package org.chancery.ledger.witness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.chancery.ledger.verify.CheckpointNote;
import org.chancery.ledger.verify.MalformedTextException;
import org.chancery.testkit.FuzzHarness;
import org.junit.jupiter.api.Test;

/** Fuzzes a signed checkpoint, alone or inside the request that a witness receives. */
class CheckpointFuzzTest implements FuzzHarness.FuzzTarget {

    @Test
    void corpusCausesNoCrash() throws IOException {
        FuzzHarness.replayCorpus(this);
    }

    @Override
    public void parse(byte[] input) {
        String text = new String(input, StandardCharsets.UTF_8);
        try {
            if (text.startsWith("old ")) {
                AddCheckpointRequest.parse(input);
            } else {
                CheckpointNote.parse(text).toCheckpoint();
            }
        } catch (MalformedTextException expected) {
            // the documented rejection
        }
    }
}
