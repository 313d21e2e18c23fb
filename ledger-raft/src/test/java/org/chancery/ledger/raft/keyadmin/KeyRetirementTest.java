package org.chancery.ledger.raft.keyadmin;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.chancery.ledger.verify.KeyEvent;
import org.chancery.ledger.verify.KeyEvent.Added;
import org.chancery.ledger.verify.KeyEvent.Compromised;
import org.chancery.ledger.verify.KeyEvent.Retired;
import org.chancery.ledger.verify.VerifierKey;
import org.junit.jupiter.api.Test;

/** Tests which keys a reported compromise covers. */
class KeyRetirementTest {

    private final VerifierKey first = key(1);
    private final VerifierKey second = key(2);
    private final VerifierKey third = key(3);

    private static VerifierKey key(int number) {
        byte[] bytes = new byte[32];
        bytes[0] = (byte) number;
        return new VerifierKey("chancery.test/main", bytes);
    }

    @Test
    void theftThatIsFoundLaterCoversTheKeyThatNeverSignedAndNotTheOneThatDid() {
        List<KeyEvent> events = List.of(
                new Added(second, first),
                new Added(third, first),
                new Retired(first),
                new Retired(second),
                new Added(key(4), third),
                new Retired(third));
        assertThat(KeyRetirement.compromiseEvents(first, Instant.EPOCH, events))
                .containsExactly(new Compromised(first, Instant.EPOCH), new Compromised(second, Instant.EPOCH));
    }
}
