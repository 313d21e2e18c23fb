package org.chancery.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.ServiceLoader;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Records the CPU time and the number of started engines of each top-level test class, for {@link TestSummary}.
 *
 * <p>Appends the line {@code CLASS MILLISECONDS ENGINES} to {@code cost-PID.txt} in the directory that the system
 * property {@code chancery.reports} names, and does nothing without it. The time is that of all threads of the JVM. On
 * Linux it includes child processes, from the moment when they end.
 */
public final class TestCostListener implements TestExecutionListener {

    private static final Path PROCESS_STATUS = Path.of("/proc/self/stat");
    private static final int MILLIS_PER_TICK = 10;

    private final Optional<Path> reports =
            Optional.ofNullable(System.getProperty("chancery.reports")).map(Path::of);
    private final Optional<EngineCounter> counter =
            ServiceLoader.load(EngineCounter.class).findFirst();
    private long millisBefore;
    private long enginesBefore;

    @Override
    public void executionStarted(TestIdentifier test) {
        if (topLevelClass(test).isPresent()) {
            millisBefore = cpuMillis();
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        topLevelClass(test).ifPresent(name -> reports.ifPresent(directory -> append(directory, name)));
    }

    private void append(Path directory, String testClass) {
        long engines = counter.map(EngineCounter::startedEngines).orElse(0L);
        try {
            Files.writeString(
                    Files.createDirectories(directory)
                            .resolve("cost-" + ProcessHandle.current().pid() + ".txt"),
                    testClass + " " + (cpuMillis() - millisBefore) + " " + (engines - enginesBefore) + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        enginesBefore = engines;
    }

    private static Optional<String> topLevelClass(TestIdentifier test) {
        return test.getSource()
                .filter(source -> test.getUniqueIdObject().getSegments().size() == 2) // the engine, then the class
                .filter(ClassSource.class::isInstance)
                .map(source -> ((ClassSource) source).getClassName());
    }

    private static long cpuMillis() {
        Duration own = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
        if (!Files.isReadable(PROCESS_STATUS)) {
            return own.toMillis();
        }
        try {
            String status = Files.readString(PROCESS_STATUS);
            String[] fields = status.substring(status.lastIndexOf(')') + 2).split(" "); // from field 3 of proc(5)
            long childTicks = Long.parseLong(fields[13]) + Long.parseLong(fields[14]); // cutime and cstime
            return own.toMillis() + childTicks * MILLIS_PER_TICK;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
