package org.chancery.perf.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.stream.LongStream;

/** Reads process CPU time from {@code /proc/PID/stat} on Linux; see proc(5). */
final class ProcessCpuTime {

    /** Linux reports hundredths of a second on every architecture that has a JDK. */
    private static final double TICKS_PER_SECOND = 100;

    /** The offset of utime, stime, cutime and cstime after the program name, which ends at the last bracket. */
    private static final int FIRST_FIELD = 11;

    private static final int FIELDS = 4;

    private ProcessCpuTime() {}

    /** Returns the CPU seconds of these processes and all their descendants, running or exited. */
    static double seconds(Collection<Long> processes) {
        return processes.stream()
                .flatMapToLong(pid -> LongStream.concat(
                        LongStream.of(pid),
                        ProcessHandle.of(pid).stream()
                                .flatMap(ProcessHandle::descendants)
                                .mapToLong(ProcessHandle::pid)))
                .mapToDouble(ProcessCpuTime::readSeconds)
                .sum();
    }

    /**
     * Returns the time of a process and its exited children. An exited process counts as 0, since its parent includes
     * it.
     */
    private static double readSeconds(long pid) {
        try {
            return seconds(Files.readString(Path.of("/proc", Long.toString(pid), "stat")));
        } catch (IOException ended) {
            return 0;
        }
    }

    static double seconds(String stat) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        long ticks = 0;
        for (int i = FIRST_FIELD; i < FIRST_FIELD + FIELDS; i++) {
            ticks += Long.parseLong(fields[i]);
        }
        return ticks / TICKS_PER_SECOND;
    }
}
