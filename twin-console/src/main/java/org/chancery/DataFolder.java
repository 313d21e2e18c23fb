package org.chancery;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;

/** A node's data directory, locked by one process at a time. */
public final class DataFolder implements AutoCloseable {

    private final Path path;
    private final FileChannel channel;

    private DataFolder(Path path, FileChannel channel) {
        this.path = path;
        this.channel = channel;
    }

    /** Thrown if another process holds the lock. */
    public static final class InUse extends RuntimeException {

        private static final long serialVersionUID = 1;

        InUse(Path folder) {
            super("The data directory " + folder + " is in use by another process; stop that one or choose another with"
                    + " --data.");
        }
    }

    /** Thrown if the directory cannot be created or written, or is accessible to other users. */
    public static final class Unusable extends RuntimeException {

        private static final long serialVersionUID = 1;

        Unusable(Path folder, IOException cause) {
            this(folder, reason(cause), cause);
        }

        private Unusable(Path folder, String why, Throwable cause) {
            super("The data directory " + folder + " cannot be used: " + why + ". Nothing was started or changed.", cause);
        }
    }

    /**
     * Locks the directory, first creating it with owner-only permissions if it is missing. The permissions of an
     * existing directory are checked but never changed.
     *
     * @throws InUse if another process holds the lock
     * @throws Unusable if it cannot be created or written, or is accessible to users outside its owner and group
     */
    public static DataFolder take(Path path) {
        try {
            if (Files.isDirectory(path)) {
                refuseIfOpen(path);
            } else {
                create(path);
            }
            FileChannel channel =
                    FileChannel.open(path.resolve("node.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (!isLocked(channel)) {
                channel.close();
                throw new InUse(path);
            }
            return new DataFolder(path, channel);
        } catch (IOException e) {
            throw new Unusable(path, e);
        }
    }

    private static void create(Path path) throws IOException {
        if (isPosix(path)) {
            Files.createDirectories(
                    path, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } else {
            Files.createDirectories(path);
        }
    }

    /** Subject keys pass through files that are protected only by the directory's permissions. */
    private static void refuseIfOpen(Path path) throws IOException {
        if (!isPosix(path)) {
            return;
        }
        Set<PosixFilePermission> open = EnumSet.of(
                PosixFilePermission.GROUP_WRITE,
                PosixFilePermission.OTHERS_READ,
                PosixFilePermission.OTHERS_WRITE,
                PosixFilePermission.OTHERS_EXECUTE);
        open.retainAll(Files.getPosixFilePermissions(path));
        if (!open.isEmpty()) {
            throw new Unusable(
                    path,
                    "it holds keys, but other users on this machine can access or change it; run 'chmod 700 "
                            + path + "' and start again",
                    null);
        }
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private static String reason(IOException failure) {
        return switch (failure) {
            case AccessDeniedException denied ->
                "this user may not read or write " + denied.getFile()
                        + "; grant access, or choose another directory with --data";
            case FileAlreadyExistsException taken -> taken.getFile() + " is not a directory; choose another with --data";
            case NotDirectoryException file -> file.getFile() + " is not a directory; choose another with --data";
            default -> failure.getMessage() + "; fix this, or choose another directory with --data";
        };
    }

    /** The lock is held until the channel is closed. */
    private static boolean isLocked(FileChannel channel) throws IOException {
        try {
            FileLock lock = channel.tryLock();
            return lock != null;
        } catch (OverlappingFileLockException heldByThisProcess) {
            return false;
        }
    }

    public Path path() {
        return path;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
