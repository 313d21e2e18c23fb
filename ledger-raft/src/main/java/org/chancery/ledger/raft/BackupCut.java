package org.chancery.ledger.raft;

import static org.chancery.ledger.raft.BackupSource.MAIN;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.chancery.ledger.Anchor;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.SideLedgers;
import org.chancery.ledger.verify.CheckpointNote;
import org.chancery.ledger.verify.Siblings;
import org.chancery.ledger.verify.Transitions;

/**
 * Computes where a backup ends in each ledger, so that no included entry depends on an excluded one (ADR 0029).
 *
 * <p>A shard entry may implicitly depend on everything the main ledger committed before it, so shard sizes are captured
 * first, then the main ledger's. Each shard is then extended to the last entry cited or anchored within the cut. That
 * entry is older than the one referencing it and needs no more of the main ledger, so the search terminates under any
 * load.
 */
final class BackupCut {

    /** The main ledger's name in citations. */
    private static final String CITED_MAIN = "main";

    private final BackupSource source;
    private final Map<String, Long> sizes = new HashMap<>();

    /** For the main ledger and each shard, the index below which no leaf references anything beyond the cut. */
    private final Map<String, Long> settled = new TreeMap<>();

    private final boolean current;
    private final CheckpointNote main;

    /** @param before the existing backup being extended */
    BackupCut(BackupSource source, List<SideFolder> sides, BackupFolder before) throws IOException {
        this.source = source;
        for (SideFolder side : sides) {
            sizes.put(side.name(), 0L);
            if (side.shardSince().isPresent()) {
                settled.put(side.name(), source.size(side.name()));
            }
        }
        if (settled.isEmpty()) {
            current = true;
            main = source.signed(MAIN, 0);
            return;
        }
        settled.put(MAIN, source.size(MAIN));
        current = takesPresentEnds(sides);
        if (!current) { // the local main ledger may lag behind its shards: include them only as far as it references them
            Map<String, byte[]> files = before.manifest().map(before::files).orElseGet(TreeMap::new);
            sizes.replaceAll((name, size) -> BackupFolder.cut(files, name).orElse(0L));
            settled.replaceAll((name, size) -> sizes.getOrDefault(name, 0L));
        }
        main = source.signed(MAIN, source.size(MAIN));
        sizes.put(MAIN, main.head().size());
        for (Optional<String> next = unsettled(); next.isPresent(); next = unsettled()) {
            readOn(next.get());
        }
    }

    CheckpointNote main() {
        return main;
    }

    /** Returns the number of leaves to include: exact for a shard, a minimum for other side ledgers. */
    long size(String side) {
        return sizes.get(side);
    }

    /** Returns false if shards may be cut short because no majority responded. */
    boolean isCurrent() {
        return current;
    }

    private boolean takesPresentEnds(List<SideFolder> sides) throws IOException {
        for (SideFolder side : sides) {
            if (!source.catchesUp(source.group(side.name()))) {
                return false;
            }
            sizes.put(side.name(), source.size(side.name()));
        }
        return source.catchesUp(source.group(MAIN));
    }

    private Optional<String> unsettled() {
        return settled.keySet().stream()
                .filter(ledger -> settled.get(ledger) < sizes.get(ledger))
                .findFirst();
    }

    private void readOn(String ledger) throws IOException {
        long end = sizes.get(ledger);
        source.signed(ledger, end);
        for (Leaf leaf : source.leaves(ledger, settled.get(ledger))) {
            if (leaf.index() < end) {
                includeNamed(ledger, leaf.publicPart());
                settled.put(ledger, leaf.index() + 1);
            }
        }
    }

    private void includeNamed(String ledger, byte[] record) throws IOException {
        if (current && Transitions.areWithheld(record)) {
            throw new IOException("a concurrent entry is too long to expose its citations; repeat the command");
        }
        for (Map.Entry<String, Long> cited : Transitions.cited(record).entrySet()) {
            if (!cited.getKey().equals(CITED_MAIN)) {
                include(cited.getKey(), cited.getValue() + 1);
            }
        }
        if (ledger.equals(MAIN)) {
            for (Anchor anchor : Anchor.in(record)) {
                include(Siblings.name(anchor.log()), anchor.head().size());
            }
            for (Map<String, Object> added : Transitions.of(SideLedgers.ADDED, record)) {
                include(String.valueOf(added.get("name")), 0);
            }
        }
    }

    private void include(String side, long size) throws IOException {
        if (!sizes.containsKey(side)) {
            throw new IOException("it does not have the ledger " + side + " yet; repeat the command");
        }
        sizes.merge(side, size, Math::max);
    }
}
