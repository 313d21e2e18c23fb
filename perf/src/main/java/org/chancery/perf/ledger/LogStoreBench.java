package org.chancery.perf.ledger;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.verify.MerkleHasher;
import org.chancery.ledger.verify.MerkleProofVerifier;
import org.chancery.perf.LatencyHistogram;
import org.chancery.perf.SampleSummary;

/** Fills a store leaf by leaf, as a voter does, and measures proof generation and opening time. */
final class LogStoreBench {

    private static final int PUBLIC_BYTES = 120;
    private static final int PRIVATE_BYTES = 32;
    private static final int PROOFS = 20_000;
    private static final int OPENINGS = 5;
    private static final long PROGRESS_INTERVAL = 1_000_000;

    /** Bytes per leaf, including its share of tiles, bundles, ids and file system blocks. */
    private static final long DISK_PER_LEAF = 320;

    private final LedgerBenchOptions options;
    private final Path directory;
    private final Random random = new Random(20261123);

    LogStoreBench(LedgerBenchOptions options, Path directory) {
        this.options = options;
        this.directory = directory;
    }

    void run() throws IOException {
        long maxLeaves = options.leaves().getLast();
        System.out.printf(
                "STORE of one voter, leaves of %d + %d bytes; needs about %.1f GB in %s, deleted afterwards%n",
                PUBLIC_BYTES, PRIVATE_BYTES, maxLeaves * DISK_PER_LEAF / 1e9, directory);
        try {
            for (long leaves : options.leaves()) {
                fill(leaves);
                measureProofs(leaves); // before the page cache is dropped, or larger stores would read from disk
                measureOpen(leaves);
            }
        } finally {
            DataFiles.deleteRecursively(directory);
        }
    }

    private void fill(long to) {
        try (LogStore store = LogStore.open(directory)) {
            long from = store.head().size();
            long start = System.nanoTime();
            byte[] privatePart = new byte[PRIVATE_BYTES];
            for (long i = from; i < to; i++) {
                UUID id = new UUID(mix(i), mix(~i));
                store.append(id, 1, i, publicPart(i), privatePart);
                if ((i + 1) % PROGRESS_INTERVAL == 0) {
                    System.out.printf(
                            "  filled to %,d, %.0f leaves/s%n",
                            i + 1, (i + 1 - from) * 1e9 / (System.nanoTime() - start));
                }
            }
        }
    }

    private static long mix(long value) {
        return new Random(value).nextLong();
    }

    private static byte[] publicPart(long index) {
        byte[] part = new byte[PUBLIC_BYTES];
        new Random(index).nextBytes(part);
        return part;
    }

    private void measureOpen(long leaves) throws IOException {
        double[] millis = new double[OPENINGS];
        for (int i = 0; i < OPENINGS; i++) {
            millis[i] = openMillis(leaves);
        }
        double cold = dropPageCache() ? openMillis(leaves) : -1;
        LongSummaryStatistics files = fileSizes();
        System.out.printf(
                "%,d leaves (%,d files, %.2f GB): opened in %s ms with its files in memory%s%n",
                leaves,
                files.getCount(),
                files.getSum() / 1e9,
                SampleSummary.of(millis),
                cold < 0
                        ? "; from the disk not measured: only root can drop the page cache"
                        : String.format(Locale.ROOT, ", in %.0f ms from the disk", cold));
    }

    private double openMillis(long leaves) {
        long start = System.nanoTime();
        try (LogStore store = LogStore.open(directory)) {
            double millis = (System.nanoTime() - start) / 1e6;
            if (store.size() != leaves) {
                throw new IllegalStateException("the store has " + store.size() + " leaves");
            }
            return millis;
        }
    }

    /**
     * Drops the page cache, as after a reboot. This is safe, but slows down other processes that read files.
     *
     * @return whether it succeeded, which requires root on Linux
     */
    private static boolean dropPageCache() {
        try {
            Files.writeString(Path.of("/proc/sys/vm/drop_caches"), "3\n");
            return true;
        } catch (IOException notAllowed) {
            return false;
        }
    }

    private LongSummaryStatistics fileSizes() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                    .mapToLong(file -> file.toFile().length())
                    .summaryStatistics();
        }
    }

    private void measureProofs(long leaves) {
        try (LogStore store = LogStore.open(directory)) {
            TreeHead head = store.head();
            LatencyHistogram inclusion = new LatencyHistogram();
            LatencyHistogram consistency = new LatencyHistogram();
            List<Integer> hashes = new ArrayList<>();
            for (int i = 0; i < 2 * PROOFS; i++) {
                if (i == PROOFS) { // the first half warms up
                    inclusion = new LatencyHistogram();
                    consistency = new LatencyHistogram();
                    hashes.clear();
                }
                hashes.add(timeInclusionProof(store, head, inclusion));
                timeConsistencyProof(store, head, consistency);
            }
            double[] sizes = hashes.stream().mapToDouble(n -> n * Hash.LENGTH).toArray();
            System.out.printf(
                    "%,d leaves, %,d random leaves: inclusion proof made in %.3f ms (p99 %.3f, max %.3f),"
                            + " %s bytes; consistency proof in %.3f ms (p99 %.3f); every one verified%n",
                    leaves,
                    PROOFS,
                    inclusion.percentile(0.5),
                    inclusion.percentile(0.99),
                    inclusion.percentile(1),
                    SampleSummary.of(sizes),
                    consistency.percentile(0.5),
                    consistency.percentile(0.99));
        }
    }

    private int timeInclusionProof(LogStore store, TreeHead head, LatencyHistogram latencies) {
        long index = random.nextLong(head.size());
        long start = System.nanoTime();
        List<Hash> proof = store.inclusionProof(index, head.size());
        latencies.record(System.nanoTime() - start);
        requireVerified(MerkleProofVerifier.verifyInclusion(
                index, new Hash(MerkleHasher.leaf(publicPart(index))), proof, head));
        return proof.size();
    }

    private void timeConsistencyProof(LogStore store, TreeHead head, LatencyHistogram latencies) {
        long older = 1 + random.nextLong(head.size());
        TreeHead before = new TreeHead(older, store.root(older));
        long start = System.nanoTime();
        List<Hash> proof = store.consistencyProof(older, head.size());
        latencies.record(System.nanoTime() - start);
        requireVerified(MerkleProofVerifier.verifyConsistency(before, head, proof));
    }

    private static void requireVerified(boolean verified) {
        if (!verified) {
            throw new IllegalStateException("a proof does not verify");
        }
    }
}
