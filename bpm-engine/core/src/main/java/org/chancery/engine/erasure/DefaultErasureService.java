package org.chancery.engine.erasure;

import static org.chancery.engine.erasure.ErasureApprovalPolicy.APPROVAL;

import java.sql.Connection;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.account.AssurancePolicy;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.RecordId;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.api.identity.CommandIdContext;
import org.chancery.engine.deployment.DefaultModelService;
import org.chancery.engine.disclosure.FieldFilter;
import org.chancery.engine.documents.DocumentErasurePreview;
import org.chancery.engine.persistence.CaseArchive;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.ErasureRepository;
import org.chancery.engine.persistence.PartyRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.disclosure.DataRequest.Channel;
import org.chancery.engine.spi.disclosure.DisclosureGate;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.engine.task.OwnCaseCheck;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.SubjectKeyStore;

/**
 * Implements the erasure service. Each call authorises the actor and stores the decision with its record atomically.
 */
public final class DefaultErasureService implements ErasureService {

    private final TransactionRunner transactions;
    private final DefaultModelService models;
    private final SubjectKeyStore keys;
    private final Clock clock;
    private final ErasureHoldPolicy holds;
    private final CaseErasureExecutor executor;
    private final DisclosureGate disclosures;
    private final ErasureReceiptFinder certificates;
    private final AssurancePolicy assurance;

    public DefaultErasureService(
            TransactionRunner transactions,
            DefaultModelService models,
            SubjectKeyStore keys,
            Clock clock,
            CaseErasureExecutor executor,
            ErasureReceiptFinder certificates,
            AssurancePolicy assurance,
            DisclosureGate disclosures) {
        this.assurance = assurance;
        this.disclosures = disclosures;
        this.transactions = transactions;
        this.models = models;
        this.keys = keys;
        this.clock = clock;
        this.holds = new ErasureHoldPolicy(models.files(), clock);
        this.executor = executor;
        this.certificates = certificates;
    }

    @Override
    public List<DataSubject> dataSubjects(Actor actor, String caseNumber) {
        return disclosures.disclose(session -> transactions.run(connection -> {
            CaseEntity caseEntity = requireCase(connection, caseNumber);
            Map<String, String> chinese = models.texts(caseEntity.definitionId(), "zh-CN");
            Map<String, String> english = models.texts(caseEntity.definitionId(), "en");
            return subjects(connection, caseEntity)
                    .list(FieldFilter.of(session, actor, Channel.ERASURE, caseEntity), field -> {
                        Map<String, String> labels = new HashMap<>();
                        labels.put("zh-CN", chinese.getOrDefault("field." + field, field));
                        labels.put("en", english.getOrDefault("field." + field, field));
                        return labels;
                    });
        }));
    }

    @Override
    public List<Hold> holds(Actor actor, String caseNumber, String personId) {
        return transactions.run(connection -> {
            CaseEntity caseEntity = requireCase(connection, caseNumber);
            requireCanRequest(connection, actor, caseEntity, personId);
            return holds.findHolds(
                    connection,
                    ErasureHoldPolicy.affectedCases(new CaseRepository(connection), caseEntity, personId),
                    personId);
        });
    }

    @Override
    public List<AffectedDocument> affectedDocuments(Actor actor, String caseNumber, String personId) {
        return transactions.run(connection -> {
            CaseEntity caseEntity = requireCase(connection, caseNumber);
            Set<String> erased = subjects(connection, caseEntity).keysToErase(personId);
            DocumentErasurePreview documents = new DocumentErasurePreview(connection, keys);
            return ErasureHoldPolicy.affectedCases(new CaseRepository(connection), caseEntity, personId).stream()
                    .flatMap(affectedCase -> documents.list(affectedCase.number(), erased).stream())
                    .toList();
        });
    }

