package org.chancery.engine.documents;

import java.sql.Connection;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.erasure.ErasureService.AffectedDocument;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.privacy.JointSubjectKey;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.ledger.SubjectKeyStore;

/** Shows how an erasure would affect documents and comments. It reads only their subject lists and decrypts nothing. */
public record DocumentErasurePreview(Connection connection, SubjectKeyStore keys) {

    /** Returns whether the case ever had a document or comment. All are encrypted for its applicant. */
    public boolean existsInCase(String number) {
        String sql = "select 1 from CH_DOCUMENT where CASE_NUMBER_ = ?"
                + " union select 1 from CH_COMMENT where CASE_NUMBER_ = ?";
        return Jdbc.exists(connection, sql, number, number);
    }

    /**
     * Returns the case's documents and comments that are still readable, oldest first.
     *
     * @param erased the ids of the persons to be erased
     */
    public List<AffectedDocument> list(String number, Set<String> erased) {
        new CaseRepository(connection).findByNumber(number); // it may be archived
        return Stream.concat(
                        list(AffectedDocument.Kind.DOCUMENT, "CH_DOCUMENT", number, erased),
                        list(AffectedDocument.Kind.COMMENT, "CH_COMMENT", number, erased))
                .sorted(Comparator.comparing(AffectedDocument::at))
                .toList();
    }

    private Stream<AffectedDocument> list(AffectedDocument.Kind kind, String table, String number, Set<String> erased) {
        record Found(Set<String> persons, String by, String organisation, Instant at) {}
        return Jdbc.query(
                        connection,
                        "select CIPHERTEXT_, BY_, ORG_, AT_ from " + table
                                + " where CASE_NUMBER_ = ? and WITHDRAWN_AT_ is null",
                        row -> new Found(
                                JointSubjectKey.readSubjects(row.getBytes(1)),
                                row.getString(2),
                                row.getString(3),
                                Instant.ofEpochMilli(row.getLong(4))),
                        number)
                .stream()
                .filter(one -> one.persons().stream().noneMatch(keys::isErased))
                .map(one -> new AffectedDocument(
                        number,
                        kind,
                        one.by(),
                        one.organisation(),
                        one.at(),
                        !Collections.disjoint(one.persons(), erased)));
    }
}
