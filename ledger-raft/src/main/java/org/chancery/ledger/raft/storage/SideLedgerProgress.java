package org.chancery.ledger.raft.storage;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.chancery.ledger.SideLedgerAnchor;
import org.chancery.ledger.SideLedgerService;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.verify.CanonicalParser;

/**
 * A voter's progress in applying the main ledger's side ledger records. It may lag behind the work done, which is
 * idempotent. File format: {@code NEXT BEFORE LEDGER…}, then a line {@code LOG LEAF SIZE ROOT} per latest anchor.
 *
 * @param next the next main ledger leaf to read
 * @param initialSize size of the main ledger when tracking started or was reset; the voter may have voted in side
 *     ledgers created before that, so it must not bootstrap them again
 * @param ledgers this voter's side ledgers, persisted before it votes in them, so that a lost directory is not mistaken
 *     for a new ledger
 * @param anchors the latest verified anchor of each side ledger, by origin
 */
public record SideLedgerProgress(long next, long initialSize, Set<String> ledgers, Map<String, IndexedAnchor> anchors) {

    /** @param leaf index of the main ledger leaf that records the anchor */
    public record IndexedAnchor(long leaf, SideLedgerAnchor anchor) {}

    public SideLedgerProgress {
        ledgers = Set.copyOf(ledgers);
        anchors = Map.copyOf(anchors);
    }

    /** Returns the progress of a voter that has read nothing. */
    public static SideLedgerProgress initial(long initialSize) {
        return new SideLedgerProgress(0, initialSize, Set.of(), Map.of());
    }

    public SideLedgerProgress withNext(long leaf) {
        return new SideLedgerProgress(leaf, initialSize, ledgers, anchors);
    }

    /** Returns a copy that also lists these ledgers. */
    public SideLedgerProgress withLedgers(Set<String> more) {
        Set<String> all = new HashSet<>(ledgers);
        all.addAll(more);
        return new SideLedgerProgress(next, initialSize, all, anchors);
    }

    /** Returns a copy in which this is the latest anchor of its ledger. */
    public SideLedgerProgress withAnchor(IndexedAnchor anchor) {
        Map<String, IndexedAnchor> all = new HashMap<>(anchors);
        all.put(anchor.anchor().log(), anchor);
        return new SideLedgerProgress(next, initialSize, ledgers, all);
    }

    /** Reads the file; empty if it is missing or corrupt, in which case the voter starts over. */
    public static Optional<SideLedgerProgress> read(VoterDirectory directory) {
        return DataFiles.readText(directory.progressFile())
                .flatMap(text -> parse(text.lines().toList()));
    }

    private static Optional<SideLedgerProgress> parse(List<String> lines) {
        try {
            String[] first = lines.getFirst().split(" ");
            Map<String, IndexedAnchor> anchors = new HashMap<>();
            for (String line : lines.subList(1, lines.size())) {
                String[] parts = line.split(" ");
                TreeHead head = new TreeHead(
                        Long.parseLong(parts[2]), CanonicalParser.hash(parts[3]).orElseThrow());
                anchors.put(
                        parts[0],
                        new IndexedAnchor(Long.parseLong(parts[1]), new SideLedgerAnchor(parts[0], head, List.of())));
            }
            return Optional.of(new SideLedgerProgress(
                    Long.parseLong(first[0]),
                    Long.parseLong(first[1]),
                    Arrays.stream(first)
                            .filter(part -> part.matches(SideLedgerService.NAME_PATTERN))
                            .collect(Collectors.toSet()),
                    anchors));
        } catch (RuntimeException torn) {
            return Optional.empty();
        }
    }

    /** Replaces the voter's progress file. */
    public void write(VoterDirectory directory) {
        StringBuilder text = new StringBuilder(next + " " + initialSize);
        new TreeSet<>(ledgers).forEach(name -> text.append(' ').append(name));
        text.append('\n');
        new TreeMap<>(anchors)
                .forEach((log, indexed) -> text.append(log)
                        .append(' ')
                        .append(indexed.leaf())
                        .append(' ')
                        .append(indexed.anchor().head().size())
                        .append(' ')
                        .append(indexed.anchor().head().root().base64())
                        .append('\n'));
        DataFiles.writeDurably(directory.progressFile(), text.toString());
    }
}