    @Override
    public String request(
            Actor actor, String caseNumber, String personId, LegalBasis legalBasis, boolean overrideHolds) {
        if (!actor.hasRole(Role.DATA_OFFICER)) {
            UserAccount.Profile profile = assurance.findProfile(actor.personId());
            profile.requireNotLowered();
            if (!profile.verifiedIdentifier().isEmpty()) { // their vault goes too
                actor.requireFreshSecondFactor(clock.instant());
            }
        }
        return transactions.runAs(actor, connection -> {
            CaseEntity caseEntity = requireCase(connection, caseNumber);
            requireCanRequest(connection, actor, caseEntity, personId);
            ErasureRepository erasures = new ErasureRepository(connection);
            new CaseRepository(connection).lock(caseNumber);
            CaseDataSubjects subjects = subjects(connection, caseEntity);
            subjects.require(personId);
            if (subjects.isErased(personId)) {
                throw new AlreadyDone("erasure.done-already", Map.of());
            }
            if (!erasures.findNotDeclined(caseNumber, personId).isEmpty()) {
                throw new AlreadyDone("erasure.already-requested", Map.of());
            }
            Set<HoldKind> overridden =
                    overriddenHolds(actor, connection, caseEntity, personId, legalBasis, overrideHolds);
            Erasure requested = new Erasure(
                    RecordId.format(CommandIdContext.nextOrRandom()),
                    caseNumber,
                    personId,
                    Set.of(),
                    legalBasis,
                    overridden,
                    State.REQUESTED,
                    actor.personId(),
                    clock.instant().truncatedTo(ChronoUnit.MILLIS),
                    "",
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    List.of());
            erasures.insert(requested);
            new ErasureEventRecorder(connection, caseEntity).recordRequest(requested, subjects.keysToErase(personId));
            return requested.id();
        });
    }

    /**
     * Returns the kinds of hold that a request overrides. A request for one's own erasure overrides none, even for an
     * officer.
     */
    private Set<HoldKind> overriddenHolds(
            Actor actor,
            Connection connection,
            CaseEntity caseEntity,
            String person,
            LegalBasis legalBasis,
            boolean overrideHolds) {
        List<CaseEntity> affected = ErasureHoldPolicy.affectedCases(new CaseRepository(connection), caseEntity, person);
        List<Hold> current = holds.findHolds(connection, affected, person);
        holds.requireValidBasis(legalBasis, affected, current);
        if (!actor.hasRole(Role.DATA_OFFICER)
                || new PartyRepository(connection)
                        .findSubjectId(caseEntity, actor.personId())
                        .isPresent()) {
            return Set.of();
        }
        ErasureHoldPolicy.requireOverridden(current, hold -> overrideHolds);
        return current.stream().map(Hold::kind).collect(Collectors.toSet());
    }

    @Override
    public void decline(Actor actor, String erasureId) {
        transactions.execute(actor, connection -> {
            Erasure erasure = lockUndecided(connection, erasureId);
            CaseEntity caseEntity = requireCase(connection, erasure.caseNumber());
            if (!erasure.requestedBy().equals(actor.personId())) {
                APPROVAL.requireRole(actor);
                requireNotParticipant(connection, actor, caseEntity);
            }
            new ErasureRepository(connection)
                    .markDecided(erasureId, State.DECLINED, actor.personId(), clock.instant(), Set.of());
            new ErasureEventRecorder(connection, caseEntity).recordDecline(erasure, actor.personId());
        });
    }

    @Override
    public Erasure confirm(Actor actor, String erasureId) {
        transactions.execute(actor, connection -> {
            CaseArchive.of(connection).requireVerified();
            Erasure erasure = lockUndecided(connection, erasureId);
            CaseEntity caseEntity = requireCase(connection, erasure.caseNumber());
            APPROVAL.requireSecondPerson(actor, erasure.requestedBy());
            requireNotParticipant(connection, actor, caseEntity);
            CaseDataSubjects subjects = subjects(connection, caseEntity);
            subjects.require(erasure.person());
            List<CaseEntity> affected =
                    ErasureHoldPolicy.affectedCases(new CaseRepository(connection), caseEntity, erasure.person());
            List<Hold> current = holds.findHolds(connection, affected, erasure.person());
            holds.requireValidBasis(erasure.legalBasis(), affected, current);
            ErasureHoldPolicy.requireOverridden(current, ErasureHoldPolicy.overriddenBy(erasure, affected));
            Set<String> resolved = subjects.keysToErase(erasure.person());
            new ErasureRepository(connection)
                    .markDecided(erasureId, State.CONFIRMED, actor.personId(), clock.instant(), resolved);
            new ErasureEventRecorder(connection, caseEntity).recordConfirmation(erasure, actor.personId(), resolved);
        });
        executor.tryExecute(erasureId);
        return transactions.run(connection -> new ErasureRepository(connection)
                .findById(erasureId)
                .orElseThrow(() -> new NotFound("erasure", erasureId)));
    }

