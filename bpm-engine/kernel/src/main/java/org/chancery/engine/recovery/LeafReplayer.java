package org.chancery.engine.recovery;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.chancery.engine.gate.AppliedLeafSet;
import org.chancery.engine.gate.LeafMarkerRepository;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.RowImageApplier;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Ledger;

/** Applies the leaves that a database lacks, in log order, each atomically with its marker. Idempotent. */
final class LeafReplayer {

    private static final int PAGE_SIZE = 500;
    private static final long PAGE_BYTES = 8L * 1024 * 1024;

    /** Leaves per transaction. The markers make a retry safe. */
    private static final int BATCH_SIZE = 50;

    private final Ledger ledger;
    private final DataSource database;
    private final GatedSchema schema;
    private final AppliedLeafSet applied;
    private volatile boolean stopped;
    private Consumer<UUID> awaitLocalCommit = _ -> {};

    LeafReplayer(Ledger ledger, DataSource database, GatedSchema schema, AppliedLeafSet applied) {
        this.ledger = ledger;
        this.database = database;
        this.schema = schema;
        this.applied = applied;
    }

    /** @param await returns once no transaction of this node can still commit the record itself */
    void setLocalCommits(Consumer<UUID> await) {
        awaitLocalCommit = await;
    }

    /**
     * Applies every missing leaf below {@code size}, unless stopped earlier.
     *
     * @return the changed tables; empty if nothing was missing
     */
    Set<String> replayTo(long size) throws SQLException {
        Set<String> touched = new HashSet<>();
        while (applied.watermark() < size && !stopped) {
            long from = applied.watermark();
            List<Leaf> page = readPage(from, size);
            if (page.isEmpty()) {
                throw new IllegalStateException("the ledger holds fewer than " + size + " leaves");
            }
            page.forEach(leaf -> awaitLocalCommit.accept(leaf.id()));
            apply(page.stream().filter(leaf -> !applied.contains(leaf.index())).toList(), touched);
        }
        return touched;
    }

    /** Stops replay permanently after the current page. Thread-safe. */
    void stop() {
        stopped = true;
    }

    /** Applies only these leaves, to an empty database. */
    void replayOnly(AppliedLeafSet leaves) throws SQLException {
        Set<String> touched = new HashSet<>();
        long size = Math.min(leaves.upperBound(), ledger.head().size());
        for (long from = 0; from < size; ) {
            List<Leaf> page = readPage(from, size);
            from += page.size();
            apply(page.stream().filter(leaf -> leaves.contains(leaf.index())).toList(), touched);
        }
    }

    /** Reads the next leaves, bounded by count and bytes, since a leaf may be megabytes. */
    private List<Leaf> readPage(long from, long size) {
        List<Leaf> page = new ArrayList<>();
        long bytes = 0;
        for (long index = from; index < size && page.size() < PAGE_SIZE && bytes < PAGE_BYTES; index++) {
            Leaf leaf = ledger.leaf(index);
            page.add(leaf);
            bytes += leaf.publicPart().length + leaf.privatePart().length;
        }
        return page;
    }

    private void apply(List<Leaf> leaves, Set<String> touched) throws SQLException {
        try (Connection connection = database.getConnection();
                RowImageApplier applier = new RowImageApplier(connection)) {
            connection.setAutoCommit(false);
            try {
                for (int i = 0; i < leaves.size(); i += BATCH_SIZE) {
                    applyBatch(
                            connection, applier, leaves.subList(i, Math.min(leaves.size(), i + BATCH_SIZE)), touched);
                }
            } catch (SQLException | RuntimeException e) {
                connection.rollback();
                throw e;
            }
        }
    }

    private void applyBatch(Connection connection, RowImageApplier applier, List<Leaf> leaves, Set<String> touched)
            throws SQLException {
        Set<Long> marked = LeafMarkerRepository.findBetween(
                connection, leaves.getFirst().index(), leaves.getLast().index());
        for (Leaf leaf : leaves) {
            if (marked.contains(leaf.index())) {
                continue; // its commit succeeded although it was reported as failed
            }
            String kind = LeafImageDecoder.readKind(leaf);
            Optional<PrivatePart> decoded = leaf.privatePart().length > 0
                    ? Optional.of(LeafImageDecoder.decryptChanges(ledger, schema, leaf))
                    : Optional.empty();
            // Marker first: a commit on a broken connection may still be in flight. The conflict then fails this
            // attempt here, instead of looking like a divergence, and the retry finds the marker.
            LeafMarkerRepository.insert(
                    connection,
                    new AppendResult(leaf.id(), leaf.index(), leaf.term()),
                    kind,
                    decoded.map(PrivatePart::cases).orElse(List.of()));
            List<RowImage> images = decoded.map(PrivatePart::changes).orElse(List.of());
            apply(applier, leaf.index(), images);
            images.forEach(image -> touched.add(image.table().name()));
        }
        connection.commit();
        leaves.forEach(leaf -> applied.add(leaf.index()));
    }

    /** @throws LedgerDivergenceException if an expected row is missing or an unexpected one exists */
    static void apply(RowImageApplier applier, long leaf, List<RowImage> images) throws SQLException {
        for (RowImage image : images) {
            try {
                if (applier.apply(image) != 1) {
                    throw new LedgerDivergenceException(leaf, describe(image) + " found no row", null);
                }
            } catch (SQLException e) {
                if (String.valueOf(e.getSQLState()).startsWith("23")) {
                    throw new LedgerDivergenceException(leaf, describe(image) + ": " + e.getMessage(), e);
                }
                throw e;
            }
        }
    }

    private static String describe(RowImage image) {
        return image.change() + " " + image.table().name() + " " + image.table().formatKey(image.key());
    }
}
