package org.chancery.engine.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.chancery.engine.api.json.JsonCodec;
import org.chancery.engine.fixtures.SharedEngine;
import org.chancery.engine.spi.record.ParsedRecord;
import org.chancery.ledger.Ledger;
import org.junit.jupiter.api.Test;

/** Tests which case a recorded status belongs to, so that a query never returns another case's status. */
class RecordedCaseStatusTest {

    @Test
    void transitionDefaultsToItsRecordsCase() {
        ParsedRecord several = parse("{\"transitions\":[{\"case\":\"c1\",\"element\":\"review\",\"type\":\"passed\"},"
                + "{\"case\":\"c2\",\"facts\":{\"status\":\"REFUSED\"},\"type\":\"status\"}]}");
        assertThat(CaseReceiptFactory.containsStatus(several, "c2")).isTrue();
        assertThat(CaseReceiptFactory.containsStatus(several, "c1")).isFalse();
        ParsedRecord one =
                parse("{\"case\":\"c1\",\"transitions\":[{\"facts\":{\"status\":\"OPEN\"},\"type\":\"status\"}]}");
        assertThat(CaseReceiptFactory.containsStatus(one, "c1")).isTrue();
        assertThat(CaseReceiptFactory.containsStatus(one, "c2")).isFalse();
    }

    @Test
    void recordWithoutTransitionsStatesNoStatus() {
        assertThat(CaseReceiptFactory.containsStatus(parse("{\"case\":\"c1\",\"transitions\":[]}"), "c1"))
                .isFalse();
    }

    @Test
    void repeatedGuessesOpenALeafOnlyOnce() {
        try (SharedEngine engine = SharedEngine.borrow()) {
            engine.submit("guess");
            long leaf = engine.ledger.head().size() - 1;
            AtomicInteger reads = new AtomicInteger();
            Ledger counting = (Ledger) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {Ledger.class}, (proxy, method, arguments) -> {
                        reads.addAndGet(method.getName().equals("leaf") ? 1 : 0);
                        return method.invoke(engine.ledger, arguments);
                    });
            StatusQueryGuard guard = new StatusQueryGuard(counting);
            String pseudonym =
                    JsonCodec.parse(engine.ledger.record(leaf)).path("case").asString();

            assertThat(Stream.of("", "x", "y")).noneMatch(guess -> guard.mayAskAbout(leaf, guess));
            assertThat(guard.mayAskAbout(leaf, pseudonym)).isTrue();
            assertThat(reads).hasValue(1);
        }
    }

    private static ParsedRecord parse(String record) {
        return new ParsedRecord(0, record.getBytes(StandardCharsets.UTF_8));
    }
}
