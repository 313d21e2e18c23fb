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
 * Where a backup ends in each ledger, so that no entry in it rests on one that is not (ADR 0029).
 *
 * <p>A shard's entry may rest, without saying so, on all that the main ledger had committed before it. So the shards' ends
 * are taken first, then the main ledger's. Each shard is then lengthened just to the last entry that is cited or anchored
 * within the cut. That entry is older than the one that names it, so it needs no more of the main ledger, and the search
 * ends however busy the ledgers are.
 */
final class BackupCut {

    /** What citations call the main ledger. */
    private static final String CITED_MAIN = "main";

    private final BackupSource source;
    private final Map<String, Long> sizes = new HashMap<>();

    /** Of the main ledger and each shard: the leaves before this one name nothing beyond the cut. */
    private final Map<String, Long> settled = new TreeMap<>();

    private final boolean current;
    private final CheckpointNote main;

    /** @param before the backup that is added to */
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
        if (!current) { // this voter's main ledger may be behind its shards: they count as far as it names them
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

    /** Of a shard just so many leaves count; of another side ledger at least so many. */
    long size(String side) {
        return sizes.get(side);
    }

    /** False if shards may end early, since no majority answered. */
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
