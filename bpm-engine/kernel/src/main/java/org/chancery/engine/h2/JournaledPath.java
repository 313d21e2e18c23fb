package org.chancery.engine.h2;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.chancery.ledger.DiskSpace;
import org.h2.store.fs.FileBaseDefault;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An H2 file system for files with a {@link RollbackJournal}. Public because H2 instantiates it. */
public final class JournaledPath extends FilePathWrapper {

    private static final Logger LOG = LoggerFactory.getLogger(JournaledPath.class);

    private static final String SCHEME = "journaled";
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    /** Static, because H2 passes only a file name when it opens a file. */
    private static final Map<Path, JournaledFile> FILES = new ConcurrentHashMap<>();

    static {
        FilePath.register(new JournaledPath());
    }

    /** A file whose writes are journalled. */
    static final class JournaledFile implements AutoCloseable {

        private final Path file;
        private final RollbackJournal journal;
        private final BlockDigests digests = new BlockDigests();

        /** H2's own channel. Closing a second channel would release its POSIX lock. */
        private volatile FileChannel channel;

        private volatile boolean reopened;
        private volatile boolean waitForSpace;

        private JournaledFile(Path file, RollbackJournal journal) {
            this.file = file;
            this.journal = journal;
        }

        RollbackJournal journal() {
            return journal;
        }

        FileChannel channel() {
            return channel;
        }

        void setWaitForSpace(boolean waitForSpace) {
            this.waitForSpace = waitForSpace;
        }

        private int write(FileChannel target, ByteBuffer bytes, long position) throws IOException {
            for (boolean logged = false; ; logged = true) {
                try {
                    return digests.write(bytes, position, () -> journal.write(target, bytes, position));
                } catch (IOException e) {
                    if (!waitForSpace || !DiskSpace.isCauseOf(e)) {
                        throw e;
                    }
                    if (!logged) {
                        LOG.error("The disk is full. Nothing is lost; writes to {} resume when space is freed", file);
                    }
                    LockSupport.parkNanos(RETRY_INTERVAL.toNanos()); // after an interrupt, the next attempt fails
                }
            }
        }

        /** Returns whether H2 aborted and reopened the file, which may be inconsistent. */
        boolean wasReopened() {
            return reopened;
        }

        /** Reads the whole file, and returns whether only H2 has written to it. */
        boolean isUnaltered() throws IOException {
            return !reopened && digests.verify(channel);
        }

        /** H2 must have closed the file. */
        @Override
        public void close() throws IOException {
            FILES.remove(file, this);
            journal.close();
        }
    }

    /** @param file the real path of a file that H2 has not opened yet */
    static JournaledFile register(Path file, RollbackJournal journal) {
        JournaledFile journaled = new JournaledFile(file, journal);
        FILES.put(file, journaled);
        return journaled;
    }

    /** Returns the path to pass to H2. */
    static String toH2Path(Path file) {
        return SCHEME + ":" + file.toAbsolutePath();
    }

    @Override
    public String getScheme() {
        return SCHEME;
    }

    @Override
    public FileChannel open(String mode) throws IOException {
        FileChannel file = getBase().open(mode);
        JournaledFile journaled = FILES.get(Path.of(getBase().toString()));
        if (journaled == null || mode.equals("r")) {
            return file;
        }
        journaled.reopened |= journaled.channel != null;
        journaled.channel = file;
        return new Channel(file, journaled);
    }

    private static final class Channel extends FileBaseDefault {

        private final FileChannel file;
        private final JournaledFile journaled;

        Channel(FileChannel file, JournaledFile journaled) {
            this.file = file;
            this.journaled = journaled;
        }

        @Override
        public int write(ByteBuffer bytes, long position) throws IOException {
            return journaled.write(file, bytes, position);
        }

        @Override
        protected void implTruncate(long size) throws IOException {
            journaled.journal.truncate(file, size);
            journaled.digests.truncate(size);
        }

        @Override
        public int read(ByteBuffer bytes, long position) throws IOException {
            return journaled.digests.read(file, bytes, position);
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void force(boolean metaData) throws IOException {
            file.force(metaData);
        }

        @Override
        public FileLock tryLock(long position, long size, boolean shared) throws IOException {
            return file.tryLock(position, size, shared);
        }

        @Override
        protected void implCloseChannel() throws IOException {
            file.close();
        }
    }
}
