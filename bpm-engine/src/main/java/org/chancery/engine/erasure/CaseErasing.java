package org.chancery.engine.erasure;

import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.chancery.engine.Erasures.Erasure;
import org.chancery.engine.Erasures.State;
import org.chancery.engine.RecordId;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.ErasureTable;
import org.chancery.engine.casefile.Transactions;
import org.chancery.ledger.PersonKeys;

/**
 * Executes the erasure of persons in cases.
 *
 * <p>An applicant's key encrypts their data in all their cases. Each case therefore gets its own erasure id and
 * records, so that no record refers to two cases. Timing can still link them: the records are adjacent, have no actor,
 * and share the legal basis, voters and times. See ADR 0006.
 */
public final class CaseErasing extends CarryingOut<Erasure> {

    private final Transactions transactions;
    private final PersonKeys keys;
    private final Clock clock;

    public CaseErasing(Transactions transactions, PersonKeys keys, Clock clock) {
        this.transactions = transactions;
        this.keys = keys;
        this.clock = clock;
    }

    @Override
    protected List<Erasure> unfinished() {
        return transactions.run(connection -> new ErasureTable(connection).unfinished());
    }

    @Override
    protected Optional<Erasure> byId(String id) {
        return transactions.run(connection -> new ErasureTable(connection).byId(id));
    }

    @Override
    protected void carryOut(Erasure erasure) {
        reachOtherCases(erasure);
        PersonKeys.Purge purge = keys.eraseAll(erasure.keys());
        reachOtherCases(erasure); // a case may have been submitted before the key was destroyed
        Set<String> erased = erasure.keys();
        List<Erasure> same = transactions.run(connection -> new ErasureTable(connection).decidedOf(erasure.person()));
        same.stream().filter(one -> erased.containsAll(one.keys())).forEach(one -> tell(one, purge));
    }

    private void tell(Erasure known, PersonKeys.Purge purge) {
        transactions.run(connection -> {
            ErasureTable erasures = new ErasureTable(connection);
            erasures.lock(known.caseNumber());
            Erasure erasure = erasures.byId(known.id()).orElseThrow();
            if (isTold(erasure, purge)) {
                return erasure;
            }
            erasures.erased(erasure.id(), clock.instant(), purge.purged(), purge.pending());
            CaseFile file =
                    new CaseTable(connection).byNumber(erasure.caseNumber()).orElseThrow();
            new ErasureRecord(connection, file).erased(erasure, purge);
            return erasure;
        });
    }

    /** Creates an erasure in each of the applicant's other cases, with the same users and legal basis. */
    private void reachOtherCases(Erasure erasure) {
        List<CaseFile> others = transactions.run(connection -> new CaseTable(connection)
                .ofApplicant(erasure.person()).stream()
                        .filter(file -> !file.number().equals(erasure.caseNumber()))
                        .filter(file -> new ErasureTable(connection)
                                .standing(file.number(), erasure.person()).stream()
                                        .noneMatch(one -> one.state() != State.REQUESTED))
                        .toList());
        others.forEach(file -> reach(file, erasure));
    }

    private void reach(CaseFile file, Erasure from) {
        transactions.run(connection -> {
            Erasure one = new Erasure(
                    RecordId.text(UUID.randomUUID()),
                    file.number(),
                    from.person(),
                    Set.of(from.person()),
                    from.ground(),
                    from.despite(),
                    State.CONFIRMED,
                    from.requestedBy(),
                    from.requestedAt(),
                    from.decidedBy(),
                    Optional.of(from.decidedAt().orElseGet(clock::instant).truncatedTo(ChronoUnit.MILLIS)),
                    Optional.empty(),
                    List.of(),
                    List.of());
            new ErasureTable(connection).insert(one);
            new ErasureRecord(connection, file).confirmed(one, one.decidedBy(), one.keys());
            return one;
        });
    }
}
