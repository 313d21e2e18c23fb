package org.chancery.startup;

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
import org.chancery.engine.api.StartupException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** A node's data directory, locked by one process at a time. */
public final class DataDirectory implements AutoCloseable {

    private final Path path;
    private final FileChannel channel;

    private DataDirectory(Path path, FileChannel channel) {
        this.path = path;
        this.channel = channel;
    }

    /** Thrown if another process holds the lock. */
    public static final class InUseException extends StartupException {

        InUseException(Path directory) {
            super("The data directory " + directory
                    + " is in use by another process; stop that one or choose another with" + " --data.");
        }
    }

    /** Thrown if the directory cannot be created or written, or is accessible to other users. */
    public static final class UnusableException extends StartupException {

        public UnusableException(Path directory, IOException cause) {
            this(directory, reason(cause), cause);
        }

        private UnusableException(Path directory, String reason, Throwable cause) {
            super(
                    "The data directory " + directory + " cannot be used: " + reason
                            + ". Nothing was started or changed.",
                    cause);
        }
    }

    /**
     * Locks the directory, first creating it with owner-only permissions if it is missing. The permissions of an
     * existing directory are checked but never changed.
     *
     * @throws InUseException if another process holds the lock
     * @throws UnusableException if it cannot be created or written, or is accessible to users outside its owner and
     *     group
     */
    public static DataDirectory acquire(Path path) {
        try {
            if (Files.isDirectory(path)) {
                requireRestrictedPermissions(path);
            } else {
                create(path);
            }
            FileChannel channel =
                    FileChannel.open(path.resolve("node.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (!tryLock(channel)) {
                channel.close();
                throw new InUseException(path);
            }
            return new DataDirectory(path, channel);
        } catch (IOException e) {
            throw new UnusableException(path, e);
        }
    }

    /** Returns the absolute path that the setting {@code chancery.data} names, for use before any bean exists. */
    public static Path locate(Environment environment) {
        return Binder.get(environment)
                .bind("chancery.data", Path.class)
                .orElse(Path.of("data"))
                .toAbsolutePath()
                .normalize();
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
    public static void requireRestrictedPermissions(Path path) throws IOException {
        if (!isPosix(path)) {
            return;
        }
        Set<PosixFilePermission> unsafe = EnumSet.of(
                PosixFilePermission.GROUP_WRITE,
                PosixFilePermission.OTHERS_READ,
                PosixFilePermission.OTHERS_WRITE,
                PosixFilePermission.OTHERS_EXECUTE);
        unsafe.retainAll(Files.getPosixFilePermissions(path));
        if (!unsafe.isEmpty()) {
            throw new UnusableException(
                    path,
                    "it holds keys, but other users on this machine can access or change it; run 'chmod 700 " + path
                            + "' and start again",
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
            case FileAlreadyExistsException taken ->
                taken.getFile() + " is not a directory; choose another with --data";
            case NotDirectoryException file -> file.getFile() + " is not a directory; choose another with --data";
            default -> failure.getMessage() + "; fix this, or choose another directory with --data";
        };
    }

    /** The lock is held until the channel is closed. */
    private static boolean tryLock(FileChannel channel) throws IOException {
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
