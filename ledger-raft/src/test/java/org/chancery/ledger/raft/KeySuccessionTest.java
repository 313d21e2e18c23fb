package org.chancery.ledger.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.KeyEvent.Added;
import org.chancery.ledger.verify.KeyEvent.Compromised;
import org.chancery.ledger.verify.KeyEvent.Retired;
import org.chancery.ledger.verify.VerifierKey;
import org.junit.jupiter.api.Test;

/** Tests how the active signing key is derived from the key events in the log. */
class KeySuccessionTest {

    private final VerifierKey first = key(1);
    private final VerifierKey second = key(2);
    private final VerifierKey third = key(3);

    private static VerifierKey key(int number) {
        byte[] bytes = new byte[32];
        bytes[0] = (byte) number;
        return new VerifierKey("chancery.test/main", bytes);
    }

    @Test
    void aKeySignsUntilAnEntryEndsIt() {
        assertThat(KeySuccession.heir(List.of(), first)).contains(first);
        assertThat(KeySuccession.heir(List.of(new Added(second, first)), first))
                .as("the next one is named, and not in office yet")
                .contains(first);
        assertThat(KeySuccession.heir(List.of(new Added(second, first), new Retired(first)), first))
                .contains(second);
    }

    @Test
    void afterATheftNobodySignsBeforeTheNextOneIsNamed() {
        List<KeyEvent> theft = List.of(new Retired(first), new Compromised(first, Instant.EPOCH));
        assertThat(KeySuccession.heir(theft, first)).isEmpty();
        assertThat(KeySuccession.heir(List.of(theft.get(0), theft.get(1), new Added(second, first)), first))
                .contains(second);
    }

    @Test
    void whoWasAwayForLongFindsTheLastOne() {
        List<KeyEvent> events = List.of(
                new Added(second, first),
                new Retired(first),
                new Added(third, second),
                new Retired(second),
                new Retired(second));
        assertThat(KeySuccession.heir(events, first)).contains(third);
        assertThat(KeySuccession.heir(events, second)).contains(third);
    }

    @Test
    void aTheftThatIsFoundLaterCoversTheKeyThatNeverSignedAndNotTheOneThatDid() {
        List<KeyEvent> events = List.of(
                new Added(second, first),
                new Added(third, first),
                new Retired(first),
                new Retired(second),
                new Added(key(4), third),
                new Retired(third));
        assertThat(KeyEnding.foundStolen(first, Instant.EPOCH, events))
                .containsExactly(new Compromised(first, Instant.EPOCH), new Compromised(second, Instant.EPOCH));
    }

    @Test
    void ofTwoThatWereNamedTheLaterOneCounts() {
        List<KeyEvent> events = List.of(new Added(second, first), new Added(third, first), new Retired(first));
        assertThat(KeySuccession.heir(events, first)).contains(third);
    }

    @Test
    void oneThatWasNamedLaterAndEndedUnusedIsPassedOver() {
        List<KeyEvent> events =
                List.of(new Added(second, first), new Added(third, first), new Retired(first), new Retired(third));
        assertThat(KeySuccession.heir(events, first)).contains(second);
    }

    @Test
    void aCircleLeadsNowhere() {
        List<KeyEvent> events =
                List.of(new Added(second, first), new Added(first, second), new Retired(first), new Retired(second));
        assertThat(KeySuccession.heir(events, first)).isEmpty();
    }
}
