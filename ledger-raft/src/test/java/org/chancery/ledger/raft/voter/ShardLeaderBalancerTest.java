package org.chancery.ledger.raft.voter;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShardLeaderBalancerTest {

    private static final List<String> NODES = List.of("a", "b", "c");

    @Test
    void shardsAreSpreadEvenlyAlsoWhileANodeIsAway() {
        assertThat(IntStream.rangeClosed(1, 6)
                        .mapToObj(rank -> String.join("", ShardLeaderBalancer.preferenceOrder(NODES, rank))))
                .containsExactly("bca", "cab", "acb", "bac", "cba", "abc");
    }
}
