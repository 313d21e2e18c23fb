package org.chancery.features.registers.engine;

import static org.chancery.engine.erasure.ErasureApprovalPolicy.APPROVAL;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.chancery.engine.Actor;
import org.chancery.engine.AesGcm;
import org.chancery.engine.EngineException;
import org.chancery.engine.ErasureService.LegalBasis;
import org.chancery.engine.ErasureService.State;
import org.chancery.engine.RecordId;
import org.chancery.engine.documents.JointKey;
import org.chancery.engine.erasure.ErasureApprovalPolicy;
import org.chancery.engine.erasure.ErasureExecutor;
import org.chancery.engine.gate.BusinessTransition;
import org.chancery.engine.gate.RecordDigests;
import org.chancery.engine.identity.CommandIdContext;
import org.chancery.engine.module.ModuleContext;
import org.chancery.engine.persistence.CaseEventRecorder;
import org.chancery.engine.persistence.CaseKeyProvider;
import org.chancery.engine.persistence.ErasureRepository;
import org.chancery.engine.persistence.Jdbc;
import org.chancery.features.registers.EntryErasureService;
import org.chancery.features.registers.EntryErasureService.Erasure;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.SubjectKeyStore;

/** Stores, records and executes the erasures of entries. Records name people and keys by pseudonyms of the erasure. */
final class DefaultEntryErasureService extends ErasureExecutor<Erasure> implements EntryErasureService {

    private static final int SALT_BYTES = 16;

    private final ModuleContext context;

    DefaultEntryErasureService(ModuleContext context) {
        this.context = context;
    }

    @Override
    public String request(Actor actor, String register, String key, LegalBasis legalBasis) {
        if (legalBasis == LegalBasis.RETENTION_ENDED) {
            throw new EngineException.NotPermitted("register.no-retention", Map.of());
        }
        return context.transactions().executeWithId(actor, (connection, id) -> {
            String subject = new DeclarationRepository(connection)
                    .find(register)
                    .filter(any -> key.length() <= RegisterDeclaration.MAX_KEY_LENGTH)
                    .map(found -> new EntryKeys(
                            found.declaration(), context.keys(), new EntryRepository(connection, register)))
                    .map(keys -> keys.locateSubject(key, context.config().checks()))
                    .filter(found -> context.keys().find(found).isPresent())
                    .orElseThrow(() -> new EngineException.NotPermitted("register.nothing-loaded", Map.of()));
            if (!findWhere(connection, "SUBJECT_ = ? and STATE_ <> 'DECLINED'", subject)
                    .isEmpty()) {
                throw new EngineException.AlreadyDone("erasure.already-requested", Map.of());
            }
            Jdbc.update(
                    connection,
                    "insert into CH_ENTRY_ERASURE (ID_, REGISTER_, SUBJECT_, KEY_, REASON_, STATE_, REQUESTED_BY_,"
                            + " REQUESTED_AT_, SALT_, DECIDED_BY_, PURGED_, PENDING_, RECORD_)"
                            + " values (?, ?, ?, ?, ?, 'REQUESTED', ?, ?, ?, '', '', '', '')",
                    id,
                    register,
                    subject,
                    new JointKey(new CaseKeyProvider(context.keys()).requireExisting(List.of(subject)))
                            .encrypt(id, key.getBytes(StandardCharsets.UTF_8)),
                    legalBasis,
                    actor.personId(),
                    context.clock().instant(),
                    AesGcm.randomBytes(SALT_BYTES));
            record(connection, id, "entry-erasure-requested");
        });
    }

    @Override
    public void decline(Actor actor, String id) {
        decide(actor, id, State.DECLINED, "entry-erasure-declined");
    }

    @Override
    public void confirm(Actor actor, String id) {
        decide(actor, id, State.CONFIRMED, "entry-erasure-confirmed");
        tryExecute(id);
    }

    private void decide(Actor actor, String id, State state, String type) {
        context.transactions().execute(actor, connection -> {
            Erasure erasure = ErasureApprovalPolicy.requireUndecided(lock(connection, id));
            if (state == State.CONFIRMED) {
                APPROVAL.requireSecondPerson(actor, erasure.requestedBy());
            }
            Jdbc.update(
                    connection,
                    "update CH_ENTRY_ERASURE set STATE_ = ?, DECIDED_BY_ = ?, DECIDED_AT_ = ? where ID_ = ?",
                    state,
                    actor.personId(),
                    context.clock().instant(),
                    id);
            record(connection, id, type);
        });
    }

