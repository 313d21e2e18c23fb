package org.chancery.engine.conformance;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** Provides the results of this node's conformance checkers while witnesses still use them. Thread-safe. */
public final class LocalCheckerRegistry {

    /** Oldest first. */
    private final List<WeakReference<BpmnConformanceChecker>> checkers = new CopyOnWriteArrayList<>();

    /**
     * Registers a checker by weak reference.
     *
     * @return the same checker
     */
    public BpmnConformanceChecker register(BpmnConformanceChecker checker) {
        checkers.removeIf(reference -> reference.refersTo(null));
        checkers.add(new WeakReference<>(checker));
        return checker;
    }

    /** Returns a case's result from the checker that has read furthest, preferring the newest on a tie. */
    public Optional<CaseConformance> result(String caseName) {
        return checkers.stream()
                .flatMap(reference -> Optional.ofNullable(reference.get()).stream())
                .flatMap(checker -> checker.result(caseName).stream())
                .reduce((best, next) -> next.lastLeaf() >= best.lastLeaf() ? next : best);
    }
}
