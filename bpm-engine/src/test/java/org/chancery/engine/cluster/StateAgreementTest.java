package org.chancery.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.chancery.engine.Integrity.Agreement;
import org.chancery.engine.StateHash;
import org.chancery.engine.TimerSettings;
import org.chancery.engine.trial.TrialLine;
import org.junit.jupiter.api.Test;

class StateAgreementTest {

    private static final Instant NOW = Instant.parse("2026-12-19T05:00:00Z");

    private final Map<String, UnaryOperator<byte[]>> answerers = new HashMap<>();

    private static StateHash state(long size, String cases) {
        return new StateHash(size, new TreeMap<>(Map.of("CH_CASE", cases, "ACT_RU_TASK", "same")));
    }

    private StateAgreement node(String name, StateHash... states) {
        return new StateAgreement(
                new TrialLine(name, answerers),
                () -> List.of(states),
                () -> NOW,
                TimerSettings.DEFAULT.stateAgreement());
    }

    @Test
    void bothSidesCompareTheNewestStateThatTheyShare() {
        StateAgreement leader = node("voter-1", state(5, "x"), state(9, "a"), state(12, "b"));
        StateAgreement standby = node("voter-2", state(5, "y"), state(9, "a"), state(10, "c"));
        assertThat(standby.ask()).isEmpty();
        assertThat(standby.found()).containsExactly(Map.entry("voter-1", new Agreement(9, NOW, List.of())));
        assertThat(leader.found()).containsExactly(Map.entry("voter-2", new Agreement(9, NOW, List.of())));
        assertThat(leader.ask()).as("whoever leads asks nobody").isEmpty();
    }

    @Test
    void whatDiffersIsNamedOnBothSides() {
        StateAgreement leader = node("voter-1", state(9, "a"));
        StateAgreement standby = node("voter-2", state(9, "forged"));
        assertThat(standby.ask()).containsExactly("CH_CASE");
        assertThat(standby.found().get("voter-1").agrees()).isFalse();
        assertThat(leader.found().get("voter-2").tables()).containsExactly("CH_CASE");
    }

    @Test
    void whoIsAwayOrElsewhereIsNotJudged() {
        StateAgreement standby = node("voter-2", state(9, "a"));
        assertThat(standby.ask()).isEmpty();
        node("voter-1", state(8, "b"));
        StateAgreement other = node("voter-3", state(9, "a"));
        assertThat(other.ask()).isEmpty();
        assertThat(other.found()).isEmpty();
    }
}
