package org.chancery.ledger.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.LedgerException;

/** Fills a store with entries below {@code filled}, then injects each fault while applying {@code more}. */
final class CrashMatrix {

    private static final List<FaultyDisk.Fault> FAULTS = List.of(
            new FaultyDisk.Fault.NotDone(),
            new FaultyDisk.Fault.Done(),
            new FaultyDisk.Fault.Torn(1),
            new FaultyDisk.Fault.Torn(4),
            new FaultyDisk.Fault.Torn(7),
            new FaultyDisk.Fault.Torn(8),
            new FaultyDisk.Fault.Torn(9),
            new FaultyDisk.Fault.Torn(50),
            new FaultyDisk.Fault.Torn(-1));

    private static final LogStoreState.FinalizationPolicy EACH_TILE =
            new LogStoreState.FinalizationPolicy(1, Long.MAX_VALUE);

    /** Unless the run is exhaustive, one case in this many is tested. */
    private static final int SAMPLE = 20;

    /** Damage applied to a store's files. */
    @FunctionalInterface
    interface Corruption {
        void corrupt(Path store) throws IOException;
    }

    private final Path work;
    private Path filledStore;
    private LogStoreState.FinalizationPolicy finalization = EACH_TILE;
    private Corruption corruption = store -> {};
    private Predicate<String> alwaysTested = step -> false;
    private final Set<String> failed = new TreeSet<>();
    private Path referenceStore;
    private final long filled;
    private final long last;
    private final long expectedTiles;
    private final boolean exhaustive;
    private final long seed;
    private final Random random;
    private final List<Leaf> expected = new ArrayList<>();
    private int cases;

    CrashMatrix(long seed, Path work, long filled, int more, long expectedTiles, boolean exhaustive) {
        this.seed = seed;
        this.random = new Random(seed);
        this.work = work;
        this.filledStore = work.resolve("filled");
        this.filled = filled;
        this.last = filled + more - 1;
        this.expectedTiles = expectedTiles;
        this.exhaustive = exhaustive;
    }

    /** Overrides the default policy, which finalises each tile as soon as it is full. */
    CrashMatrix withFinalization(LogStoreState.FinalizationPolicy other) {
        finalization = other;
        return this;
    }

    /** Sets the corruption applied to the filled store while it is closed. */
    CrashMatrix withCorruption(Corruption by) {
        corruption = by;
        return this;
    }

    /** Starts from this store instead of filling a new one. */
    CrashMatrix from(Path store) {
        filledStore = store;
        return this;
    }

    /** Selects steps that are always tested, even when the others are only sampled. */
    CrashMatrix alwaysTesting(Predicate<String> steps) {
        alwaysTested = steps;
        return this;
    }

    /** Returns the steps at which a fault was injected. */
    Set<String> failedSteps() {
        return failed;
    }

    /** Returns the store produced by the run without faults. */
    Path referenceStore() {
        return referenceStore;
    }

    void run() throws IOException {
        for (long entry = 0; entry <= last; entry++) {
            if (CrashEntryFixture.createsLeaf(entry)) {
                expected.add(CrashEntryFixture.leaf(entry, expected.size()));
            }
        }
        fill();
        corruption.corrupt(filledStore);
        List<String> steps = new ArrayList<>();
        for (FaultyDisk.Step step : stepsWithoutFailure()) {
            steps.add(name(step, work.resolve("sound")));
            for (FaultyDisk.Fault fault : FAULTS) {
                if (step.writes() || !(fault instanceof FaultyDisk.Fault.Torn)) {
                    selectPowerLossModes(steps.getLast()).forEach(powerLost -> fail(steps.size(), fault, powerLost));
                }
            }
        }
        System.out.println("StoreCrashTest: from entry " + filled + " " + steps.size() + " steps, " + cases
                + " failures, all recovered");
        assertThat(cases).isGreaterThan(20);
    }

    /** Selects the variants to test for a step: with power loss, without, both or neither. */
    private List<Boolean> selectPowerLossModes(String step) {
        return Stream.of(false, true)
                .filter(powerLost -> exhaustive || alwaysTested.test(step) || random.nextInt(SAMPLE) == 0)
                .toList();
    }

    private static String name(FaultyDisk.Step step, Path store) {
        if (!step.path().startsWith(store)) {
            return step.operation() + " above";
        }
        String path = store.relativize(step.path()).toString();
        return step.operation() + " " + (path.isEmpty() ? "store" : path);
    }

    private void fill() throws IOException {
        if (Files.exists(filledStore)) {
            return;
        }
        if (filled == 0) {
            Files.createDirectory(filledStore);
            return;
        }
        try (LogStore store = LogStore.open(filledStore, new FileSystemDiskIo(filledStore), finalization)) {
            for (long entry = 0; entry < filled; entry++) {
                CrashEntryFixture.apply(store, entry);
            }
        }
    }

