package org.chancery.perf.ledger;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.verify.MerkleFrontier;
import org.chancery.ledger.witness.LogView;

/**
 * A long conformant log built from one real case: the preceding entries, then interleaved copies of the case with
 * different names and times. Entries are generated on demand.
 */
final class SyntheticCaseLog implements LogView {

    private static final int BATCH_SIZE = 256;
    private static final Pattern TIME = Pattern.compile("20\\d\\d-\\d\\d-\\d\\dT[0-9:.]+Z");
    /** The time between groups of concurrent cases, since timestamps in a log rarely go backwards. */
    private static final long BLOCK_INTERVAL_SECONDS = 2 * 3600;

    private final List<byte[]> prefix;
    private final List<String> caseEntries;
    private final String name;
    private final int concurrentCases;

    /**
     * @param prefix the entries that come first
     * @param caseEntries the entries of one case
     * @param name the name of that case
     * @param concurrentCases the number of cases that run at the same time
     */
    SyntheticCaseLog(List<byte[]> prefix, List<byte[]> caseEntries, String name, int concurrentCases) {
        this.prefix = prefix;
        this.caseEntries = caseEntries.stream()
                .map(entry -> new String(entry, StandardCharsets.UTF_8))
                .toList();
        this.name = name;
        this.concurrentCases = concurrentCases;
    }

    /** Returns the number of entries in one case. */
    int entriesPerCase() {
        return caseEntries.size();
    }

    /** Rounds a requested log size so that all cases are complete. */
    long roundToWholeCases(long requested) {
        long block = (long) concurrentCases * caseEntries.size();
        return prefix.size() + Math.max(1, (requested - prefix.size()) / block) * block;
    }

    private byte[] entry(long leaf) {
        if (leaf < prefix.size()) {
            return prefix.get((int) leaf);
        }
        long at = leaf - prefix.size();
        long block = at / ((long) concurrentCases * caseEntries.size());
        int offset = (int) (at % ((long) concurrentCases * caseEntries.size()));
        long serial = block * concurrentCases + offset % concurrentCases;
        String text = caseEntries.get(offset / concurrentCases).replace(name, caseName(serial));
        Matcher times = TIME.matcher(text);
        return times.replaceAll(time -> Instant.parse(time.group())
                        .plusSeconds(block * BLOCK_INTERVAL_SECONDS)
                        .toString())
                .getBytes(StandardCharsets.UTF_8);
    }

    private String caseName(long serial) {
        String number = "%09d".formatted(serial); // fixed length, or a short number could merge with digits in the name
        return name.substring(0, name.length() - number.length()) + number;
    }

    TreeHead head(long size) {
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
        throw new UnsupportedOperationException("this log is read at a single size");
    }

    @Override
    public List<byte[]> entries(long from, long to) {
        List<byte[]> entries = new ArrayList<>();
        for (long leaf = from; leaf < Math.min(to, from + BATCH_SIZE); leaf++) {
            entries.add(entry(leaf));
        }
        return entries;
    }
}
