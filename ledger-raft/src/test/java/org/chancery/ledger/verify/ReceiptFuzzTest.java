package org.chancery.ledger.verify;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.chancery.testkit.FuzzHarness;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/** Fuzzes the three kinds of receipt, and the record inside. Whatever parses must render as the same bytes. */
class ReceiptFuzzTest implements FuzzHarness.FuzzTarget {

    @Test
    void corpusCausesNoCrash() throws IOException {
        FuzzHarness.replayCorpus(this);
    }

    @Override
    public void parse(byte[] input) {
        try {
            String rendered;
            if (ReadingReceiptText.hasHeader(input)) {
                rendered = ReadingReceiptText.parse(input).render();
            } else if (SideReceiptText.hasHeader(input)) {
                rendered = SideReceiptText.parse(input).render();
            } else {
                ReceiptText receipt = ReceiptVerifier.parseCanonical(input);
                byte[] record = receipt.record().getBytes(StandardCharsets.UTF_8);
                StrictJson.parseObject(receipt.record());
                TransitionParser.lastCitedLeaves(record);
                AnchorVerifier.findAll(record);
                rendered = receipt.render();
            }
            Assertions.assertArrayEquals(input, rendered.getBytes(StandardCharsets.UTF_8));
        } catch (MalformedTextException expected) {
            // the documented rejection
        }
    }
}
