package org.chancery.perf.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.chancery.perf.SampleSummary;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ThroughputStatsTest {

    @Test
    void sidesAreComparedWithinARound() {
        ThroughputStats ours = stats(100, 40, 90);
        ThroughputStats others = stats(200, 50, 300);

        assertThat(ours.ratioTo(others)).isEqualTo(new SampleSummary(0.3, 0.5, 0.8));
    }

    @Test
    void lateWorkCountsAsCpuTimeButNotAsThroughput() {
        ThroughputStats stats = new ThroughputStats();
        stats.add(new ThroughputStats.Block(90, 10, 120, 2.4));

        assertThat(stats.perSecond().median()).isEqualTo(9);
        assertThat(stats.cpuMillis().median()).isEqualTo(20);
    }

    /** Creates ten-second blocks with these transition counts. */
    private static ThroughputStats stats(long... transitions) {
        ThroughputStats stats = new ThroughputStats();
        for (long count : transitions) {
            stats.add(new ThroughputStats.Block(count, 10, count, 1));
        }
        return stats;
    }

    @Test
    void processorTimeIsThatOfAProcessAndOfItsDeadChildren() {
        String stat = "77 (a (strange) name) S 1 77 77 0 -1 4194560 1 2 3 4 150 50 300 100 20 0 1 0 5 6 7";

        assertThat(ProcessCpuTime.seconds(stat)).isEqualTo(6);
    }

    @Test
    @Requires(Tool.PROCFS)
    @Tag(Suite.FAULTS)
    void childCpuTimeCountsDuringAndAfterItsLife() throws Exception {
        Process shell = new ProcessBuilder(
                        "sh", "-c", "i=0; while [ $i -lt 300000 ]; do i=$((i+1)); done & wait; read end")
                .start();
        try {
            long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
            while (shell.toHandle().descendants().findAny().isPresent() || seconds(shell) == 0) {
                assertThat(System.nanoTime()).isLessThan(end);
                TimeUnit.MILLISECONDS.sleep(5);
            }
            assertThat(seconds(shell)).isPositive();
        } finally {
            shell.destroyForcibly().waitFor();
        }
    }

    private static double seconds(Process process) {
        return ProcessCpuTime.seconds(List.of(process.pid()));
    }
}
