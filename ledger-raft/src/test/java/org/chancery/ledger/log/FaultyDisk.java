package org.chancery.ledger.log;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.chancery.ledger.LedgerException;

/**
 * A disk that crashes at a given step and then rejects all operations, as if the process were killed.
 * {@link #losePower} then discards data that was never fsynced: ends and middles of files, and entries of unsynced
 * directories.
 */
public final class FaultyDisk implements DiskIo {

    /** The outcome of the step at which the disk crashes. */
    public sealed interface Fault {
        record NotDone() implements Fault {}

        record Done() implements Fault {}

        /** Writes only this many bytes, counted from the end if negative. Steps other than writes are skipped. */
        record Torn(int bytes) implements Fault {}
    }

    /** Thrown by every operation from the simulated crash onwards. */
    static final class SimulatedCrashException extends IOException {
        SimulatedCrashException(String step) {
            super("dead at " + step);
        }
    }

    private final int crashAt;
    private final Fault fault;
    /** Sorted, so that a seed damages the same files regardless of the temporary directory's name. */
    private final Map<Path, FileState> files = new TreeMap<>();

    private final Set<Path> syncedDirectories = new HashSet<>();
    private final Deque<PendingDirectoryChange> pendingChanges = new ArrayDeque<>();
    private final List<Step> steps = new ArrayList<>();
    private Optional<String> failing = Optional.empty();
    private boolean dead;

    /**
     * An operation that was executed, or attempted at the crash.
     *
     * @param writes whether it writes bytes and can therefore be torn
     */
    record Step(String operation, Path path, boolean writes) {
        String name() {
            return operation + " " + path.getFileName();
        }
    }

    /** Tracks how much of a file was fsynced. */
    private static final class FileState {
        private long synced;
        private long failedSyncOffset = Long.MAX_VALUE;
    }

    /** An unsynced directory change. It is undone on the disk that loses power, possibly after a restart. */
    private record PendingDirectoryChange(Path directory, Undo undo) {}

    @FunctionalInterface
    private interface Undo {
        void run(Map<Path, FileState> files) throws IOException;
    }

    @FunctionalInterface
    private interface Effect {
        void run() throws IOException;
    }

    public FaultyDisk(int crashAt, Fault fault) {
        this.crashAt = crashAt;
        this.fault = fault;
    }

    /** Returns a disk that records steps and never crashes. */
    public static FaultyDisk healthy() {
        return new FaultyDisk(Integer.MAX_VALUE, new Fault.NotDone());
    }

    /** Opens a store on this disk, runs the work, and kills the process, so that closing the store syncs nothing. */
    public void runAndKill(Path directory, Consumer<LogStore> work) {
        try (LogStore store = LogStore.open(directory, this)) {
            work.accept(store);
            dead = true;
        } catch (LedgerException.Unavailable e) {
            if (!(e.getCause() instanceof SimulatedCrashException)) {
                throw e;
            }
        }
    }

    /** Returns the disk as the next process sees it after a kill: unsynced data is present but not durable. */
    FaultyDisk restart(int nextCrashAt, Fault nextFault) {
        FaultyDisk next = new FaultyDisk(nextCrashAt, nextFault);
        next.files.putAll(files);
        next.pendingChanges.addAll(pendingChanges);
        return next;
    }

    /**
     * Fails only the next sync of the file with this name. As on Linux, the unwritten data then counts as clean: reads
     * return it from memory, and later syncs skip it and succeed.
     */
    void failNextSync(String file) {
        failing = Optional.of(file);
    }

    /** Returns all steps, including the one at which the disk crashed. */
    List<Step> steps() {
        return List.copyOf(steps);
    }

    public String lastStep() {
        return steps.isEmpty() ? "" : steps.getLast().name();
    }

    private void step(String operation, Path path, Effect effect) throws IOException {
        Step step = new Step(operation, path, operation.equals("write"));
        if (dead) {
            throw new SimulatedCrashException(step.name());
        }
        steps.add(step);
        if (steps.size() == crashAt) {
            dead = true;
            if (fault instanceof Fault.Done) {
                effect.run();
            }
            throw new SimulatedCrashException(step.name());
        }
        effect.run();
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        if (syncedDirectories.contains(directory)) {
            return;
        }
        if (!Files.isDirectory(directory)) {
            createDirectories(directory.getParent());
            step("create folder", directory, () -> {
                Files.createDirectory(directory);
                pendingChanges.push(new PendingDirectoryChange(directory.getParent(), known -> deleteTree(directory)));
            });
        }
        syncDirectory(directory.getParent());
        syncedDirectories.add(directory);
    }

