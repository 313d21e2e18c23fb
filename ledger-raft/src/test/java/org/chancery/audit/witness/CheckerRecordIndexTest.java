package org.chancery.audit.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.chancery.testkit.TestSeed;
import org.junit.jupiter.api.Test;

class CheckerRecordIndexTest {

    private static final int PUTS = 50_000;

    /** Compares the index with a map. */
    @Test
    void findsWhatWasPutLast() {
        Random random = new Random(TestSeed.get());
        CheckerRecordIndex index = new CheckerRecordIndex();
        Map<String, CheckerRecordIndex.Location> expected = new HashMap<>();
        for (int i = 0; i < PUTS; i++) {
            String name = "case " + random.nextInt(PUTS);
            CheckerRecordIndex.Location location = new CheckerRecordIndex.Location(
                    random.nextLong(CheckerRecordIndex.MAX_OFFSET + 1), random.nextLong());
            index.put(CheckerRecordIndex.key(name), Optional.ofNullable(expected.put(name, location)), location);
        }
        assertThat(index.size()).isEqualTo(expected.size());
        expected.forEach((name, location) ->
                assertThat(index.findCandidates(CheckerRecordIndex.key(name))).contains(location));
        assertThat(index.findCandidates(CheckerRecordIndex.key("case x"))).isEmpty();
    }

    /** A malicious log could choose case names that collide once encoded. */
    @Test
    void malformedUnicodeNamesStayDistinct() {
        assertThat(CheckerRecordIndex.key("\ud800"))
                .isNotEqualTo(CheckerRecordIndex.key("?"))
                .isNotEqualTo(CheckerRecordIndex.key("\udc00"));
    }
}
