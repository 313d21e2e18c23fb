package org.chancery.engine.casefile;

import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.gate.Digests;

/** Which leaves of the ledger tell of a case, from the rows that the gate writes beside every transaction. */
public final class CaseLeaves {

    private final Connection connection;

    /** @param connection the running transaction's */
    public CaseLeaves(Connection connection) {
        this.connection = connection;
    }

    /** Leaf indices, ascending. */
    public List<Long> of(String caseNumber) {
        return Sql.ask(
                connection,
                "select LEAF_ from CH_LEAF_CASE where CASE_ = ? order by LEAF_",
                row -> row.getLong(1),
                caseNumber);
    }

    /** The leaves from this one on that tell of a deployment, ascending. */
    public List<Long> deploymentsFrom(long leaf) {
        return Sql.ask(
                connection,
                "select LEAF_ from CH_LEAF where LEAF_ >= ? and KIND_ = 'deployment' order by LEAF_",
                row -> row.getLong(1),
                leaf);
    }

    /** The case's salt, from which those of its records' commitments follow; never to be shown. */
    public Optional<byte[]> salt(String rootId) {
        return Sql.ask(connection, "select SALT_ from CH_CASE_SALT where ROOT_ = ?", row -> row.getBytes(1), rootId)
                .stream()
                .findFirst();
    }

    /** Number of the case that a leaf tells of; empty if it tells of none, or of several. */
    public Optional<String> onlyCase(long leaf) {
        List<String> cases =
                Sql.ask(connection, "select CASE_ from CH_LEAF_CASE where LEAF_ = ?", row -> row.getString(1), leaf);
        return cases.size() == 1 ? Optional.of(cases.getFirst()) : Optional.empty();
    }

    /** The name the case goes by in public parts: HMAC-SHA-256 of its number under its salt, 16 bytes, base64url. */
    public Optional<String> pseudonym(String rootId) {
        record Salted(String number, byte[] salt) {}
        return Sql.ask(
                        connection,
                        "select NUMBER_, SALT_ from CH_CASE_SALT where ROOT_ = ?",
                        row -> new Salted(row.getString(1), row.getBytes(2)),
                        rootId)
                .stream()
                .findFirst()
                .map(found -> Digests.pseudonym(found.salt(), found.number()));
    }
}
