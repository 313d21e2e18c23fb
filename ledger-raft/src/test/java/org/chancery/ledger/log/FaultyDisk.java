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
public final class FaultyDisk implements Disk {

    /** The outcome of the step at which the disk crashes. */
    public sealed interface Fault {
        record NotDone() implements Fault {}

        record Done() implements Fault {}

        /** Writes only this many bytes, counted from the end if negative. Steps other than writes are skipped. */
        record Torn(int bytes) implements Fault {}
    }

    /** Thrown by every operation from the simulated crash onwards. */
    static final class Dead extends IOException {
        Dead(String step) {
            super("dead at " + step);
        }
    }

    private final int dieAt;
    private final Fault fault;
    /** Sorted, so that a seed damages the same files regardless of the temporary directory's name. */
    private final Map<Path, Written> files = new TreeMap<>();

    private final Set<Path> syncedFolders = new HashSet<>();
    private final Deque<PendingName> pendingNames = new ArrayDeque<>();
    private final List<Step> steps = new ArrayList<>();
    private Optional<String> failing = Optional.empty();
    private boolean dead;

    /**
     * An operation that was executed, or attempted at the crash.
     *
     * @param writes whether it writes bytes and can therefore be torn
     */
    record Step(String act, Path path, boolean writes) {
        String name() {
            return act + " " + path.getFileName();
        }
    }

    /** Tracks how much of a file was fsynced. */
    private static final class Written {
        private long synced;
        private long givenUp = Long.MAX_VALUE;
    }

    /** An unsynced directory change. It is undone on the disk that loses power, possibly after a restart. */
    private record PendingName(Path folder, Undo undo) {}

    @FunctionalInterface
    private interface Undo {
        void run(Map<Path, Written> files) throws IOException;
    }

    @FunctionalInterface
    private interface Effect {
        void run() throws IOException;
    }

    public FaultyDisk(int dieAt, Fault fault) {
        this.dieAt = dieAt;
        this.fault = fault;
    }

    /** Returns a disk that records steps and never crashes. */
    public static FaultyDisk sound() {
        return new FaultyDisk(Integer.MAX_VALUE, new Fault.NotDone());
    }

    /** Opens a store on this disk, runs the work, and kills the process, so that closing the store syncs nothing. */
    public void runAndKill(Path folder, Consumer<LogStore> work) {
        try (LogStore store = LogStore.open(folder, this)) {
            work.accept(store);
            dead = true;
        } catch (LedgerException.Unavailable e) {
            if (!(e.getCause() instanceof Dead)) {
                throw e;
            }
        }
    }

    /** Returns the disk as the next process sees it after a kill: unsynced data is present but not durable. */
    FaultyDisk restarted(int nextDieAt, Fault nextFault) {
        FaultyDisk next = new FaultyDisk(nextDieAt, nextFault);
        next.files.putAll(files);
        next.pendingNames.addAll(pendingNames);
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

    private void step(String act, Path path, Effect effect) throws IOException {
        Step step = new Step(act, path, act.equals("write"));
        if (dead) {
            throw new Dead(step.name());
        }
        steps.add(step);
        if (steps.size() == dieAt) {
            dead = true;
            if (fault instanceof Fault.Done) {
                effect.run();
            }
            throw new Dead(step.name());
        }
        effect.run();
    }

    @Override
    public void createFolders(Path folder) throws IOException {
        if (syncedFolders.contains(folder)) {
            return;
        }
        if (!Files.isDirectory(folder)) {
            createFolders(folder.getParent());
            step("create folder", folder, () -> {
                Files.createDirectory(folder);
                pendingNames.push(new PendingName(folder.getParent(), known -> deleteTree(folder)));
            });
        }
        syncFolder(folder.getParent());
        syncedFolders.add(folder);
    }

    @Override
    public Out create(Path file) throws IOException {
        step("create", file, () -> {
            Files.write(file, new byte[0]);
            files.put(file, new Written());
            pendingNames.push(new PendingName(file.getParent(), known -> Files.deleteIfExists(file)));
        });
        return new FaultyOut(file, files.get(file));
    }

    @Override
    public Out extend(Path file) throws IOException {
        if (!files.containsKey(file)) {
            Written before = new Written();
            before.synced = Files.size(file);
            files.put(file, before);
        }
        Written written = files.get(file);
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
            Written old = files.get(to);
            files.put(to, files.remove(from));
            pendingNames.push(new PendingName(to.getParent(), known -> {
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
    public void syncFolder(Path folder) throws IOException {
        step("sync folder", folder, () -> pendingNames.removeIf(name -> name.folder.equals(folder)));
    }

    /** Undoes a random number of the latest directory changes, and corrupts the unsynced part of every file. */
    public void losePower(Random random) throws IOException {
        for (int lost = random.nextInt(pendingNames.size() + 1); lost > 0; lost--) {
            pendingNames.pop().undo.run(files);
        }
        for (Map.Entry<Path, Written> file : files.entrySet()) {
            if (Files.exists(file.getKey())) {
                spoil(file.getKey(), file.getValue().synced, random);
            }
        }
    }

    private static void spoil(Path file, long synced, Random random) throws IOException {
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

    private static void deleteTree(Path folder) throws IOException {
        try (var inside = Files.list(folder)) {
            for (Path path : inside.toList()) {
                if (Files.isDirectory(path)) {
                    deleteTree(path);
                } else {
                    Files.delete(path);
                }
            }
        }
        Files.delete(folder);
    }

    private final class FaultyOut implements Out {
        private final Path file;
        private final Written written;
        private final FileOutputStream stream;

        FaultyOut(Path file, Written written) throws IOException {
            this.file = file;
            this.written = written;
            this.stream = new FileOutputStream(file.toFile(), true);
        }

        @Override
        public void write(byte[] bytes) throws IOException {
            if (!dead && steps.size() + 1 == dieAt && fault instanceof Fault.Torn torn) {
                int kept = torn.bytes < 0 ? bytes.length + torn.bytes : torn.bytes;
                stream.write(bytes, 0, Math.clamp(kept, 0, bytes.length));
            }
            step("write", file, () -> stream.write(bytes));
        }

        @Override
        public void sync() throws IOException {
            if (failing.filter(file.getFileName().toString()::equals).isPresent()) {
                failing = Optional.empty();
                written.givenUp = Math.min(written.givenUp, written.synced);
                throw new IOException("Input/output error");
            }
            step(
                    "sync",
                    file,
                    () -> written.synced = Math.min(stream.getChannel().size(), written.givenUp));
        }

        @Override
        public void close() throws IOException {
            stream.close();
        }
    }
}