    @Override
    public void placeLegalHold(Actor actor, String caseNumber, HoldReason reason) {
        changeLegalHold(actor, caseNumber, new BusinessTransition("legal-hold-placed", clock.instant()), table -> {
            if (table.find(caseNumber).isPresent()) {
                throw new AlreadyDone("erasure.hold-placed", Map.of());
            }
            CaseEntity held = requireCase(table.connection(), caseNumber);
            requireNoConfirmedErasure(table.connection(), held);
            table.insert(held, new LegalHold(reason, actor.personId(), clock.instant()));
        });
    }

    /** A confirmed erasure will be executed regardless. The lock makes a concurrent confirmation see the hold. */
    private static void requireNoConfirmedErasure(Connection connection, CaseEntity held) {
        ErasureRepository erasures = new ErasureRepository(connection);
        if (Stream.concat(
                        erasures.lockOpen(held.applicant()).stream(),
                        erasures.findUnfinished().stream()
                                .filter(erasure -> erasure.caseNumber().equals(held.number())))
                .anyMatch(erasures::isBinding)) {
            throw new NotPermitted("erasure.hold-too-late", Map.of());
        }
    }

    @Override
    public void releaseLegalHold(Actor actor, String caseNumber) {
        changeLegalHold(actor, caseNumber, new BusinessTransition("legal-hold-released", clock.instant()), table -> {
            if (!table.delete(caseNumber)) {
                throw new AlreadyDone("erasure.hold-released", Map.of());
            }
        });
    }

    private void changeLegalHold(
            Actor actor, String caseNumber, BusinessTransition event, Consumer<LegalHoldRepository> change) {
        transactions.execute(actor, connection -> {
            new CaseRepository(connection).lock(caseNumber);
            requireNotParticipant(connection, actor, requireCase(connection, caseNumber));
            change.accept(new LegalHoldRepository(connection));
            CaseEventRecorder.annotate(connection, event);
        });
    }

    @Override
    public Optional<LegalHold> findLegalHold(Actor actor, String caseNumber) {
        return transactions.run(connection -> new LegalHoldRepository(connection)
                .find(requireCase(connection, caseNumber).number()));
    }

    private static void requireNotParticipant(Connection connection, Actor actor, CaseEntity caseEntity) {
        if (OwnCaseCheck.isOwnCase(connection, caseEntity, actor.personId())) {
            throw new NotPermitted("erasure.own-case", Map.of());
        }
    }

    @Override
    public List<Erasure> list(Actor actor) {
        return transactions.run(connection -> {
            ErasureRepository erasures = new ErasureRepository(connection);
            return actor.hasRole(Role.DATA_OFFICER) ? erasures.findAll() : erasures.findConcerning(actor.personId());
        });
    }

    @Override
    public Receipt certificate(Actor actor, String erasureId) {
        long leaf = transactions.run(connection -> {
            Erasure erasure = new ErasureRepository(connection)
                    .findById(erasureId)
                    .orElseThrow(() -> new NotFound("erasure", erasureId));
            CaseEntity caseEntity = requireCase(connection, erasure.caseNumber());
            if (!List.of(erasure.requestedBy(), caseEntity.applicant()).contains(actor.personId())) {
                APPROVAL.requireRole(actor);
            }
            return certificates.findLeaf(connection, erasure);
        });
        return certificates.receipt(leaf);
    }

    /** @throws AlreadyDone if it was already decided */
    private static Erasure lockUndecided(Connection connection, String id) {
        ErasureRepository erasures = new ErasureRepository(connection);
        Erasure found = erasures.findById(id).orElseThrow(() -> new NotFound("erasure", id));
        new CaseRepository(connection).lock(found.caseNumber());
        erasures.lockErasure(id); // waits for a concurrent application by the person, so that its case is seen
        return ErasureApprovalPolicy.requireUndecided(
                erasures.findById(id).orElseThrow(() -> new NotFound("erasure", id)));
    }

    private static void requireCanRequest(Connection connection, Actor actor, CaseEntity caseEntity, String person) {
        Optional<String> own = new PartyRepository(connection).findSubjectId(caseEntity, actor.personId());
        if (own.equals(Optional.of(person))) {
            return;
        }
        if (own.isPresent()) {
            throw new NotPermitted("erasure.own-case", Map.of());
        }
        APPROVAL.requireRole(actor);
    }

    private CaseDataSubjects subjects(Connection connection, CaseEntity caseEntity) {
        return new CaseDataSubjects(connection, caseEntity, keys);
    }

    private static CaseEntity requireCase(Connection connection, String caseNumber) {
        return new CaseRepository(connection)
                .findByNumber(caseNumber)
                .orElseThrow(() -> new NotFound("case", caseNumber));
    }
}
