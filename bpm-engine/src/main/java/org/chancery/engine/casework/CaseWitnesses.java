package org.chancery.engine.casework;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.chancery.engine.Witnessed;
import org.chancery.engine.Witnessed.Cosigned;
import org.chancery.engine.Witnessed.Stated;
import org.chancery.ledger.Judgement;
import org.chancery.ledger.Lawfulness;
import org.chancery.ledger.WitnessStatus;
import org.chancery.ledger.Witnesses;

/** Derives each witness's progress on one case from what it has signed for the whole log. */
final class CaseWitnesses {

    private final String pseudonym;
    private final List<Long> leaves;
    private final Set<Long> own;

    /**
     * @param pseudonym the case's public pseudonym
     * @param leaves its entry indexes, ascending; must not be empty
     */
    CaseWitnesses(String pseudonym, List<Long> leaves) {
        this.pseudonym = pseudonym;
        this.leaves = leaves;
        this.own = new HashSet<>(leaves);
    }

    List<Witnessed> in(Witnesses witnesses) {
        List<Lawfulness> statements = witnesses.lawfulness();
        return witnesses.status().stream()
                .map(status -> of(
                        status,
                        statements.stream()
                                .filter(said -> said.witness().startsWith(status.name() + "/"))
                                .findFirst()))
                .toList();
    }

    /** Reports a witness's errors only if they affect this case; the ledger page shows the others. */
    private Witnessed of(WitnessStatus status, Optional<Lawfulness> said) {
        long newest = leaves.getLast();
        boolean cosigned = status.head().size() > newest;
        Optional<Stated> stated = said.flatMap(this::of);
        boolean judged = stated.filter(one -> one.upTo() == newest).isPresent();
        return new Witnessed(
                status.name(),
                newest,
                status.at().map(at -> new Cosigned(status.head().size() - 1, at)),
                cosigned ? Optional.empty() : status.trouble(),
                stated,
                judged ? Optional.empty() : status.silence());
    }

    /** Summarises a statement, which covers the entries whose index is below its tree size. */
    private Optional<Stated> of(Lawfulness said) {
        return leaves.reversed().stream()
                .filter(leaf -> leaf < said.head().size())
                .findFirst()
                .map(upTo -> new Stated(
                        upTo,
                        count(
                                said,
                                one -> one instanceof Judgement.Deviation of
                                        && of.caseId().equals(pseudonym)),
                        count(
                                said,
                                one -> one instanceof Judgement.Recorded of
                                        && of.caseId().equals(pseudonym)),
                        count(said, one -> one instanceof Judgement.NotJudged of && own.contains(of.leaf())),
                        said.at()));
    }

    private static long count(Lawfulness said, Predicate<Judgement> meant) {
        return said.findings().stream().filter(meant).count();
    }
}
