package org.chancery.perf.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The cumulative time of all CPUs, from {@code /proc/stat} on Linux; see proc(5). */
record SystemCpuTime(long total, long idle) {

    /** user, nice, system, idle, iowait, irq, softirq, steal; later fields are already included in these. */
    private static final int FIELDS = 8;

    private static final int IDLE = 3;
    private static final int IOWAIT = 4;

    static SystemCpuTime now() throws IOException {
        long[] ticks = Stream.of(
                        Files.readAllLines(Path.of("/proc/stat")).getFirst().split(" +"))
                .skip(1)
                .limit(FIELDS)
                .mapToLong(Long::parseLong)
                .toArray();
        return new SystemCpuTime(LongStream.of(ticks).sum(), ticks[IDLE] + ticks[IOWAIT]);
    }

    double percentBusySince(SystemCpuTime before) {
        return 100 - 100.0 * (idle - before.idle) / (total - before.total);
    }
}
