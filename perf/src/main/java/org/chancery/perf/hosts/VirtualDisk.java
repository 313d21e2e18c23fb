package org.chancery.perf.hosts;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.chancery.perf.ChildProcesses;

/** A file-backed disk that can be filled or throttled. */
public final class VirtualDisk implements AutoCloseable {

    private static final Path BLKIO_CGROUPS = Path.of("/sys/fs/cgroup/blkio");
    private static final int BLOCK = 4_096;

    private final Path mountPoint;
    private final Path ballast;
    private final Path throttleGroup;

    /** @param megabytes the disk size; the image file is sparse */
    public VirtualDisk(Path image, Path mountPoint, int megabytes) throws IOException, InterruptedException {
        this.mountPoint = mountPoint;
        this.ballast = mountPoint.resolve("ballast");
        this.throttleGroup =
                BLKIO_CGROUPS.resolve("chancery-" + ProcessHandle.current().pid() + "-" + mountPoint.getFileName());
        Files.createDirectories(mountPoint);
        ChildProcesses.run("truncate", "-s", megabytes + "m", image.toString());
        ChildProcesses.run("mkfs.ext4", "-q", "-F", "-m", "0", image.toString());
        ChildProcesses.run("mount", "-o", "loop", image.toString(), mountPoint.toString());
    }

    /** Returns whether throttling is available, which requires the cgroup v1 blkio controller. */
    public static boolean canThrottle() {
        return Files.isWritable(BLKIO_CGROUPS.resolve("cgroup.procs"));
    }

    /** Fills the disk completely. */
    public void fill() throws IOException, InterruptedException {
        long free = Files.getFileStore(mountPoint).getUsableSpace();
        ChildProcesses.run("fallocate", "-l", String.valueOf(free * 9 / 10), ballast.toString());
        try (OutputStream rest = Files.newOutputStream(mountPoint.resolve("ballast-2"))) {
            while (true) {
                rest.write(new byte[BLOCK]);
            }
        } catch (IOException full) {
            // expected: the disk is now full
        }
    }

    public void freeSpace() throws IOException {
        Files.deleteIfExists(ballast);
        Files.deleteIfExists(mountPoint.resolve("ballast-2"));
    }

    /** Limits a process's write operations per second on this disk. */
    public void throttle(long pid, int writesPerSecond) throws IOException, InterruptedException {
        Files.createDirectories(throttleGroup);
        String device = ChildProcesses.run("mountpoint", "-d", mountPoint.toString());
        Files.writeString(throttleGroup.resolve("blkio.throttle.write_iops_device"), device + " " + writesPerSecond);
        Files.writeString(throttleGroup.resolve("cgroup.procs"), String.valueOf(pid));
    }

    public void unthrottle(long pid) throws IOException {
        Files.writeString(BLKIO_CGROUPS.resolve("cgroup.procs"), String.valueOf(pid));
        Files.delete(throttleGroup);
    }

    /** Unmounts the disk. All processes with open files on it must have exited. */
    @Override
    public void close() throws IOException, InterruptedException {
        ChildProcesses.run("umount", mountPoint.toString());
        Files.deleteIfExists(throttleGroup);
    }
}
