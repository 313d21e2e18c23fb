package org.chancery.console.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.chancery.audit.attestation.ConformanceStatementFactory;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.audit.conformance.ConformanceStatement;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;
import org.junit.jupiter.api.Test;

/** Findings from several witnesses appear once on the ledger page, as either agreed or disputed. */
class MergedFindingsTest {

    private static final ConformanceFinding SKIPPED =
            new ConformanceFinding.Deviation("c", 5, "Approve", "it was skipped");
    private static final ConformanceFinding WITHHELD = new ConformanceFinding.Unchecked(7, "a fact is withheld");
    private static final ConformanceFinding LATE =
            new ConformanceFinding.Deviation("c", 12, "", "it came after the end");

    private static ConformanceStatement statement(String witness, long size, ConformanceFinding... findings) {
        return ConformanceStatementFactory.create(
                witness,
                witness + "+00000000+AA",
                new TreeHead(size, new Hash(new byte[32])),
                Instant.EPOCH,
                List.of(findings),
                witness + " " + size);
    }

    @Test
    void commonFindingIsListedOnce() {
        MergedFindings merged = MergedFindings.of(
                List.of(statement("one", 10, SKIPPED, WITHHELD), statement("two", 10, SKIPPED, WITHHELD)));
        assertThat(merged.agreed()).containsExactly(SKIPPED, WITHHELD);
        assertThat(merged.disputed()).isEmpty();
    }

    @Test
    void disputedFindingIsListedSeparatelyWithBothWitnesses() {
        MergedFindings merged = MergedFindings.of(List.of(
                statement("one", 10), statement("court", 10, SKIPPED, WITHHELD), statement("audit", 10, WITHHELD)));
        assertThat(merged.agreed()).isEmpty();
        assertThat(merged.disputed())
                .containsExactly(
                        new MergedFindings.Disputed(SKIPPED, List.of("court"), List.of("one", "audit")),
                        new MergedFindings.Disputed(WITHHELD, List.of("court", "audit"), List.of("one")));
    }

    @Test
    void laggingWitnessDoesNotDisagree() {
        MergedFindings merged =
                MergedFindings.of(List.of(statement("one", 12, SKIPPED), statement("two", 13, SKIPPED, LATE)));
        assertThat(merged.agreed()).containsExactly(SKIPPED, LATE);
        assertThat(merged.disputed()).isEmpty();
    }

    /** A fetched list has had its line breaks removed, but still counts as equal. */
    @Test
    void identicalFindingsAreMerged() {
        ConformanceFinding here = new ConformanceFinding.Deviation("c", 5, "Approve", "it was\nskipped");
        ConformanceFinding fetched = new ConformanceFinding.Deviation("c", 5, "Approve", "it was skipped");
        assertThat(MergedFindings.of(List.of(statement("one", 10, here), statement("two", 10, fetched)))
                        .disputed())
                .isEmpty();
        assertThat(MergedFindings.of(List.of())).isEqualTo(new MergedFindings(List.of(), List.of()));
    }
}
