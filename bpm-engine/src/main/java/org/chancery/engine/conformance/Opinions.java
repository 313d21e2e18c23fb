package org.chancery.engine.conformance;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** What the judges of one node have to say, for as long as witnesses still ask them. Thread-safe. */
public final class Opinions {

    /** Oldest first. */
    private final List<WeakReference<LedgerJudge>> judges = new CopyOnWriteArrayList<>();

    /** Listens to a judge without keeping it alive. @return the same */
    public LedgerJudge heard(LedgerJudge judge) {
        judges.removeIf(handed -> handed.refersTo(null));
        judges.add(new WeakReference<>(judge));
        return judge;
    }

    /** What the judge that has read furthest has to say of a case; of those that read alike, the newest. */
    public Optional<CaseJudgement> of(String caseName) {
        return judges.stream()
                .flatMap(handed -> Optional.ofNullable(handed.get()).stream())
                .flatMap(judge -> judge.of(caseName).stream())
                .reduce((one, next) -> next.lastLeaf() >= one.lastLeaf() ? next : one);
    }
}
