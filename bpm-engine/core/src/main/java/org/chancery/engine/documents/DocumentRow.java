package org.chancery.engine.documents;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.document.DocumentService.Document;
import org.chancery.engine.api.document.DocumentService.Party;
import org.chancery.engine.api.document.DocumentService.State;
import org.chancery.engine.api.document.DocumentService.Type;
import org.chancery.engine.spi.sql.Jdbc;

/**
 * A row of {@code CH_DOCUMENT}.
 *
 * @param address the content address; see {@link JointSubjectKey#contentAddress}
 * @param encryptedLabel the commitment salt followed by the UTF-8 file name, encrypted
 * @param field the checklist item or the id of the request that it is for, or empty
 */
record DocumentRow(
        String id,
        String address,
        Type type,
        int size,
        byte[] encryptedLabel,
        String commitment,
        boolean scanned,
        String by,
        String organisation,
        Instant at,
        boolean withdrawn,
        String field) {

    /** Returns the documents of a case, oldest first. */
    static List<DocumentRow> findByCase(Connection connection, String number) {
        return Jdbc.query(
                connection,
                "select * from CH_DOCUMENT where CASE_NUMBER_ = ? order by AT_, ID_",
                row -> new DocumentRow(
                        row.getString("ID_"),
                        row.getString("ADDRESS_"),
                        Type.valueOf(row.getString("TYPE_")),
                        row.getInt("SIZE_"),
                        row.getBytes("CIPHERTEXT_"),
                        row.getString("COMMITMENT_"),
                        row.getInt("SCANNED_") == 1,
                        row.getString("BY_"),
                        row.getString("ORG_"),
                        Instant.ofEpochMilli(row.getLong("AT_")),
                        Jdbc.instant(row, "WITHDRAWN_AT_").isPresent(),
                        Objects.requireNonNullElse(row.getString("FIELD_"), "")),
                number);
    }

    static DocumentRow require(Connection connection, String number, String id) {
        return findByCase(connection, number).stream()
                .filter(row -> row.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new NotFound("document", id));
    }

    void insert(Connection connection, String number) {
        Jdbc.update(
                connection,
                "insert into CH_DOCUMENT (CASE_NUMBER_, ID_, ADDRESS_, TYPE_, SIZE_, CIPHERTEXT_, COMMITMENT_, SCANNED_,"
                        + " BY_, ORG_, AT_, FIELD_) values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                number,
                id,
                address,
                type,
                size,
                encryptedLabel,
                commitment,
                scanned ? 1 : 0,
                by,
                organisation,
                at,
                field.isEmpty() ? null : field);
    }

    void withdraw(Connection connection, String number, Instant now) {
        Jdbc.update(
                connection,
                "update CH_DOCUMENT set WITHDRAWN_AT_ = ? where CASE_NUMBER_ = ? and ID_ = ?",
                now,
                number,
                id);
    }

    boolean isFromOrganisationOf(CaseViewer viewer) {
        return viewer.staff() && organisation.equals(viewer.actor().organisation());
    }

    Document toDocument(String name, String salt, List<Party> about) {
        return new Document(id, State.SHOWN, name, type, size, by, organisation, at, scanned, commitment, salt, about);
    }

    Document toRedactedDocument(State state) {
        return new Document(id, state, "", type, size, by, organisation, at, scanned, commitment, "", List.of());
    }
}
