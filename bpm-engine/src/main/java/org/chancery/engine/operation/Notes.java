package org.chancery.engine.operation;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.Operations.Cause;
import org.chancery.engine.Operations.Note;
import org.chancery.engine.Seals;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseKeys;
import org.chancery.engine.casefile.CasePersons;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.FieldTable;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.papers.JointKey;
import org.chancery.ledger.PersonKeys;

/**
 * Stores notes on incident causes in {@code CH_CAUSE_NOTE}. A note is encrypted with the keys of its author and of all
 * data subjects in the cause's oldest cases, so erasing any of them erases the note. A cause may have too many cases
 * for one joint key, so a note that quotes personal data from any of them is also rejected.
 */
record Notes(Transactions transactions, PersonKeys keys, ClearText clear, InstantSource clock) {

    /** Twice the number of cases that the view lists. */
    private static final int SEALING_CASES = 100;

    /** Must not be called inside a transaction, because creating a key waits for its own quorum. */
    void keep(Order order, String id, String text) {
        CaseKeys held = new CaseKeys(keys);
        held.refuseErased(order.actor().personId());
        List<String> persons = transactions.run(connection -> persons(connection, order, id));
        JointKey key = new JointKey(held.exist(persons) ? held.held(persons) : held.made(persons));
        order.carryOut(transactions, connection -> {
            Cause cause = cause(connection, id);
            byte[] plain = fit(connection, cause, text).getBytes(StandardCharsets.UTF_8);
            write(connection, key.seal(place(id), plain), order.actor().personId(), clock.instant(), id);
            order.tell(
                    connection,
                    new Transition("incident-noted", clock.instant())
                            .with("service", cause.service())
                            .with("element", cause.element()));
        });
    }

    private static void write(Connection connection, Object... values) {
        String update = "update CH_CAUSE_NOTE set SEALED_ = ?, BY_ = ?, AT_ = ? where CAUSE_ = ?";
        String insert = "insert into CH_CAUSE_NOTE (SEALED_, BY_, AT_, CAUSE_) values (?, ?, ?, ?)";
        if (Sql.change(connection, update, values) == 0) {
            Sql.change(connection, insert, values);
        }
    }

    /** Returns the note on a cause; empty if there is none or one of its subjects was erased. */
    Optional<Note> of(Connection connection, String cause) {
        record Row( byte[] ciphertext, String by, Instant at) {}
        return Sql.ask(
                        connection,
                        "select SEALED_, BY_, AT_ from CH_CAUSE_NOTE where CAUSE_ = ?",
                        row -> new Row(
                                row.getBytes(1), row.getString(2), Instant.ofEpochMilli(row.getLong(3))),
                        cause)
                .stream()
                .findFirst()
                .flatMap(row -> open(cause, row.ciphertext())
                        .map(text -> new Note(text, row.by(), row.at())));
    }

    private Optional<String> open(String cause, byte[] ciphertext) {
        try {
            return JointKey.open(keys, place(cause), ciphertext).map(text -> new String(text, StandardCharsets.UTF_8));
        } catch (EngineException unreadable) {
            // the key store has no quorum, or the row was altered (the audit reports that); still show the incident
            return Optional.empty();
        }
    }

    private List<String> persons(Connection connection, Order order, String id) {
        Set<String> persons = new HashSet<>(Set.of(order.actor().personId()));
        for (CaseFile file : cases(connection, cause(connection, id), SEALING_CASES)) {
            persons.add(CasePersons.of(file).applicant());
            new FieldTable(connection, keys).kept(file.number()).forEach(field -> persons.add(field.personId()));
        }
        return persons.stream().filter(person -> !keys.erased(person)).toList();
    }

    /** Uses the same error for every problem, so that it does not reveal who is involved in a case. */
    private String fit(Connection connection, Cause cause, String text) {
        try {
            return clear.of(connection, cases(connection, cause, Integer.MAX_VALUE), text);
        } catch (InvalidInput unfit) {
            throw new InvalidInput(List.of(new InvalidInput.Problem(
                    "note", "operation.note", Map.of("min", Seals.SHORTEST_GROUND, "max", Seals.LONGEST_GROUND))));
        }
    }

    private static Cause cause(Connection connection, String id) {
        return new IncidentTable(connection)
                .cause(id)
                .orElseThrow(() -> new AlreadyDone("operation.not-stuck", Map.of()));
    }

    private static List<CaseFile> cases(Connection connection, Cause cause, int limit) {
        CaseTable cases = new CaseTable(connection);
        return new IncidentTable(connection)
                .of(cause, limit).stream()
                        .flatMap(incident -> cases.byNumber(incident.caseNumber()).stream())
                        .toList();
    }

    private static String place(String cause) {
        return "note on " + cause;
    }
}
