package org.chancery.ledger.log;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Writes to the real file system. Uses streams rather than channels, because an interrupt closes a channel for all
 * threads, and Raft interrupts its threads on shutdown.
 */
public final class FileSystemDiskIo implements DiskIo {

    private static final int MAX_PARALLEL_SYNCS = 8;

    private final Path store;
    private final Set<Path> durable = ConcurrentHashMap.newKeySet();

    /** Creates an instance for the given store directory; its existing ancestors are not managed. */
    public FileSystemDiskIo(Path store) {
        this.store = store.toAbsolutePath();
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        Path path = directory.toAbsolutePath();
        if (durable.contains(path)) {
            return;
        }
        boolean missing = !Files.isDirectory(path);
        // Sync even if it exists: its creator may have been killed before the entry was durable.
        if (missing || path.startsWith(store) && !path.equals(store)) {
            Path parent = path.getParent();
            createDirectories(parent);
            if (missing) {
                Files.createDirectory(path);
            }
            syncDirectory(parent);
        }
        durable.add(path);
    }

    @Override
    public OutputFile create(Path file) throws IOException {
        return new StreamOutputFile(new FileOutputStream(file.toFile(), false));
    }

    @Override
    public OutputFile openForAppend(Path file) throws IOException {
        return new StreamOutputFile(new FileOutputStream(file.toFile(), true));
    }

    /** Syncs in parallel, so that the file system can batch the files into few journal commits. */
    @Override
    public void sync(Collection<OutputFile> files) throws IOException {
        Queue<OutputFile> waiting = new ConcurrentLinkedQueue<>(files);
        AtomicInteger synced = new AtomicInteger();
        Queue<IOException> failures = new ConcurrentLinkedQueue<>();
        Runnable work = () -> {
            for (OutputFile file = waiting.poll(); file != null; file = waiting.poll()) {
                try {
                    file.sync();
                    synced.incrementAndGet();
                } catch (IOException e) {
                    failures.add(e);
                }
            }
        };
        List<Thread> workers = IntStream.range(1, Math.min(MAX_PARALLEL_SYNCS, files.size()))
                .mapToObj(i -> Thread.ofPlatform().daemon().name("sync").start(work))
                .toList();
        work.run();
        workers.forEach(FileSystemDiskIo::joinUninterruptibly);
        if (!failures.isEmpty()) {
            throw failures.peek();
        }
        if (synced.get() < files.size()) {
            throw new IOException("not every file was synced"); // e.g. after a VirtualMachineError
        }
    }

    /** Waits for a sync even if interrupted, as happens when Raft shuts down. */
    private static void joinUninterruptibly(Thread thread) {
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void truncate(Path file, long length) throws IOException {
        try (RandomAccessFile access = new RandomAccessFile(file.toFile(), "rw")) {
            access.setLength(length);
            access.getFD().sync();
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        if (File.separatorChar == '\\') {
            return; // Windows persists directory entries itself and cannot open directories
        }
        boolean interrupted = Thread.interrupted();
        try {
            while (true) {
                try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                    channel.force(true);
                    return;
                } catch (ClosedByInterruptException e) {
                    interrupted |= Thread.interrupted();
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private record StreamOutputFile(FileOutputStream file) implements OutputFile {
        @Override
        public void write(byte[] bytes) throws IOException {
            file.write(bytes);
        }

        @Override
        public void sync() throws IOException {
            file.getFD().sync();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
