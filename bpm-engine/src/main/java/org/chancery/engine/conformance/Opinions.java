package org.chancery.engine.conformance;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** Provides the results of this node's conformance checkers while witnesses still use them. Thread-safe. */
public final class Opinions {

    /** Oldest first. */
    private final List<WeakReference<LedgerJudge>> judges = new CopyOnWriteArrayList<>();

    /**
     * Registers a checker by weak reference.
     *
     * @return the same checker
     */
    public LedgerJudge heard(LedgerJudge judge) {
        judges.removeIf(handed -> handed.refersTo(null));
        judges.add(new WeakReference<>(judge));
        return judge;
    }

    /** Returns a case's result from the checker that has read furthest, preferring the newest on a tie. */
    public Optional<CaseJudgement> of(String caseName) {
        return judges.stream()
                .flatMap(handed -> Optional.ofNullable(handed.get()).stream())
                .flatMap(judge -> judge.of(caseName).stream())
                .reduce((one, next) -> next.lastLeaf() >= one.lastLeaf() ? next : one);
    }
}
