package org.chancery.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file system in memory that a test can fill. Needs {@link Tool#MOUNT}. */
public final class SmallDisk implements AutoCloseable {

    private final Path directory;
    private final Path filler;

    /** Mounts the file system on an existing directory. */
    public SmallDisk(Path directory, int megabytes) throws IOException {
        this.directory = directory;
        this.filler = directory.resolve("filler");
        if (!run("mount", "-t", "tmpfs", "-o", "size=" + megabytes + "m,mode=700", "tmpfs", directory.toString())) {
            throw new IOException("cannot mount a file system on " + directory);
        }
    }

    /** Uses up all free space. */
    public void fill() throws IOException {
        run("dd", "if=/dev/zero", "of=" + filler, "bs=1M"); // fails when the disk is full
    }

    /** Releases the space that {@link #fill} used. */
    public void free() throws IOException {
        Files.delete(filler);
    }

    @Override
    public void close() throws IOException {
        run("umount", "-l", directory.toString());
    }

    private static boolean run(String... command) throws IOException {
        return new ProcessBuilder(command).inheritIO().start().onExit().join().exitValue() == 0;
    }
}
