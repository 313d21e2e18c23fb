package org.chancery.engine.papers;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.Papers.Document;
import org.chancery.engine.Papers.Party;
import org.chancery.engine.Papers.State;
import org.chancery.engine.Papers.Type;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.Sql;

/**
 * A row of {@code CH_DOCUMENT}.
 *
 * @param address the content address; see {@link JointKey#address}
 * @param sealed the commitment salt followed by the UTF-8 file name, encrypted
 */
record DocumentRow(
        String id,
        String address,
        Type type,
        int size,
        byte[] sealed,
        String commitment,
        boolean scanned,
        String by,
        String organisation,
        Instant at,
        boolean withdrawn) {

    /** Returns the documents of a case, oldest first. */
    static List<DocumentRow> of(Connection connection, String number) {
        return Sql.ask(
                connection,
                "select * from CH_DOCUMENT where CASE_NUMBER_ = ? order by AT_, ID_",
                row -> new DocumentRow(
                        row.getString("ID_"),
                        row.getString("ADDRESS_"),
                        Type.valueOf(row.getString("TYPE_")),
                        row.getInt("SIZE_"),
                        row.getBytes("SEALED_"),
                        row.getString("COMMITMENT_"),
                        row.getInt("SCANNED_") == 1,
                        row.getString("BY_"),
                        row.getString("ORG_"),
                        Instant.ofEpochMilli(row.getLong("AT_")),
                        Sql.instant(row, "WITHDRAWN_AT_").isPresent()),
                number);
    }

    static DocumentRow of(Connection connection, String number, String id) {
        return of(connection, number).stream()
                .filter(row -> row.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new NotFound("document", id));
    }

    void insert(Connection connection, String number) {
        Sql.change(
                connection,
                "insert into CH_DOCUMENT (CASE_NUMBER_, ID_, ADDRESS_, TYPE_, SIZE_, SEALED_, COMMITMENT_, SCANNED_,"
                        + " BY_, ORG_, AT_) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                number,
                id,
                address,
                type,
                size,
                sealed,
                commitment,
                scanned ? 1 : 0,
                by,
                organisation,
                at);
    }

    void withdraw(Connection connection, String number, Instant now) {
        Sql.change(
                connection,
                "update CH_DOCUMENT set WITHDRAWN_AT_ = ? where CASE_NUMBER_ = ? and ID_ = ?",
                now,
                number,
                id);
    }

    boolean isHandedIn(CaseFile file) {
        return by.equals(file.applicant());
    }

    boolean isOfOffice(Reader reader) {
        return reader.staff() && organisation.equals(reader.actor().organisation());
    }

    Document shown(String name, String salt, List<Party> about) {
        return new Document(id, State.SHOWN, name, type, size, by, organisation, at, scanned, commitment, salt, about);
    }

    Document notShown(State why) {
        return new Document(id, why, "", type, size, by, organisation, at, scanned, commitment, "", List.of());
    }
}
