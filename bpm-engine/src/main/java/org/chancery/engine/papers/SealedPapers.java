package org.chancery.engine.papers;

import java.sql.Connection;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.Erasures.Paper;
import org.chancery.engine.casefile.Sql;
import org.chancery.ledger.PersonKeys;

/** Shows how an erasure would affect documents and comments. It reads only their subject lists and decrypts nothing. */
public record SealedPapers(Connection connection, PersonKeys keys) {

    /** Returns whether the case ever had a document or comment. All are encrypted for its applicant. */
    public boolean areIn(String number) {
        String sql = "select 1 from CH_DOCUMENT where CASE_NUMBER_ = ?"
                + " union select 1 from CH_COMMENT where CASE_NUMBER_ = ?";
        return !Sql.ask(connection, sql, row -> true, number, number).isEmpty();
    }

    /**
     * Returns the case's documents and comments that are still readable, oldest first.
     *
     * @param erased the ids of the persons to be erased
     */
    public List<Paper> of(String number, Set<String> erased) {
        return Stream.concat(
                        of(Paper.Kind.DOCUMENT, "CH_DOCUMENT", number, erased),
                        of(Paper.Kind.COMMENT, "CH_COMMENT", number, erased))
                .sorted(Comparator.comparing(Paper::at))
                .toList();
    }

    private Stream<Paper> of(Paper.Kind kind, String table, String number, Set<String> erased) {
        record Found(Set<String> persons, String by, String organisation, Instant at) {}
        return Sql.ask(
                        connection,
                        "select SEALED_, BY_, ORG_, AT_ from " + table
                                + " where CASE_NUMBER_ = ? and WITHDRAWN_AT_ is null",
                        row -> new Found(
                                JointKey.persons(row.getBytes(1)),
                                row.getString(2),
                                row.getString(3),
                                Instant.ofEpochMilli(row.getLong(4))),
                        number)
                .stream()
                .filter(one -> one.persons().stream().noneMatch(keys::erased))
                .map(one -> new Paper(
                        number,
                        kind,
                        one.by(),
                        one.organisation(),
                        one.at(),
                        !Collections.disjoint(one.persons(), erased)));
    }
}
