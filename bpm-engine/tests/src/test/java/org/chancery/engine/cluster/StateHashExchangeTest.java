package org.chancery.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.chancery.engine.api.integrity.IntegrityService.PeerComparison;
import org.chancery.engine.api.integrity.StateHash;
import org.chancery.engine.api.node.TimerSettings;
import org.chancery.engine.fixtures.FakeClusterMessaging;
import org.junit.jupiter.api.Test;

class StateHashExchangeTest {

    private static final Instant NOW = Instant.parse("2026-12-19T05:00:00Z");

    private final Map<String, UnaryOperator<byte[]>> handlers = new HashMap<>();

    private static StateHash state(long size, String cases) {
        return new StateHash(size, new TreeMap<>(Map.of("CH_CASE", cases, "ACT_RU_TASK", "same")));
    }

    private StateHashExchange node(String name, StateHash... states) {
        return new StateHashExchange(
                new FakeClusterMessaging(name, handlers),
                () -> List.of(states),
                () -> NOW,
                TimerSettings.DEFAULT.stateComparison());
    }

    @Test
    void bothSidesCompareTheNewestStateThatTheyShare() {
        StateHashExchange leader = node("voter-1", state(5, "x"), state(9, "a"), state(12, "b"));
        StateHashExchange standby = node("voter-2", state(5, "y"), state(9, "a"), state(10, "c"));
        assertThat(standby.compareWithLeader()).isEmpty();
        assertThat(standby.recentResults())
                .containsExactly(Map.entry("voter-1", new PeerComparison(9, NOW, List.of())));
        assertThat(leader.recentResults()).containsExactly(Map.entry("voter-2", new PeerComparison(9, NOW, List.of())));
        assertThat(leader.compareWithLeader()).as("whoever leads asks nobody").isEmpty();
    }

    @Test
    void differencesAreReportedOnBothSides() {
        StateHashExchange leader = node("voter-1", state(9, "a"));
        StateHashExchange standby = node("voter-2", state(9, "forged"));
        assertThat(standby.compareWithLeader()).containsExactly("CH_CASE");
        assertThat(standby.recentResults().get("voter-1").isConsistent()).isFalse();
        assertThat(leader.recentResults().get("voter-2").tables()).containsExactly("CH_CASE");
    }

    @Test
    void nodeWithoutACommonStateIsNotCompared() {
        StateHashExchange standby = node("voter-2", state(9, "a"));
        assertThat(standby.compareWithLeader()).isEmpty();
        node("voter-1", state(8, "b"));
        StateHashExchange other = node("voter-3", state(9, "a"));
        assertThat(other.compareWithLeader()).isEmpty();
        assertThat(other.recentResults()).isEmpty();
    }
}
