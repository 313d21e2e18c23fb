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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the whole benchmark with blocks too short for meaningful results. */
@Tag(Suite.POSTGRES)
class PeerBenchIT {

    @ParameterizedTest
    @CsvSource({"false, 3", "true, 7"})
    @Requires(Tool.POSTGRESQL)
    void bothSidesRunBothModelsAndNothingIsLeftBehind(boolean cluster, int processCount) throws Exception {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
        List<ComparedSystem> systems;
        try (BenchResources resources = new BenchResources()) {
            systems = new PeerBench(3, 1, 1, Duration.ZERO, ChildJvms.LIGHTWEIGHT_OPTIONS, out)
                    .compare(resources, cluster);
        }

        assertThat(text.toString(StandardCharsets.UTF_8))
                .contains("Model 'parallel'", "Model 'permit'")
                .doesNotContain("NaN", "Infinity")
                .containsPattern("\\nratio \\d+[.,]\\d\\d\\n$");
        List<Long> processes =
                systems.stream().flatMap(side -> side.target().pids().stream()).toList();
        assertThat(processes).hasSize(processCount);
        awaitExit(processes);
        assertThat(systems.getFirst().data()).doesNotExist();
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
}
