package org.chancery.ledger.raft.keys;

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
class ClusterLogKeyManagerTest {

    private final VerifierKey first = key(1);
    private final VerifierKey second = key(2);
    private final VerifierKey third = key(3);

    private static VerifierKey key(int number) {
        byte[] bytes = new byte[32];
        bytes[0] = (byte) number;
        return new VerifierKey("chancery.test/main", bytes);
    }

    @Test
    void keySignsUntilAnEntryEndsIt() {
        assertThat(ClusterLogKeyManager.activeSuccessor(List.of(), first)).contains(first);
        assertThat(ClusterLogKeyManager.activeSuccessor(List.of(new Added(second, first)), first))
                .as("the next one is named, and not in office yet")
                .contains(first);
        assertThat(ClusterLogKeyManager.activeSuccessor(List.of(new Added(second, first), new Retired(first)), first))
                .contains(second);
    }

    @Test
    void noKeySignsBetweenACompromiseAndItsSuccessor() {
        List<KeyEvent> theft = List.of(new Retired(first), new Compromised(first, Instant.EPOCH));
        assertThat(ClusterLogKeyManager.activeSuccessor(theft, first)).isEmpty();
        assertThat(ClusterLogKeyManager.activeSuccessor(
                        List.of(theft.get(0), theft.get(1), new Added(second, first)), first))
                .contains(second);
    }

    @Test
    void latestKeyIsFoundAfterSeveralChanges() {
        List<KeyEvent> events = List.of(
                new Added(second, first),
                new Retired(first),
                new Added(third, second),
                new Retired(second),
                new Retired(second));
        assertThat(ClusterLogKeyManager.activeSuccessor(events, first)).contains(third);
        assertThat(ClusterLogKeyManager.activeSuccessor(events, second)).contains(third);
    }

    @Test
    void laterOfTwoSuccessorsWins() {
        List<KeyEvent> events = List.of(new Added(second, first), new Added(third, first), new Retired(first));
        assertThat(ClusterLogKeyManager.activeSuccessor(events, first)).contains(third);
    }

    @Test
    void successorRevokedBeforeUseIsSkipped() {
        List<KeyEvent> events =
                List.of(new Added(second, first), new Added(third, first), new Retired(first), new Retired(third));
        assertThat(ClusterLogKeyManager.activeSuccessor(events, first)).contains(second);
    }

    @Test
    void cycleOfSuccessorsYieldsNoKey() {
        List<KeyEvent> events =
                List.of(new Added(second, first), new Added(first, second), new Retired(first), new Retired(second));
        assertThat(ClusterLogKeyManager.activeSuccessor(events, first)).isEmpty();
    }
}
