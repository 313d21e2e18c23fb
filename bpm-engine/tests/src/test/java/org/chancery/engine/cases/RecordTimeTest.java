package org.chancery.engine.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.fixtures.SharedEngine;
import org.junit.jupiter.api.Test;

class RecordTimeTest {

    /** Otherwise the delay until a leaf appears would tell how much work its step was. */
    @Test
    void leafIsDatedAfterTheWorkOfItsTransaction() {
        try (SharedEngine node = SharedEngine.borrow()) {
            String number = node.submit("dated");

            Instant taskCreated = node.engine
                    .getTaskService()
                    .createTaskQuery()
                    .processInstanceBusinessKey(number)
                    .list()
                    .getLast()
                    .getCreateTime()
                    .toInstant();
            String time = JsonCodec.parseRecord(
                            node.ledger.leaf(node.ledger.head().size() - 1))
                    .path("time")
                    .asString();
            assertThat(Instant.parse(time)).isAfterOrEqualTo(taskCreated);
        }
    }
}
