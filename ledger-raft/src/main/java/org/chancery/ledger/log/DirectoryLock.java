package org.chancery.ledger.log;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** An exclusive lock on a directory, both within this process and across processes. */
public final class DirectoryLock implements Closeable {

    /** Locks held in this process. On POSIX, closing any channel on a file releases other channels' locks on it. */
    private static final Set<Path> LOCKED = ConcurrentHashMap.newKeySet();

    private final Path lockedPath;
    private final FileChannel channel;

    private DirectoryLock(Path lockedPath, FileChannel channel) {
        this.lockedPath = lockedPath;
        this.channel = channel;
    }

    /** @throws IOException also if the directory is already locked */
    public static DirectoryLock acquire(Path directory) throws IOException {
        Path real = directory.toRealPath();
        if (!LOCKED.add(real)) {
            throw alreadyLocked(directory);
        }
        boolean locked = false;
        try {
            FileChannel channel =
                    FileChannel.open(real.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            try {
                locked = channel.tryLock() != null;
            } catch (OverlappingFileLockException e) {
                // locked through another link to the file
            } finally {
                if (!locked) {
                    channel.close();
                }
            }
            if (!locked) {
                throw alreadyLocked(directory);
            }
            return new DirectoryLock(real, channel);
        } finally {
            if (!locked) {
                LOCKED.remove(real);
            }
        }
    }

    private static IOException alreadyLocked(Path directory) {
        return new IOException("another process or store has " + directory + " open");
    }

    @Override
    public void close() throws IOException {
        if (channel.isOpen()) { // once closed, the lock may have a new holder
            channel.close();
            LOCKED.remove(lockedPath);
        }
    }
}
