package org.chancery.perf.gate;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.ledger.Hash;
import org.chancery.ledger.Head;
import org.chancery.ledger.verify.MerkleFrontier;
import org.chancery.ledger.witness.LogView;

/**
 * A long conformant log built from one real case: the preceding entries, then interleaved copies of the case with
 * different names and times. Entries are generated on demand.
 */
final class ManyCases implements LogView {

    private static final int AT_ONCE = 256;
    private static final Pattern TIME = Pattern.compile("20\\d\\d-\\d\\d-\\d\\dT[0-9:.]+Z");
    /** The time between groups of concurrent cases, since timestamps in a log rarely go backwards. */
    private static final long APART_SECONDS = 2 * 3600;

    private final List<byte[]> before;
    private final List<String> told;
    private final String name;
    private final int together;

    /**
     * @param before the entries that come first
     * @param told the entries of one case
     * @param name the name of that case
     * @param together the number of cases that run at the same time
     */
    ManyCases(List<byte[]> before, List<byte[]> told, String name, int together) {
        this.before = before;
        this.told = told.stream()
                .map(entry -> new String(entry, StandardCharsets.UTF_8))
                .toList();
        this.name = name;
        this.together = together;
    }

    /** Returns the number of entries in one case. */
    int length() {
        return told.size();
    }

    /** Rounds a requested log size so that all cases are complete. */
    long whole(long wanted) {
        long block = (long) together * told.size();
        return before.size() + Math.max(1, (wanted - before.size()) / block) * block;
    }

    private byte[] entry(long leaf) {
        if (leaf < before.size()) {
            return before.get((int) leaf);
        }
        long at = leaf - before.size();
        long block = at / ((long) together * told.size());
        int inside = (int) (at % ((long) together * told.size()));
        long serial = block * together + inside % together;
        String text = told.get(inside / together).replace(name, named(serial));
        Matcher times = TIME.matcher(text);
        return times.replaceAll(time -> Instant.parse(time.group())
                        .plusSeconds(block * APART_SECONDS)
                        .toString())
                .getBytes(StandardCharsets.UTF_8);
    }

    private String named(long serial) {
        String number = "%09d".formatted(serial); // fixed length, or a short number could merge with digits in the name
        return name.substring(0, name.length() - number.length()) + number;
    }

    Head head(long size) {
        MerkleFrontier tree = new MerkleFrontier();
        for (long leaf = 0; leaf < size; leaf++) {
            tree.add(entry(leaf));
        }
        return tree.head();
    }

    @Override
    public long size() {
        return Long.MAX_VALUE;
    }

    @Override
    public List<Hash> consistencyProof(long from, long to) {
        throw new UnsupportedOperationException("it is read at one size");
    }

    @Override
    public List<byte[]> entries(long from, long to) {
        List<byte[]> entries = new ArrayList<>();
        for (long leaf = from; leaf < Math.min(to, from + AT_ONCE); leaf++) {
            entries.add(entry(leaf));
        }
        return entries;
    }
}