    @Override
    protected void execute(Erasure erasure) {
        SubjectKeyStore.PurgeResult purge = context.keys().eraseAll(List.of(erasure.subject()));
        UUID record = UUID.randomUUID();
        CommandIdContext.runWith(
                record,
                () -> context.transactions().run(connection -> {
                    if (!isRecorded(lock(connection, erasure.id()), purge)) {
                        Jdbc.update(
                                connection,
                                "update CH_ENTRY_ERASURE set STATE_ = 'ERASED', ERASED_AT_ = ?, PURGED_ = ?, PENDING_ = ?,"
                                        + " RECORD_ = ? where ID_ = ?",
                                context.clock().instant(),
                                ErasureRepository.spaceSeparated(purge.purged()),
                                ErasureRepository.spaceSeparated(purge.pending()),
                                RecordId.format(record),
                                erasure.id());
                        record(connection, erasure.id(), "entry-erased");
                    }
                    return record;
                }));
    }

    private void record(Connection connection, String id, String type) {
        Erasure erasure = lock(connection, id);
        byte[] salt = Jdbc.query(
                        connection, "select SALT_ from CH_ENTRY_ERASURE where ID_ = ?", row -> row.getBytes(1), id)
                .getFirst();
        BusinessTransition event = new BusinessTransition(type, context.clock().instant())
                .with("register", erasure.register())
                .with("erasure", id)
                .with("ground", erasure.legalBasis().name())
                .with("requestedBy", RecordDigests.personKey(salt, erasure.requestedBy()))
                .with("keys", List.of(RecordDigests.personKey(salt, erasure.subject())));
        if (erasure.state() == State.CONFIRMED || erasure.state() == State.ERASED) {
            event.with("confirmedBy", RecordDigests.personKey(salt, erasure.decidedBy()));
        }
        if (erasure.state() == State.ERASED) {
            event.with("purged", erasure.purged()).with("pending", erasure.pending());
        }
        CaseEventRecorder.annotate(connection, event);
    }

    @Override
    public Receipt certificate(Actor actor, String id) {
        String sql = "select RECORD_ from CH_ENTRY_ERASURE where ID_ = ? and STATE_ = 'ERASED'";
        return context.transactions()
                .run(connection -> Jdbc.first(connection, sql, row -> RecordId.parse(row.getString(1)), id))
                .flatMap(context.ledger()::find)
                .map(committed -> context.ledger().receipt(committed.index()))
                .orElseThrow(() -> new EngineException.NotFound("certificate", id));
    }

    @Override
    public List<Erasure> list(Actor actor) {
        return context.transactions()
                .run(connection -> findWhere(connection, "1 = 1" + ErasureRepository.DISPLAY_ORDER));
    }

    @Override
    protected List<Erasure> findUnfinished() {
        return context.transactions().run(connection -> findWhere(connection, ErasureRepository.UNFINISHED));
    }

    @Override
    protected Optional<Erasure> findById(String id) {
        return context.transactions().run(connection -> findWhere(connection, "ID_ = ?", id)).stream()
                .findFirst();
    }

    private Erasure lock(Connection connection, String id) {
        return findWhere(connection, "ID_ = ? for update", id).stream()
                .findFirst()
                .orElseThrow(() -> new EngineException.NotFound("erasure", id));
    }

    private List<Erasure> findWhere(Connection connection, String condition, Object... values) {
        return Jdbc.query(connection, "select * from CH_ENTRY_ERASURE where " + condition, this::read, values);
    }

    private Erasure read(ResultSet row) throws SQLException {
        return new Erasure(
                row.getString("ID_"),
                row.getString("REGISTER_"),
                row.getString("SUBJECT_"),
                JointKey.decrypt(context.keys(), row.getString("ID_"), row.getBytes("KEY_"))
                        .map(key -> new String(key, StandardCharsets.UTF_8)),
                LegalBasis.valueOf(row.getString("REASON_")),
                State.valueOf(row.getString("STATE_")),
                row.getString("REQUESTED_BY_"),
                Jdbc.instant(row, "REQUESTED_AT_").orElseThrow(),
                row.getString("DECIDED_BY_"),
                Jdbc.instant(row, "DECIDED_AT_"),
                Jdbc.instant(row, "ERASED_AT_"),
                ErasureRepository.spaceSeparated(row.getString("PURGED_")).toList(),
                ErasureRepository.spaceSeparated(row.getString("PENDING_")).toList());
    }
}
