package org.chancery.engine.conformance;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.chancery.ledger.Anchor;

/**
 * Checks the side ledger anchors in the main ledger (ADR 0027): each must prove consistency with the previous one. Side
 * ledger content is not visible here; its members verify each anchor against their own replicas.
 */
final class Anchors {

    /** Used in place of a case name in findings. */
    static final String NAME = "ledgers";

    /** The latest anchor of each side ledger. */
    private final Map<String, Anchor> newest = new TreeMap<>();

    static boolean isOne(Step step) {
        return step.type().equals(Anchor.TYPE);
    }

    Optional<Finding> apply(Step step) {
        Optional<Anchor> anchor = Anchor.read(step.members());
        boolean follows = anchor.filter(one -> one.follows(Optional.ofNullable(newest.get(one.log()))))
                .isPresent();
        anchor.ifPresent(one -> newest.put(one.log(), new Anchor(one.log(), one.head(), List.of())));
        return follows
                ? Optional.empty()
                : Optional.of(new Finding(
                        Finding.Kind.DEVIATION,
                        NAME,
                        step.leaf(),
                        step.number(),
                        "",
                        "anchor-broken",
                        Map.of("ledger", anchor.map(Anchor::log).orElse("?"))));
    }

    void write(PackedOut out) {
        out.texts(newest.values().stream()
                .map(anchor -> String.valueOf(anchor.told().get("checkpoint")))
                .toList());
    }

    void read(PackedIn in) {
        for (String checkpoint : in.texts()) {
            Anchor anchor = Anchor.read(Map.of("checkpoint", checkpoint, "proof", List.of()))
                    .orElseThrow();
            newest.put(anchor.log(), anchor);
        }
    }
}
