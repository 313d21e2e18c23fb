package org.chancery.engine.erasure;

import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.api.erasure.ErasureService.Erasure;
import org.chancery.engine.api.erasure.ErasureService.HoldKind;
import org.chancery.engine.api.erasure.ErasureService.State;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.ErasureRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.OwnedRows;
import org.chancery.engine.spi.module.IndependentItems;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.SubjectKeyStore;
import org.slf4j.LoggerFactory;

/**
 * Executes the erasure of persons in cases.
 *
 * <p>An applicant's key encrypts their data in all their cases. Each case therefore gets its own erasure id and
 * records, so that no record refers to two cases. Timing can still link them: the records are adjacent, have no actor,
 * and share the legal basis, voters and times. See ADR 0006.
 *
 * <p>On a shared ledger, each organisation confirms the erasure for its own cases, and the key is destroyed once all have.
 */
public final class CaseErasureExecutor extends ErasureExecutor<Erasure> {

    private final TransactionRunner transactions;
    private final SubjectKeyStore keys;
    private final Ledger ledger;
    private final Clock clock;
    private final ErasureHoldPolicy holds;

    public CaseErasureExecutor(
            TransactionRunner transactions,
            SubjectKeyStore keys,
            Ledger ledger,
            DeploymentResourceCache files,
            Clock clock) {
        this.ledger = ledger;
        this.holds = new ErasureHoldPolicy(files, clock);
        this.transactions = transactions;
        this.keys = keys;
        this.clock = clock;
    }

    @Override
    protected List<Erasure> findUnfinished() {
        try {
            IndependentItems.runAll(
                    transactions.run(
                            connection -> new ErasureRepository(connection).findOwnRequestsConfirmedElsewhere()),
                    this::followUnlessHeld);
        } catch (EngineException.Failed | EngineException.NotPermitted refused) {
            LoggerFactory.getLogger(CaseErasureExecutor.class)
                    .warn("Could not follow an erasure; will retry: {}", refused.code());
        }
        return transactions.run(connection -> new ErasureRepository(connection).findUnfinished());
    }

    /** Another organisation cannot override this one's holds. They must lapse, or its own officers must confirm. */
    private void followUnlessHeld(Erasure foreign) {
        List<CaseEntity> own = findUnconfirmedCases(foreign, true);
        if (!own.isEmpty()
                && transactions
                        .run(connection -> holds.findHolds(connection, own, foreign.person()))
                        .isEmpty()) {
            own.forEach(caseEntity -> propagateTo(caseEntity, foreign, Set.of()));
        }
    }

    @Override
    protected Optional<Erasure> findById(String id) {
        return transactions.run(connection -> new ErasureRepository(connection).findById(id));
    }

    @Override
    protected void execute(Erasure erasure) {
        propagateToOtherCases(erasure);
        if (!findUnconfirmedCases(erasure, false).isEmpty()
                || isInherited(erasure) && !findUnconfirmedCases(erasure, true).isEmpty()) {
            return;
        }
        SubjectKeyStore.PurgeResult purge = keys.eraseAll(erasure.keys());
        propagateToOtherCases(erasure); // a case may have been submitted before the key was destroyed
        Set<String> erased = erasure.keys();
        List<Erasure> confirmed = transactions.run(connection -> new ErasureRepository(connection)
                .findConfirmed(erasure.person()).stream()
                        .filter(related -> OwnedRows.ownsCase(connection, related.caseNumber()))
                        .toList());
        confirmed.stream()
                .filter(related -> erased.containsAll(related.keys()))
                .forEach(related -> recordErased(related, purge));
    }

    private void recordErased(Erasure known, SubjectKeyStore.PurgeResult purge) {
        transactions.run(connection -> {
            ErasureRepository erasures = new ErasureRepository(connection);
            new CaseRepository(connection).lock(known.caseNumber());
            Erasure erasure = erasures.findById(known.id()).orElseThrow();
            if (isRecorded(erasure, purge)) {
                return erasure;
            }
            erasures.markErased(erasure.id(), clock.instant(), purge.purged(), purge.pending());
            CaseEntity caseEntity = new CaseRepository(connection)
                    .findByNumber(erasure.caseNumber())
                    .orElseThrow();
            new ErasureEventRecorder(connection, caseEntity).recordErased(erasure, purge);
            return erasure;
        });
    }

    /** Creates an erasure in each of the applicant's other cases, with the same users and legal basis. */
    private void propagateToOtherCases(Erasure erasure) {
        if (!isInherited(erasure)) {
            findUnconfirmedCases(erasure, true)
                    .forEach(caseEntity -> propagateTo(caseEntity, erasure, erasure.overriddenHolds()));
        } else if (erasure.requestedBy().equals(erasure.person())) {
            followUnlessHeld(erasure);
        }
    }

    /** The confirmation may then be that of the service's earlier owner, which counts for no other case. */
    private boolean isInherited(Erasure erasure) {
        return ledger.memberScope().isShared()
                && transactions
                        .run(connection -> new CaseRepository(connection).findByNumber(erasure.caseNumber()))
                        .stream()
                        .allMatch(file ->
                                ledger.memberScope().wasHandedOver(roster -> roster.ownerOfService(file.service())));
    }

    /** @param own whether to return this organisation's cases, or those of the others */
    private List<CaseEntity> findUnconfirmedCases(Erasure erasure, boolean own) {
        return transactions.run(connection -> new CaseRepository(connection)
                .findByApplicant(erasure.person()).stream()
                        .filter(caseEntity -> !caseEntity.number().equals(erasure.caseNumber()))
                        .filter(caseEntity -> own == OwnedRows.ownsCase(connection, caseEntity.number()))
                        .filter(caseEntity -> new ErasureRepository(connection)
                                .findNotDeclined(caseEntity.number(), erasure.person()).stream()
                                        .noneMatch(related -> related.state() != State.REQUESTED))
                        .toList());
    }

    private void propagateTo(CaseEntity caseEntity, Erasure source, Set<HoldKind> overridden) {
        transactions.run(connection -> {
            Erasure related = new Erasure(
                    RecordId.format(UUID.randomUUID()),
                    caseEntity.number(),
                    source.person(),
                    Set.of(source.person()),
                    source.legalBasis(),
                    overridden,
                    State.CONFIRMED,
                    source.requestedBy(),
                    source.requestedAt(),
                    source.decidedBy(),
                    Optional.of(source.decidedAt().orElseGet(clock::instant).truncatedTo(ChronoUnit.MILLIS)),
                    Optional.empty(),
                    List.of(),
                    List.of());
            new ErasureRepository(connection).insert(related);
            new ErasureEventRecorder(connection, caseEntity)
                    .recordConfirmation(related, related.decidedBy(), related.keys());
            return related;
        });
    }
}
