package org.chancery.engine.conformance;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.chancery.engine.spi.conformance.CheckerFinding;
import org.chancery.ledger.SideLedgerAnchor;
import org.chancery.ledger.verify.AnchorVerifier;

/**
 * Checks the side ledger anchors in the main ledger (ADR 0027): each must prove consistency with the previous one. Side
 * ledger content is not visible here; its members verify each anchor against their own replicas.
 */
final class AnchorChecker {

    /** Used in place of a case name in findings. */
    static final String NAME = "ledgers";

    /** The latest anchor of each side ledger. */
    private final Map<String, SideLedgerAnchor> latest = new TreeMap<>();

    static boolean accepts(RecordStep step) {
        return step.type().equals(SideLedgerAnchor.TYPE);
    }

    Optional<CheckerFinding> apply(RecordStep step) {
        Optional<SideLedgerAnchor> anchor = AnchorVerifier.parse(step.members());
        boolean follows = anchor.filter(
                        current -> AnchorVerifier.isConsistent(current, Optional.ofNullable(latest.get(current.log()))))
                .isPresent();
        anchor.ifPresent(
                current -> latest.put(current.log(), new SideLedgerAnchor(current.log(), current.head(), List.of())));
        return follows
                ? Optional.empty()
                : Optional.of(new CheckerFinding(
                        CheckerFinding.Kind.DEVIATION,
                        NAME,
                        step.leaf(),
                        step.number(),
                        "",
                        "anchor-broken",
                        Map.of("ledger", anchor.map(SideLedgerAnchor::log).orElse("?"))));
    }

    void write(CheckerStateWriter out) {
        out.writeStrings(latest.values().stream()
                .map(anchor -> String.valueOf(anchor.toFields().get("checkpoint")))
                .toList());
    }

    void read(CheckerStateReader in) {
        for (String checkpoint : in.readStrings()) {
            SideLedgerAnchor anchor = AnchorVerifier.parse(Map.of("checkpoint", checkpoint, "proof", List.of()))
                    .orElseThrow();
            latest.put(anchor.log(), anchor);
        }
    }
}
