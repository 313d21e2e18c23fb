package org.chancery.perf.hosts;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file-backed disk that can be filled or throttled. */
public final class TestDisk implements AutoCloseable {

    private static final Path GROUPS = Path.of("/sys/fs/cgroup/blkio");
    private static final int BLOCK = 4_096;

    private final Path mounted;
    private final Path ballast;
    private final Path slow;

    /** @param megabytes the disk size; the image file is sparse */
    public TestDisk(Path image, Path mounted, int megabytes) throws IOException, InterruptedException {
        this.mounted = mounted;
        this.ballast = mounted.resolve("ballast");
        this.slow = GROUPS.resolve("chancery-" + ProcessHandle.current().pid() + "-" + mounted.getFileName());
        Files.createDirectories(mounted);
        Shell.run("truncate", "-s", megabytes + "m", image.toString());
        Shell.run("mkfs.ext4", "-q", "-F", "-m", "0", image.toString());
        Shell.run("mount", "-o", "loop", image.toString(), mounted.toString());
    }

    /** Returns whether throttling is available, which requires the cgroup v1 blkio controller. */
    public static boolean canBeSlow() {
        return Files.isWritable(GROUPS.resolve("cgroup.procs"));
    }

    /** Fills the disk completely. */
    public void fill() throws IOException, InterruptedException {
        long left = Files.getFileStore(mounted).getUsableSpace();
        Shell.run("fallocate", "-l", String.valueOf(left * 9 / 10), ballast.toString());
        try (OutputStream rest = Files.newOutputStream(mounted.resolve("ballast-2"))) {
            while (true) {
                rest.write(new byte[BLOCK]);
            }
        } catch (IOException full) {
            // expected: the disk is now full
        }
    }

    public void makeRoom() throws IOException {
        Files.deleteIfExists(ballast);
        Files.deleteIfExists(mounted.resolve("ballast-2"));
    }

    /** Limits a process's write operations per second on this disk. */
    public void slowDown(long pid, int writesPerSecond) throws IOException, InterruptedException {
        Files.createDirectories(slow);
        String device = Shell.run("mountpoint", "-d", mounted.toString());
        Files.writeString(slow.resolve("blkio.throttle.write_iops_device"), device + " " + writesPerSecond);
        Files.writeString(slow.resolve("cgroup.procs"), String.valueOf(pid));
    }

    public void speedUp(long pid) throws IOException {
        Files.writeString(GROUPS.resolve("cgroup.procs"), String.valueOf(pid));
        Files.delete(slow);
    }

    /** Unmounts the disk. All processes with open files on it must have exited. */
    @Override
    public void close() throws IOException, InterruptedException {
        Shell.run("umount", mounted.toString());
        Files.deleteIfExists(slow);
    }
}
