package org.chancery.engine.erasure;

import static org.chancery.engine.erasure.ErasureApprovalPolicy.APPROVAL;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.chancery.engine.Actor;
import org.chancery.engine.AesGcm;
import org.chancery.engine.EngineException;
import org.chancery.engine.ErasureService.LegalBasis;
import org.chancery.engine.ErasureService.State;
import org.chancery.engine.RecordId;
import org.chancery.engine.SubjectErasure;
import org.chancery.engine.SubjectErasure.Target;
import org.chancery.engine.gate.BusinessTransition;
import org.chancery.engine.gate.CommittedValueResolver;
import org.chancery.engine.gate.RecordDigests;
import org.chancery.engine.identity.ActorContext;
import org.chancery.engine.identity.CommandIdContext;
import org.chancery.engine.module.ModuleContext;
import org.chancery.engine.persistence.CaseEventRecorder;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.ledger.Leaf;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.SubjectKeyStore;
import org.chancery.ledger.proof.ReceiptContents;

/**
 * Erases a module's subject keys that belong to no case. One person requests an erasure and another confirms it; the key
 * is then destroyed. Each step is recorded, with pseudonyms that are specific to the erasure. The module authorises the
 * callers. Thread-safe; methods throw {@link EngineException}.
 */
public final class SubjectErasureWorkflow extends ErasureExecutor<SubjectErasure> {

    private static final int SALT_BYTES = 16;

    private final ModuleContext context;
    private final String kind;
    private final BiConsumer<BusinessTransition, Target> describer;

    /**
     * Registers a task that finishes interrupted erasures on the leader of the main shard.
     *
     * @param kind names this kind of subject in the records, such as {@code household}
     * @param describer adds to each event what the records may say about the target
     */
    public SubjectErasureWorkflow(
            ModuleContext context, String kind, BiConsumer<BusinessTransition, Target> describer) {
        this.context = context;
        this.kind = kind;
        this.describer = describer;
        if (context.shard().isMain()) {
            context.leaderTasks().add(() -> resume(context.ledger()));
        }
    }

    /**
     * @param locator finds the target within the request's transaction, or throws
     * @return the erasure's id
     */
    public synchronized String request(Actor actor, LegalBasis legalBasis, Function<Connection, Target> locator) {
        if (legalBasis == LegalBasis.RETENTION_ENDED) {
            throw new EngineException.NotPermitted("erasure.no-retention-period", Map.of());
        }
        return context.transactions().executeWithId(actor, (connection, id) -> {
            Target target = locator.apply(connection);
            if (findActive(connection, target.subject()).isPresent()) {
                throw new EngineException.AlreadyDone("erasure.already-requested", Map.of());
            }
            table(connection)
                    .insertRequest(
                            id,
                            target,
                            legalBasis,
                            actor.personId(),
                            context.clock().instant(),
                            AesGcm.randomBytes(SALT_BYTES));
            record(connection, id, "subject-erasure-requested");
        });
    }

    /** Withdraws or declines a request. */
    public void decline(Actor actor, String id) {
        context.transactions().execute(actor, connection -> {
            ErasureApprovalPolicy.requireUndecided(lock(connection, id));
            table(connection)
                    .updateDecision(
                            id,
                            State.DECLINED,
                            actor.personId(),
                            context.clock().instant());
            record(connection, id, "subject-erasure-declined");
        });
    }

    /**
     * Confirms another person's request and executes it. The leader retries an execution that fails.
     *
     * @param consequence makes the module's own changes in the transaction of the confirmation
     */
    public void confirm(Actor actor, String id, BiConsumer<Connection, Target> consequence) {
        context.transactions().execute(actor, connection -> {
            SubjectErasure erasure = ErasureApprovalPolicy.requireUndecided(lock(connection, id));
            APPROVAL.requireSecondPerson(actor, erasure.requestedBy());
            table(connection)
                    .updateDecision(
                            id,
                            State.CONFIRMED,
                            actor.personId(),
                            context.clock().instant());
            record(connection, id, "subject-erasure-confirmed");
            consequence.accept(connection, erasure.target());
        });
        tryExecute(id);
    }

