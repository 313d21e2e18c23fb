package org.chancery.ledger;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tracks a node's free disk space. Below a minimum nothing new is recorded, so that in-flight work can finish and the
 * operator has room to clean up. If a write fails all the same, the voter restarts once there is space.
 *
 * <p>Thread-safe.
 */
public final class DiskSpace {

    private static final DiskSpace UNLIMITED = new DiskSpace(() -> Long.MAX_VALUE, 0);

    /** Space counts as sufficient again at one eighth above the minimum, to avoid flapping. */
    private static final int HYSTERESIS_DIVISOR = 8;

    /** A voter stops accepting entries when free space falls below the minimum divided by this. */
    private static final int EXHAUSTED_DIVISOR = 4;

    private static final Pattern NO_SPACE =
            Pattern.compile("(?i)no space left|quota exceeded|not enough space|没有空间|空间不足");

    private final LongSupplier probe;
    private final long minFree;
    private boolean low;

    private DiskSpace(LongSupplier probe, long minFree) {
        this.probe = probe;
        this.minFree = minFree;
    }

    /**
     * Tracks a directory and its subdirectories, which may be separate mounts; the fullest one counts. Measures at most
     * once a second.
     *
     * @param minFree free bytes below which nothing new is recorded; 0 for no minimum
     */
    public static DiskSpace of(Path directory, long minFree) {
        return new DiskSpace(new CachingProbe(directory.toFile()), minFree);
    }

    /** Reads the free space from the supplier on every call; for tests. */
    public static DiskSpace measuredBy(LongSupplier free, long minFree) {
        return new DiskSpace(free, minFree);
    }

    /** Returns an instance that never runs low. */
    public static DiskSpace unlimited() {
        return UNLIMITED;
    }

    /** Returns whether an error came from a full disk. Java offers only the system's message, which may be translated. */
    public static boolean isCauseOf(Throwable error) {
        return Stream.iterate(error, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> cause instanceof IOException
                        && NO_SPACE.matcher(String.valueOf(cause.getMessage())).find());
    }

    /** Bytes that this process may still write. */
    public long free() {
        return probe.getAsLong();
    }

    /** Free bytes below which nothing new is recorded. */
    public long minFree() {
        return minFree;
    }

    /** Returns whether space is too low for new records: true from the minimum until one eighth above it. */
    public synchronized boolean isLow() {
        low = free() < (low ? minFree + minFree / HYSTERESIS_DIVISOR : minFree);
        return low;
    }

    /** Returns whether space is too low even for replication: below a quarter of the minimum. */
    public boolean isExhausted() {
        return free() < minFree / EXHAUSTED_DIVISOR;
    }

    /** Describes the free and required space, for logs and health checks. */
    public String describe() {
        return megabytes(free()) + " MB are left, and nothing new is recorded below " + megabytes(minFree) + " MB";
    }

    private static long megabytes(long bytes) {
        return bytes >> 20;
    }

    /** Caches the measurement, to avoid a system call per transaction. */
    private static final class CachingProbe implements LongSupplier {

        private static final long CACHE_NANOS = TimeUnit.SECONDS.toNanos(1);

        private final File directory;
        private long free;
        private Optional<Long> measuredAt = Optional.empty();

        CachingProbe(File directory) {
            this.directory = directory;
        }

        @Override
        public synchronized long getAsLong() {
            long now = System.nanoTime();
            if (measuredAt.filter(last -> now - last < CACHE_NANOS).isEmpty()) {
                measuredAt = Optional.of(now);
                free = measure();
            }
            return free;
        }

        private long measure() {
            File[] subdirectories = directory.listFiles(File::isDirectory);
            return Stream.concat(
                            Stream.of(directory), subdirectories == null ? Stream.empty() : Stream.of(subdirectories))
                    .mapToLong(File::getUsableSpace)
                    .min()
                    .orElseThrow();
        }
    }
}
