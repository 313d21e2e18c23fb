package org.chancery.perf;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** Describes the benchmark machine, since results depend on its load and disk. */
public final class MachineInfo {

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
                FsyncProbe.measureMillis(directory));
    }
}