    /**
     * Requests, confirms and executes an erasure for the owner of the data, whom no row or record names. Witnesses accept
     * this only for the kind {@code vault}.
     *
     * @param locator finds the target and makes the module's own changes. It may run again after a conflict.
     */
    public void eraseForOwner(Function<Connection, Target> locator) {
        UUID record = CommandIdContext.nextOrRandom();
        String id = RecordId.format(record);
        CommandIdContext.runWith(
                record,
                () -> ActorContext.runAsEngine(() -> context.transactions().runWithRetry(connection -> {
                    Instant now = context.clock().instant();
                    table(connection)
                            .insertRequest(
                                    id,
                                    locator.apply(connection),
                                    LegalBasis.PERSON_REQUEST,
                                    SubjectErasure.OWNER,
                                    now,
                                    AesGcm.randomBytes(SALT_BYTES));
                    record(connection, id, "subject-erasure-requested");
                    table(connection).updateDecision(id, State.CONFIRMED, SubjectErasure.OWNER, now);
                    record(connection, id, "subject-erasure-confirmed");
                    return id;
                })));
        ActorContext.runAsEngine(() -> {
            tryExecute(id);
            return id;
        });
    }

    /** Refuses an erasure that concerns a held case. Locks the case, so that no hold is placed meanwhile. */
    public static void requireNoLegalHold(Connection connection, String caseNumber) {
        new CaseRepository(connection).lock(caseNumber);
        if (new LegalHoldRepository(connection).find(caseNumber).isPresent()) {
            throw new EngineException.NotPermitted("erasure.legal-hold", Map.of("cases", caseNumber));
        }
    }

    /** Returns the subject's erasure that was not declined. */
    public Optional<SubjectErasure> findActive(Connection connection, String subject) {
        return table(connection).findActive(subject);
    }

    @Override
    public Optional<SubjectErasure> findById(String id) {
        return context.transactions().run(connection -> table(connection).findById(id));
    }

    /** Lists up to 500 erasures, undecided ones first, then newest first. */
    public List<SubjectErasure> list() {
        return context.transactions().run(connection -> table(connection).list());
    }

    /** Returns the receipt of the latest record that reports the erasure as done, with its private values disclosed. */
    public Receipt certificate(String id) {
        Leaf leaf = context.transactions()
                .run(connection -> table(connection).findRecordId(id))
                .flatMap(context.ledger()::find)
                .map(committed -> context.ledger().leaf(committed.index()))
                .orElseThrow(() -> new EngineException.NotFound("certificate", id));
        byte[] noCaseSalt = {}; // a record without a case stores its own salt seed
        return ReceiptContents.withValues(
                context.ledger().receipt(leaf.index()),
                CommittedValueResolver.resolveAll(
                        leaf, context.decryptor().apply(leaf).orElseThrow(), noCaseSalt));
    }

    @Override
    protected List<SubjectErasure> findUnfinished() {
        return context.transactions().run(connection -> table(connection).findUnfinished());
    }

    /** Chooses and stores the id of the certificate record up front, because it cannot be found through a case. */
    @Override
    protected void execute(SubjectErasure erasure) {
        SubjectKeyStore.PurgeResult purge =
                context.keys().eraseAll(List.of(erasure.target().subject()));
        UUID record = UUID.randomUUID();
        CommandIdContext.runWith(
                record,
                () -> context.transactions().run(connection -> {
                    if (!isRecorded(lock(connection, erasure.id()), purge)) {
                        table(connection)
                                .markErased(erasure.id(), context.clock().instant(), purge, record);
                        record(connection, erasure.id(), "subject-erased");
                    }
                    return record;
                }));
    }

    private void record(Connection connection, String id, String type) {
        SubjectErasure erasure = lock(connection, id);
        byte[] salt = table(connection).salt(id);
        BusinessTransition event = new BusinessTransition(type, context.clock().instant())
                .with("kind", kind)
                .with("erasure", id)
                .with("ground", erasure.legalBasis().name())
                .with("requestedBy", pseudonym(salt, erasure.requestedBy()))
                .with(
                        "keys",
                        List.of(RecordDigests.personKey(salt, erasure.target().subject())));
        if (erasure.state() == State.CONFIRMED || erasure.state() == State.ERASED) {
            event.with("confirmedBy", pseudonym(salt, erasure.decidedBy()));
        }
        if (erasure.state() == State.ERASED) {
            event.with("purged", erasure.purged()).with("pending", erasure.pending());
        }
        describer.accept(event, erasure.target());
        CaseEventRecorder.annotate(connection, event);
    }

    private static String pseudonym(byte[] salt, String person) {
        return person.equals(SubjectErasure.OWNER) ? person : RecordDigests.personKey(salt, person);
    }

    private SubjectErasure lock(Connection connection, String id) {
        return table(connection).lock(id).orElseThrow(() -> new EngineException.NotFound("erasure", id));
    }

    private SubjectErasureRepository table(Connection connection) {
        return new SubjectErasureRepository(connection, kind);
    }
}