    @Override
    public OutputFile create(Path file) throws IOException {
        step("create", file, () -> {
            Files.write(file, new byte[0]);
            files.put(file, new FileState());
            pendingChanges.push(new PendingDirectoryChange(file.getParent(), known -> Files.deleteIfExists(file)));
        });
        return new FaultyOut(file, files.get(file));
    }

    @Override
    public OutputFile openForAppend(Path file) throws IOException {
        if (!files.containsKey(file)) {
            FileState before = new FileState();
            before.synced = Files.size(file);
            files.put(file, before);
        }
        FileState written = files.get(file);
        return new FaultyOut(file, written);
    }

    @Override
    public void truncate(Path file, long length) throws IOException {
        step("truncate", file, () -> {
            try (RandomAccessFile access = new RandomAccessFile(file.toFile(), "rw")) {
                access.setLength(length);
            }
            if (files.containsKey(file)) {
                files.get(file).synced = length;
            }
        });
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        step("rename to", to, () -> {
            Optional<byte[]> replaced = Files.exists(to) ? Optional.of(Files.readAllBytes(to)) : Optional.empty();
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            FileState old = files.get(to);
            files.put(to, files.remove(from));
            pendingChanges.push(new PendingDirectoryChange(to.getParent(), known -> {
                Files.deleteIfExists(to);
                if (replaced.isPresent()) {
                    Files.write(to, replaced.get());
                }
                if (old != null) {
                    known.put(to, old);
                } else {
                    known.remove(to);
                }
            }));
        });
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        step("sync folder", directory, () -> pendingChanges.removeIf(name -> name.directory.equals(directory)));
    }

    /** Undoes a random number of the latest directory changes, and corrupts the unsynced part of every file. */
    public void losePower(Random random) throws IOException {
        for (int lost = random.nextInt(pendingChanges.size() + 1); lost > 0; lost--) {
            pendingChanges.pop().undo.run(files);
        }
        for (Map.Entry<Path, FileState> file : files.entrySet()) {
            if (Files.exists(file.getKey())) {
                corrupt(file.getKey(), file.getValue().synced, random);
            }
        }
    }

    private static void corrupt(Path file, long synced, Random random) throws IOException {
        try (RandomAccessFile access = new RandomAccessFile(file.toFile(), "rw")) {
            int unsynced = (int) (access.length() - synced);
            if (unsynced <= 0) {
                return;
            }
            int from = random.nextInt(unsynced + 1);
            switch (random.nextInt(4)) {
                case 0 -> access.setLength(synced);
                case 1 -> access.setLength(synced + from);
                case 2 -> {
                    // Pages may reach the disk in any order: a hole of zeroes before bytes that are there.
                    access.seek(synced + from);
                    access.write(new byte[random.nextInt(unsynced - from + 1)]);
                }
                default -> {
                    byte[] garbage = new byte[unsynced - from];
                    random.nextBytes(garbage);
                    access.seek(synced + from);
                    access.write(garbage);
                }
            }
        }
    }

    private static void deleteTree(Path directory) throws IOException {
        try (var inside = Files.list(directory)) {
            for (Path path : inside.toList()) {
                if (Files.isDirectory(path)) {
                    deleteTree(path);
                } else {
                    Files.delete(path);
                }
            }
        }
        Files.delete(directory);
    }

    private final class FaultyOut implements OutputFile {
        private final Path file;
        private final FileState written;
        private final FileOutputStream stream;

        FaultyOut(Path file, FileState written) throws IOException {
            this.file = file;
            this.written = written;
            this.stream = new FileOutputStream(file.toFile(), true);
        }

        @Override
        public void write(byte[] bytes) throws IOException {
            if (!dead && steps.size() + 1 == crashAt && fault instanceof Fault.Torn torn) {
                int kept = torn.bytes < 0 ? bytes.length + torn.bytes : torn.bytes;
                stream.write(bytes, 0, Math.clamp(kept, 0, bytes.length));
            }
            step("write", file, () -> stream.write(bytes));
        }

        @Override
        public void sync() throws IOException {
            if (failing.filter(file.getFileName().toString()::equals).isPresent()) {
                failing = Optional.empty();
                written.failedSyncOffset = Math.min(written.failedSyncOffset, written.synced);
                throw new IOException("Input/output error");
            }
            step(
                    "sync",
                    file,
                    () -> written.synced = Math.min(stream.getChannel().size(), written.failedSyncOffset));
        }

        @Override
        public void close() throws IOException {
            stream.close();
        }
    }
}