    private List<FaultyDisk.Step> stepsWithoutFailure() throws IOException {
        Path copy = LogStoreCopier.of(filledStore, work.resolve("sound"));
        FaultyDisk disk = FaultyDisk.healthy();
        assertThat(new Workload(filled).run(copy, disk)).isTrue();
        long finalizedTiles =
                expected.size() / TiledMerkleTree.WIDTH - CrashEntryFixture.leavesBelow(filled) / TiledMerkleTree.WIDTH;
        assertThat(finalizedTiles).as("tiles sealed on the way").isEqualTo(expectedTiles);
        referenceStore = Files.move(copy, work.resolve("whole-" + filled));
        return disk.steps();
    }

    private void fail(int step, FaultyDisk.Fault fault, boolean powerLost) {
        try {
            failAt(step, fault, powerLost);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void failAt(int step, FaultyDisk.Fault fault, boolean powerLost) throws IOException {
        Path copy = LogStoreCopier.of(filledStore, work.resolve("case"));
        FaultyDisk disk = new FaultyDisk(step, fault);
        Workload first = new Workload(filled);
        first.run(copy, disk);
        failed.add(name(disk.steps().getLast(), copy));
        String name = "died at step " + step + " (" + disk.lastStep() + "), " + fault
                + (powerLost ? ", power lost" : "") + ", seed " + seed;
        long least = powerLost ? first.synced : first.done;
        long most = Math.max(first.tried, first.done);
        if (powerLost) {
            disk.losePower(random);
        }
        if (random.nextBoolean()) {
            least = Math.max(first.synced, failAgain(copy, powerLost ? FaultyDisk.healthy() : disk));
            most = last;
            name += ", and again while going on";
        }
        try (LogStore store = LogStore.open(copy, new FileSystemDiskIo(copy), finalization)) {
            long applied = store.lastApplied().index();
            assertThat(applied).as(name).isBetween(least, most);
            assertPrefix(store, name);
            for (long entry = applied + 1; entry <= last; entry++) {
                CrashEntryFixture.apply(store, entry);
            }
            assertPrefix(store, name);
            assertThat(store.head().size()).as(name).isEqualTo(expected.size());
            if (exhaustive) {
                store.verifyAll();
            }
        } catch (LedgerException | AssertionError e) {
            throw new AssertionError(name + ": " + e.getMessage(), e);
        }
        LogStoreCopier.delete(copy);
        cases++;
    }

    /** Resumes in a second process that crashes with power loss. Returns the last entry it synced. */
    private long failAgain(Path copy, FaultyDisk found) throws IOException {
        FaultyDisk disk = found.restart(1 + random.nextInt(30), FAULTS.get(random.nextInt(FAULTS.size())));
        Workload second = new Workload(filled);
        second.run(copy, disk);
        disk.losePower(random);
        return second.synced;
    }

    private void assertPrefix(LogStore store, String name) {
        long size = store.head().size();
        assertThat(size)
                .as(name)
                .isEqualTo(CrashEntryFixture.leavesBelow(store.lastApplied().index() + 1));
        ReferenceMerkleTree tree = new ReferenceMerkleTree();
        if (exhaustive) {
            expected.subList(0, (int) size).forEach(leaf -> tree.add(leaf.publicPart()));
            assertThat(store.head().root()).as(name).isEqualTo(tree.root((int) size));
        }
        long from = Math.max(0, size - 300);
        assertThat(CrashEntryFixture.format(store.leaves(from, size)))
                .as(name)
                .isEqualTo(CrashEntryFixture.format(expected.subList((int) from, (int) size)));
        for (long index = from; index < size; index += 20) {
            UUID id = expected.get((int) index).id();
            assertThat(store.find(id).orElseThrow().index()).as(name).isEqualTo(index);
        }
        if (size < expected.size()) {
            assertThat(store.find(expected.get((int) size).id())).as(name).isEmpty();
        }
    }

    /** Opens the store and applies the missing entries, with one sync halfway. */
    private final class Workload {
        private final long from;
        private long tried;
        private long done;
        private long synced;

        Workload(long from) {
            this.from = from;
            this.tried = from - 1;
            this.done = from - 1;
            this.synced = from - 1;
        }

        boolean run(Path directory, FaultyDisk disk) {
            try (LogStore store = LogStore.open(directory, disk, finalization)) {
                for (long entry = store.lastApplied().index() + 1; entry <= last; entry++) {
                    tried = entry;
                    CrashEntryFixture.apply(store, entry);
                    done = entry;
                    if (entry == (from + last) / 2) {
                        store.sync();
                        synced = entry;
                    }
                }
                return true;
            } catch (LedgerException.Unavailable e) {
                return false;
            }
        }
    }
}
