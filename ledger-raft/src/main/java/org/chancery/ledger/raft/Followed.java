package org.chancery.ledger.raft;

import java.nio.charset.StandardCharsets;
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
import org.chancery.ledger.Anchor;
import org.chancery.ledger.Head;
import org.chancery.ledger.SideLedgers;
import org.chancery.ledger.verify.Canonical;

/**
 * A voter's progress in applying the main ledger's side ledger records. It may lag behind the work done, which is
 * idempotent. File format: {@code NEXT BEFORE LEDGER…}, then a line {@code LOG LEAF SIZE ROOT} per latest anchor.
 *
 * @param next the next main ledger leaf to read
 * @param before size of the main ledger when tracking started or was reset; the voter may have voted in side ledgers
 *     created before that, so it must not bootstrap them again
 * @param ledgers this voter's side ledgers, persisted before it votes in them, so that a lost directory is not mistaken
 *     for a new ledger
 * @param anchors the latest verified anchor of each side ledger, by origin
 */
record Followed(long next, long before, Set<String> ledgers, Map<String, Placed> anchors) {

    /** @param leaf index of the main ledger leaf that records the anchor */
    record Placed(long leaf, Anchor anchor) {}

    Followed {
        ledgers = Set.copyOf(ledgers);
        anchors = Map.copyOf(anchors);
    }

    /** Returns the progress of a voter that has read nothing. */
    static Followed from(long before) {
        return new Followed(0, before, Set.of(), Map.of());
    }

    Followed upTo(long leaf) {
        return new Followed(leaf, before, ledgers, anchors);
    }

    Followed keeping(Set<String> more) {
        Set<String> all = new HashSet<>(ledgers);
        all.addAll(more);
        return new Followed(next, before, all, anchors);
    }

    Followed with(Placed anchor) {
        Map<String, Placed> all = new HashMap<>(anchors);
        all.put(anchor.anchor().log(), anchor);
        return new Followed(next, before, ledgers, all);
    }

    /** Reads the file; empty if it is missing or corrupt, in which case the voter starts over. */
    static Optional<Followed> read(VoterFolder folder) {
        return VoterFolder.read(folder.followed())
                .flatMap(bytes ->
                        parse(new String(bytes, StandardCharsets.UTF_8).lines().toList()));
    }

    private static Optional<Followed> parse(List<String> lines) {
        try {
            String[] first = lines.getFirst().split(" ");
            Map<String, Placed> anchors = new HashMap<>();
            for (String line : lines.subList(1, lines.size())) {
                String[] parts = line.split(" ");
                Head head = new Head(
                        Long.parseLong(parts[2]), Canonical.hash(parts[3]).orElseThrow());
                anchors.put(parts[0], new Placed(Long.parseLong(parts[1]), new Anchor(parts[0], head, List.of())));
            }
            return Optional.of(new Followed(
                    Long.parseLong(first[0]),
                    Long.parseLong(first[1]),
                    Arrays.stream(first)
                            .filter(part -> part.matches(SideLedgers.NAME))
                            .collect(Collectors.toSet()),
                    anchors));
        } catch (RuntimeException torn) {
            return Optional.empty();
        }
    }

    void write(VoterFolder folder) {
        StringBuilder text = new StringBuilder(next + " " + before);
        new TreeSet<>(ledgers).forEach(name -> text.append(' ').append(name));
        text.append('\n');
        new TreeMap<>(anchors)
                .forEach((log, placed) -> text.append(log)
                        .append(' ')
                        .append(placed.leaf())
                        .append(' ')
                        .append(placed.anchor().head().size())
                        .append(' ')
                        .append(placed.anchor().head().root().base64())
                        .append('\n'));
        VoterFolder.writeDurably(folder.followed(), text.toString().getBytes(StandardCharsets.UTF_8));
    }
}
