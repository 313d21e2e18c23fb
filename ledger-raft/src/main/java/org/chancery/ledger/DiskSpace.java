package org.chancery.ledger;

import java.io.File;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Tracks a node's free disk space. Below a minimum nothing new is recorded, so that in-flight work can finish and the
 * operator has room to clean up. Neither Raft nor the store can continue after a write fails on a full disk.
 *
 * <p>Thread-safe.
 */
public final class DiskSpace {

    private static final DiskSpace UNLIMITED = new DiskSpace(() -> Long.MAX_VALUE, 0);

    /** Space counts as sufficient again at one eighth above the minimum, to avoid flapping. */
    private static final int MORE = 8;

    /** A voter stops accepting entries when free space falls below the minimum divided by this. */
    private static final int LAST = 4;

    private final LongSupplier measured;
    private final long floor;
    private boolean low;

    private DiskSpace(LongSupplier measured, long floor) {
        this.measured = measured;
        this.floor = floor;
    }

    /**
     * Tracks a directory and its subdirectories, which may be separate mounts; the fullest one counts. Measures at most
     * once a second.
     *
     * @param floor free bytes below which nothing new is recorded; 0 for no minimum
     */
    public static DiskSpace of(Path folder, long floor) {
        return new DiskSpace(new Looking(folder.toFile()), floor);
    }

    /** Reads the free space from the supplier on every call; for tests. */
    public static DiskSpace measured(LongSupplier free, long floor) {
        return new DiskSpace(free, floor);
    }

    /** Returns an instance that never runs low. */
    public static DiskSpace unlimited() {
        return UNLIMITED;
    }

    /** Bytes that this process may still write. */
    public long free() {
        return measured.getAsLong();
    }

    /** Free bytes below which nothing new is recorded. */
    public long floor() {
        return floor;
    }

    /** Returns whether space is too low for new records: true from the minimum until one eighth above it. */
    public synchronized boolean isLow() {
        low = free() < (low ? floor + floor / MORE : floor);
        return low;
    }

    /** Returns whether space is too low even for replication: below a quarter of the minimum. */
    public boolean isSpent() {
        return free() < floor / LAST;
    }

    /** Describes the free and required space, for logs and health checks. */
    public String words() {
        return megabytes(free()) + " MB are left, and nothing new is recorded below " + megabytes(floor) + " MB";
    }

    private static long megabytes(long bytes) {
        return bytes >> 20;
    }

    /** Caches the measurement, to avoid a system call per transaction. */
    private static final class Looking implements LongSupplier {

        private static final long PACE_NANOS = TimeUnit.SECONDS.toNanos(1);

        private final File folder;
        private long free;
        private Optional<Long> at = Optional.empty();

        Looking(File folder) {
            this.folder = folder;
        }

        @Override
        public synchronized long getAsLong() {
            long now = System.nanoTime();
            if (at.filter(last -> now - last < PACE_NANOS).isEmpty()) {
                at = Optional.of(now);
                free = look();
            }
            return free;
        }

        private long look() {
            File[] inside = folder.listFiles(File::isDirectory);
            return Stream.concat(Stream.of(folder), inside == null ? Stream.empty() : Stream.of(inside))
                    .mapToLong(File::getUsableSpace)
                    .min()
                    .orElseThrow();
        }
    }
}
