package org.chancery.engine.admin;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.admin.ProcessAdminService.Cause;
import org.chancery.engine.api.admin.ProcessAdminService.Note;
import org.chancery.engine.api.cases.CaseCertificationService;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseSubjectIds;
import org.chancery.engine.spi.privacy.CaseKeyProvider;
import org.chancery.engine.spi.privacy.JointSubjectKey;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.SubjectKeyStore;

/**
 * Stores notes on incident causes in {@code CH_INCIDENT_NOTE}. A note is encrypted with the keys of its author and of all
 * data subjects in the cause's oldest cases, so erasing any of them erases the note. A cause may have too many cases
 * for one joint key, so a note that quotes personal data from any of them is also rejected.
 */
record IncidentCommentStore(
        TransactionRunner transactions, SubjectKeyStore keys, NonPersonalTextValidator validator, InstantSource clock) {

    /** Twice the number of cases that the view lists. */
    private static final int MAX_KEY_CASES = 100;

    /** Must not be called inside a transaction, because creating a key waits for its own quorum. */
    void save(OperationContext operation, String id, String text) {
        CaseKeyProvider caseKeys = new CaseKeyProvider(keys);
        caseKeys.requireNotErased(operation.actor().personId());
        List<String> persons = transactions.run(connection -> dataSubjects(connection, operation, id));
        JointSubjectKey key = new JointSubjectKey(
                caseKeys.allExist(persons) ? caseKeys.requireExisting(persons) : caseKeys.getOrCreate(persons));
        operation.execute(transactions, connection -> {
            Cause cause = requireCause(connection, id);
            byte[] plain = validate(connection, cause, text).getBytes(StandardCharsets.UTF_8);
            upsert(
                    connection,
                    key.encrypt(encryptionContext(id), plain),
                    operation.actor().personId(),
                    clock.instant(),
                    id);
            operation.record(
                    connection,
                    new BusinessTransition("incident-noted", clock.instant())
                            .with("service", cause.service())
                            .with("element", cause.element()));
        });
    }

    private static void upsert(Connection connection, Object... values) {
        String update = "update CH_INCIDENT_NOTE set CIPHERTEXT_ = ?, BY_ = ?, AT_ = ? where CAUSE_ = ?";
        String insert = "insert into CH_INCIDENT_NOTE (CIPHERTEXT_, BY_, AT_, CAUSE_) values (?, ?, ?, ?)";
        if (Jdbc.update(connection, update, values) == 0) {
            Jdbc.update(connection, insert, values);
        }
    }

    /** Returns the note on a cause; empty if there is none or one of its subjects was erased. */
    Optional<Note> find(Connection connection, String cause) {
        record Row(byte[] ciphertext, String by, Instant at) {}
        return Jdbc.first(
                        connection,
                        "select CIPHERTEXT_, BY_, AT_ from CH_INCIDENT_NOTE where CAUSE_ = ?",
                        row -> new Row(row.getBytes(1), row.getString(2), Instant.ofEpochMilli(row.getLong(3))),
                        cause)
                .flatMap(row -> decrypt(cause, row.ciphertext()).map(text -> new Note(text, row.by(), row.at())));
    }

    private Optional<String> decrypt(String cause, byte[] ciphertext) {
        try {
            return JointSubjectKey.decrypt(keys, encryptionContext(cause), ciphertext)
                    .map(text -> new String(text, StandardCharsets.UTF_8));
        } catch (EngineException unreadable) {
            // the key store has no quorum, or the row was altered (the audit reports that); still show the incident
            return Optional.empty();
        }
    }

    private List<String> dataSubjects(Connection connection, OperationContext operation, String id) {
        Set<String> persons = new HashSet<>(Set.of(operation.actor().personId()));
        for (CaseEntity file : cases(connection, requireCause(connection, id), MAX_KEY_CASES)) {
            persons.add(CaseSubjectIds.of(file).applicant());
            new PersonalFieldRepository(connection, keys)
                    .findAllRows(file.number())
                    .forEach(field -> persons.add(field.personId()));
        }
        return persons.stream().filter(person -> !keys.isErased(person)).toList();
    }

    /** Uses the same error for every problem, so that it does not reveal who is involved in a case. */
    private String validate(Connection connection, Cause cause, String text) {
        try {
            return validator.validate(connection, cases(connection, cause, Integer.MAX_VALUE), text);
        } catch (InvalidInput invalid) {
            throw new InvalidInput(
                    "note",
                    "operation.note",
                    Map.of(
                            "min",
                            CaseCertificationService.MIN_REASON_LENGTH,
                            "max",
                            CaseCertificationService.MAX_REASON_LENGTH));
        }
    }

    private static Cause requireCause(Connection connection, String id) {
        return new IncidentRepository(connection)
                .cause(id)
                .orElseThrow(() -> new AlreadyDone("operation.not-stuck", Map.of()));
    }

    private static List<CaseEntity> cases(Connection connection, Cause cause, int limit) {
        CaseRepository cases = new CaseRepository(connection);
        return new IncidentRepository(connection)
                .findByCause(cause, limit).stream()
                        .flatMap(incident -> cases.findByNumber(incident.caseNumber()).stream())
                        .toList();
    }

    private static String encryptionContext(String cause) {
        return "note on " + cause;
    }
}
