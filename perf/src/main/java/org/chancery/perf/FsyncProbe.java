package org.chancery.perf;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Measures fsync latency, the lower bound for a single durable write. */
final class FsyncProbe {

    private static final int SAMPLES = 201;
    private static final int BYTES = 1024;

    private FsyncProbe() {}

    static SampleSummary measureMillis(Path directory) throws IOException {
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
