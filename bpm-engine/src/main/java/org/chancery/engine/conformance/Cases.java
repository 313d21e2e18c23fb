package org.chancery.engine.conformance;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.ledger.JudgeMemory;
import org.chancery.ledger.LedgerException;

/**
 * Holds the cases of a log. Without a state store, all stay in memory. With one, only recently active cases do, and the
 * others are stored as a {@link CaseMemo}. When an evicted case gets a new entry it is replayed from the start and must
 * produce the stored result, so persisted state is verified whenever it is used.
 */
final class Cases {

    private static final String PREFIX = "case ";

    /** A case that is open in the UI is queried repeatedly. */
    private static final int LOOKED_AT = 8;

    private final Function<String, Following> begin;
    private final Map<String, Kept> present;
    /** Cases replayed for a query, as of that query. */
    private final Map<String, Kept> lookedAt = new Lately<>(LOOKED_AT);

    private final Optional<JudgeMemory> memory;
    private final int most;

    /** A case in memory. */
    private static final class Kept {
        final Following following;
        /** {@link #chain} over the entries so far. */
        byte[] seen = new byte[0];

        boolean isPutBy;

        Kept(Following following) {
            this.following = following;
        }
    }

    /**
     * @param begin creates the tracker for a case
     * @param most the number of cases held in memory if there is a store
     */
    Cases(Function<String, Following> begin, Optional<JudgeMemory> memory, int most) {
        this.begin = begin;
        this.memory = memory;
        this.most = most;
        this.present = new LinkedHashMap<>(16, 0.75f, memory.isPresent());
    }

    /**
     * Returns the up-to-date tracker for a case, or a new one if the case is unknown.
     *
     * @throws LedgerException if the required data is currently unavailable
     * @throws JudgeMemory.Contradicted if the replay does not match the stored summary
     */
    Following open(String name) {
        Kept known = present.get(name);
        if (known != null) {
            return known.following;
        }
        Optional<Kept> again = memo(name).map(memo -> again(name, memo));
        again.ifPresent(kept -> present.put(name, kept));
        return again.map(kept -> kept.following).orElseGet(() -> begin.apply(name));
    }

    private Optional<CaseMemo> memo(String name) {
        return memory.flatMap(known -> known.get(PREFIX + name)).map(packed -> CaseMemo.unpacked(name, packed));
    }

    private Kept again(String name, CaseMemo memo) {
        Kept again = new Kept(begin.apply(name));
        for (long leaf : memo.leaves()) {
            byte[] entry = memory.orElseThrow().entry(leaf);
            again.seen = chain(again.seen, leaf, entry);
            again.following.follow(Telling.of(leaf, entry));
        }
        if (!again.following.memo(again.seen).agrees(memo)) {
            throw new JudgeMemory.Contradicted("replayed from entry " + memo.leaves()[0] + " to " + memo.last()
                    + ", a case does not match its stored summary");
        }
        again.isPutBy = true;
        return again;
    }

    /** Starts processing an entry that affects these cases. */
    void begin(Collection<Following> cases, long leaf, byte[] entry) {
        for (Following one : cases) {
            Kept kept = present.computeIfAbsent(one.name(), name -> new Kept(one));
            one.begin(leaf);
            kept.isPutBy = false;
            if (memory.isPresent()) {
                kept.seen = chain(kept.seen, leaf, entry);
            }
        }
    }

    /** Finishes an entry and evicts the least recently used cases. */
    void end(long leaf) {
        Iterator<Kept> all = present.values().iterator();
        while (memory.isPresent() && present.size() > most) {
            Kept eldest = all.next();
            if (eldest.following.last() == leaf || !isPutBy(eldest)) {
                return;
            }
            all.remove();
        }
    }

    /** Returns false if the case cannot be persisted now, so that it stays in memory. */
    private boolean isPutBy(Kept kept) {
        try {
            put(kept);
            return true;
        } catch (LedgerException.Unavailable e) {
            return false;
        }
    }

    private void put(Kept kept) {
        if (!kept.isPutBy) {
            memory.orElseThrow()
                    .put(
                            PREFIX + kept.following.name(),
                            kept.following.memo(kept.seen).packed());
            kept.isPutBy = true;
        }
    }

    /** Persists all cases and evicts those that have ended. */
    void putBy() {
        present.values().forEach(this::put);
        present.values().removeIf(kept -> kept.following.hasEnded());
    }

    /** Extends a hash chain over entries, so that an entry cannot later be served with different content. */
    static byte[] chain(byte[] before, long leaf, byte[] entry) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(before);
            digest.update(ByteBuffer.allocate(Long.BYTES).putLong(leaf).array());
            return digest.digest(entry);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /**
     * Returns a case's result so far without changing its state; empty if the case is unknown.
     *
     * @param omissions finds what should have happened in the case but has not
     */
    Optional<CaseJudgement> judgement(String name, Function<Following, List<Finding>> omissions) {
        if (present.containsKey(name)) {
            return Optional.of(judgement(present.get(name).following, omissions));
        }
        return memo(name)
                .map(memo -> memo.ended().isPresent()
                        ? memo.judgement(name, memo.findings())
                        : judgement(lookedAt(name, memo).following, omissions));
    }

    private Kept lookedAt(String name, CaseMemo memo) {
        Kept known = lookedAt.get(name);
        if (known == null || !Arrays.equals(known.seen, memo.seen())) {
            known = again(name, memo);
            lookedAt.put(name, known);
        }
        return known;
    }

    /** @throws IllegalStateException if there is a store, because not all cases are in memory */
    List<CaseJudgement> all(Function<Following, List<Finding>> omissions) {
        if (memory.isPresent()) {
            throw new IllegalStateException("not all cases are in memory");
        }
        return present.values().stream()
                .map(kept -> judgement(kept.following, omissions))
                .toList();
    }

    private static CaseJudgement judgement(Following following, Function<Following, List<Finding>> omissions) {
        CaseMemo memo = following.memo(new byte[0]);
        List<Finding> findings = new ArrayList<>(memo.findings());
        findings.addAll(omissions.apply(following));
        return memo.judgement(following.name(), findings);
    }
}
