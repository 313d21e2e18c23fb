package org.chancery.engine.shard;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.chancery.engine.api.node.CommitTiming;
import org.chancery.engine.shard.RecentCommits.Summary;
import org.junit.jupiter.api.Test;

class RecentCommitsTest {

    private final RecentCommits commits = new RecentCommits();

    private void add(Optional<String> error, int millis) {
        commits.add(new CommitTiming(error, Duration.ofMillis(millis), Duration.ZERO));
    }

    @Test
    void percentileLeavesOutRejectedCommits() {
        add(Optional.of("no-quorum"), 30_000);
        assertThat(commits.summarize()).isEqualTo(new Summary(1, 1, 0));

        IntStream.range(0, 200).forEach(i -> add(Optional.empty(), 200 - i));

        assertThat(commits.summarize()).isEqualTo(new Summary(201, 1, 198));
    }

    @Test
    void onlyTheLastTenThousandCount() {
        IntStream.range(0, 500).forEach(i -> add(Optional.of("no-quorum"), 1));
        IntStream.range(0, 9_999).forEach(i -> add(Optional.empty(), 7));

        assertThat(commits.summarize()).isEqualTo(new Summary(10_000, 1, 7));
    }
}
