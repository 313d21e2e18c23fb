package org.chancery.perf.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.chancery.perf.faults.ChildJvms;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the whole benchmark with blocks too short for meaningful results. */
@Tag(Suite.POSTGRES)
class ClusterBenchIT {

    @Test
    @Requires(Tool.POSTGRESQL)
    void everySideDoesTheLoadAndNothingIsLeftBehind() throws Exception {
        ClusterBenchResult comparison;
        try (BenchResources resources = new BenchResources()) {
            comparison = new ClusterBench(2, 1, 1, Duration.ZERO, ChildJvms.LIGHTWEIGHT_OPTIONS, System.out)
                    .compare(resources);
        }

        assertThat(comparison.stats())
                .hasSize(3)
                .allSatisfy(stats -> assertThat(stats.cpuMillis().median())
                        .isPositive()
                        .isFinite()); // not finite if there were no transitions
        assertThat(comparison.replayRate().min()).isPositive();
        assertThat(printReport(comparison)).contains("cluster of three nodes ÷ Operaton on PostgreSQL with 2 replicas");
        List<Long> processes = comparison.systems().stream()
                .flatMap(side -> side.pids().stream())
                .toList();
        assertThat(processes).hasSize(3 + 2 + 4);
        awaitExit(processes);
        assertThat(comparison.systems().getFirst().sockets())
                .noneMatch(line -> line.getParent().toFile().exists());
    }

    /** A server reports that it has stopped just before it exits. A zombie process has no command. */
    private static void awaitExit(List<Long> processes) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (processes.stream()
                .flatMap(pid -> ProcessHandle.of(pid).stream())
                .anyMatch(process -> process.info().command().isPresent())) {
            assertThat(System.nanoTime()).as("some of %s still run", processes).isLessThan(end);
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }

    private static String printReport(ClusterBenchResult comparison) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        comparison.print(new PrintStream(text, true, StandardCharsets.UTF_8));
        System.out.println(text.toString(StandardCharsets.UTF_8));
        return text.toString(StandardCharsets.UTF_8);
    }
}
