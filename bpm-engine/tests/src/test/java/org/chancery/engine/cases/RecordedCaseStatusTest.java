package org.chancery.engine.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.chancery.ledger.Leaf;
import org.junit.jupiter.api.Test;

/** Tests which case a recorded status belongs to, so that a query never returns another case's status. */
class RecordedCaseStatusTest {

    @Test
    void transitionDefaultsToItsRecordsCase() {
        Leaf several = leaf("{\"transitions\":[{\"case\":\"c1\",\"element\":\"review\",\"type\":\"passed\"},"
                + "{\"case\":\"c2\",\"facts\":{\"status\":\"REFUSED\"},\"type\":\"status\"}]}");
        assertThat(CaseReceiptFactory.mayContainStatus(several, "c2")).isTrue();
        assertThat(CaseReceiptFactory.mayContainStatus(several, "c1")).isFalse();
        Leaf one = leaf("{\"case\":\"c1\",\"transitions\":[{\"facts\":{\"status\":\"OPEN\"},\"type\":\"status\"}]}");
        assertThat(CaseReceiptFactory.mayContainStatus(one, "c1")).isTrue();
        assertThat(CaseReceiptFactory.mayContainStatus(one, "c2")).isFalse();
    }

    @Test
    void recordWithoutTransitionsStatesNoStatus() {
        assertThat(CaseReceiptFactory.mayContainStatus(leaf("{\"case\":\"c1\",\"transitions\":[]}"), "c1"))
                .isFalse();
    }

    private static Leaf leaf(String record) {
        return new Leaf(0, 1, new UUID(1, 1), record.getBytes(StandardCharsets.UTF_8), new byte[0]);
    }
}
