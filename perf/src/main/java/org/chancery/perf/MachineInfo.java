package org.chancery.perf;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;

/** Describes the benchmark machine, since results depend on its load and disk. */
public final class MachineInfo {

    private static final int SAMPLES = 201;
    private static final int BYTES = 1024;

    private MachineInfo() {}

    /**
     * Returns a one-line description.
     *
     * @param directory the data directory, whose disk is probed
     */
    public static String describe(Path directory) throws IOException {
        FileStore disk = Files.getFileStore(directory);
        return String.format(
                Locale.ROOT,
                "%d processors, load %.1f in the last minute, JDK %s, data in %s (%s, %d GB free); an fsync of a kilobyte"
                        + " there takes %s ms",
                Runtime.getRuntime().availableProcessors(),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
                Runtime.version().feature(),
                directory,
                disk.type(),
                disk.getUsableSpace() >> 30,
                measureFsyncMillis(directory));
    }

    /** Measures fsync latency, the lower bound for a single durable write. */
    private static SampleSummary measureFsyncMillis(Path directory) throws IOException {
        Path file = directory.resolve("fsync");
        double[] millis = new double[SAMPLES];
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            for (int i = 0; i < SAMPLES; i++) {
                long start = System.nanoTime();
                channel.write(ByteBuffer.allocate(BYTES));
                channel.force(false);
                millis[i] = (System.nanoTime() - start) / 1e6;
            }
        } finally {
            Files.deleteIfExists(file);
        }
        return SampleSummary.of(millis);
    }
}
