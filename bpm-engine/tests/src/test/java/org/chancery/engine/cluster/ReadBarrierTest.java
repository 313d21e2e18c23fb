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
import org.chancery.engine.fixtures.FakeClusterMessaging;
import org.junit.jupiter.api.Test;

class ReadBarrierTest {

    private static final Duration LONG = Duration.ofSeconds(60);

    private final Map<String, UnaryOperator<byte[]>> handlers = new HashMap<>();
    private Optional<String> leader = Optional.of("voter-1");
    private final List<Long> awaited = new ArrayList<>();

    private FakeClusterMessaging messaging(String self) {
        return new FakeClusterMessaging(self, handlers) {
            @Override
            public Optional<String> leader() {
                return leader;
            }
        };
    }

    private ReadBarrier standby() {
        return new ReadBarrier(messaging("voter-2"), () -> false, () -> 5, (size, millis) -> awaited.add(size));
    }

    @Test
    void standbyWaitsForWhatTheLeaderHasCommitted() {
        new ReadBarrier(messaging("voter-1"), () -> true, () -> 7, (size, millis) -> true);
        assertThat(standby().await(LONG)).isTrue();
        assertThat(awaited).containsExactly(7L);
    }

    /** Until its gate opens, a new leader may not have everything that its predecessor acknowledged. */
    @Test
    void newLeaderIsAskedAgainUntilItsGateIsOpen() {
        AtomicInteger requests = new AtomicInteger();
        new ReadBarrier(messaging("voter-1"), () -> requests.incrementAndGet() > 3, () -> 9, (size, millis) -> true);
        assertThat(standby().await(LONG)).isTrue();
        assertThat(requests).hasValue(4);
        assertThat(awaited).containsExactly(9L);
    }

    @Test
    void waitEndsAtTheCallersTimeout() {
        assertThat(standby().await(Duration.ofMillis(120))).isFalse(); // the leader is down
        leader = Optional.empty();
        assertThat(standby().await(Duration.ofMillis(120))).isFalse();
        assertThat(awaited).isEmpty();
    }

    /** The leader was paused or partitioned and has not yet noticed that it was replaced. */
    @Test
    void unconfirmedLeaderIsNotTrusted() {
        FakeClusterMessaging deposed = new FakeClusterMessaging("voter-1", handlers) {
            @Override
            public boolean confirmLeadership() {
                return false;
            }
        };
        new ReadBarrier(deposed, () -> true, () -> 7, (size, millis) -> awaited.add(size))
                .await(Duration.ofMillis(120));
        assertThat(standby().await(Duration.ofMillis(120))).isFalse();
        assertThat(awaited).isEmpty();
    }
}
