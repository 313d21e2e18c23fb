package org.chancery.audit.witness;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.chancery.audit.conformance.CheckerStateStore;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.audit.conformance.ConformanceFinding;

/**
 * A checker whose findings depend on all earlier entries. Each entry is a name, and its finding gives the total count,
 * that name's count and its previous entry. Names are held only in the state store.
 */
final class CountingConformanceChecker implements ConformanceChecker {

    private final String rules;
    /** The indexes of the checked entries. */
    private final List<Long> checked;

    private CheckerStateStore stateStore;
    private long total;

    CountingConformanceChecker(String rules, List<Long> checked) {
        this.rules = rules;
        this.checked = checked;
    }

    @Override
    public Optional<String> rulesVersion() {
        return Optional.of(rules);
    }

    @Override
    public void init(CheckerStateStore known) {
        stateStore = known;
    }

    @Override
    public byte[] saveState() {
        return ByteBuffer.allocate(Long.BYTES).putLong(total).array();
    }

    @Override
    public void restoreState(byte[] rest) {
        total = ByteBuffer.wrap(rest).getLong();
    }

    @Override
    public List<ConformanceFinding> check(long leaf, byte[] record) {
        String name = new String(record, StandardCharsets.UTF_8);
        Optional<ByteBuffer> known = stateStore.get(name).map(ByteBuffer::wrap);
        long times = known.map(ByteBuffer::getLong).orElse(0L) + 1;
        long last = known.map(ByteBuffer::getLong).orElse(-1L);
        String before = last < 0 ? "nothing" : new String(stateStore.entry(last), StandardCharsets.UTF_8);
        stateStore.put(
                name,
                ByteBuffer.allocate(2 * Long.BYTES).putLong(times).putLong(leaf).array());
        total++;
        checked.add(leaf);
        return List.of(new ConformanceFinding.Deviation(
                name, leaf, "e", total + " in all, " + times + " of it, after " + before));
    }

    /** Computes the expected findings in memory. */
    static List<ConformanceFinding> expected(List<String> entries) {
        List<ConformanceFinding> all = new ArrayList<>();
        for (int leaf = 0; leaf < entries.size(); leaf++) {
            String name = entries.get(leaf);
            long times =
                    entries.subList(0, leaf + 1).stream().filter(name::equals).count();
            String before = times == 1 ? "nothing" : name;
            all.add(new ConformanceFinding.Deviation(
                    name, leaf, "e", (leaf + 1) + " in all, " + times + " of it, after " + before));
        }
        return all;
    }
}
