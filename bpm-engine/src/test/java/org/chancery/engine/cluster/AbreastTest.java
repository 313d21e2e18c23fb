package org.chancery.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.chancery.engine.trial.TrialLine;
import org.junit.jupiter.api.Test;

class AbreastTest {

    private static final Duration LONG = Duration.ofSeconds(60);

    private final Map<String, UnaryOperator<byte[]>> answerers = new HashMap<>();
    private Optional<String> leader = Optional.of("voter-1");
    private final List<Long> awaited = new ArrayList<>();

    private TrialLine line(String self) {
        return new TrialLine(self, answerers) {
            @Override
            public Optional<String> leader() {
                return leader;
            }
        };
    }

    private Abreast standby() {
        return new Abreast(line("voter-2"), () -> false, () -> 5, (size, millis) -> awaited.add(size));
    }

    @Test
    void aStandbyWaitsForWhatTheLeaderHasCommitted() {
        new Abreast(line("voter-1"), () -> true, () -> 7, (size, millis) -> true);
        assertThat(standby().await(LONG)).isTrue();
        assertThat(awaited).containsExactly(7L);
    }

    /** Until its gate opens, a new leader may not have everything that its predecessor acknowledged. */
    @Test
    void aNewLeaderIsAskedAgainUntilItsGateIsOpen() {
        AtomicInteger asked = new AtomicInteger();
        new Abreast(line("voter-1"), () -> asked.incrementAndGet() > 3, () -> 9, (size, millis) -> true);
        assertThat(standby().await(LONG)).isTrue();
        assertThat(asked).hasValue(4);
        assertThat(awaited).containsExactly(9L);
    }

    @Test
    void nobodyWaitsLongerThanTheyAreWillingTo() {
        assertThat(standby().await(Duration.ofMillis(120))).isFalse(); // the leader is down
        leader = Optional.empty();
        assertThat(standby().await(Duration.ofMillis(120))).isFalse();
        assertThat(awaited).isEmpty();
    }

    /** The leader was paused or partitioned and has not yet noticed that it was replaced. */
    @Test
    void aLeaderThatNoMajorityConfirmsIsBelievedByNobody() {
        TrialLine deposed = new TrialLine("voter-1", answerers) {
            @Override
            public boolean confirmsLead() {
                return false;
            }
        };
        new Abreast(deposed, () -> true, () -> 7, (size, millis) -> awaited.add(size)).await(Duration.ofMillis(120));
        assertThat(standby().await(Duration.ofMillis(120))).isFalse();
        assertThat(awaited).isEmpty();
    }
}
