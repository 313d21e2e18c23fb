package org.chancery.engine.persistence;

import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.gate.RecordDigests;

/**
 * Maps cases to ledger leaves, using the rows that the commit gate writes with every transaction.
 *
 * @param connection the current transaction's connection
 */
public record CaseLeafRepository(Connection connection) {

    /** Returns the case's leaf indexes in ascending order. */
    public List<Long> findByCase(String caseNumber) {
        return Jdbc.query(
                connection,
                "select LEAF_ from CH_LEAF_CASE where CASE_ = ? order by LEAF_",
                row -> row.getLong(1),
                caseNumber);
    }

    /** Returns the indexes of deployment leaves from the given one onwards, in ascending order. */
    public List<Long> findDeploymentsFrom(long leaf) {
        return Jdbc.query(
                connection,
                "select LEAF_ from CH_LEAF where LEAF_ >= ? and KIND_ = 'deployment' order by LEAF_",
                row -> row.getLong(1),
                leaf);
    }

    /** Returns the case's salt, from which its commitment salts are derived. It must never be disclosed. */
    public Optional<byte[]> salt(String rootId) {
        return Jdbc.first(connection, "select SALT_ from CH_CASE_SALT where ROOT_ = ?", row -> row.getBytes(1), rootId);
    }

    /** Returns the number of the case that a leaf belongs to; empty if it belongs to none or several. */
    public Optional<String> findSingleCase(long leaf) {
        List<String> cases = Jdbc.strings(connection, "select CASE_ from CH_LEAF_CASE where LEAF_ = ?", leaf);
        return cases.size() == 1 ? Optional.of(cases.getFirst()) : Optional.empty();
    }

    /** Returns the case's public pseudonym: 16 bytes of the salt-keyed HMAC-SHA-256 of its number, in base64url. */
    public Optional<String> pseudonym(String rootId) {
        record Salted(String number, byte[] salt) {}
        return Jdbc.first(
                        connection,
                        "select NUMBER_, SALT_ from CH_CASE_SALT where ROOT_ = ?",
                        row -> new Salted(row.getString(1), row.getBytes(2)),
                        rootId)
                .map(found -> RecordDigests.pseudonym(found.salt(), found.number()));
    }
}
