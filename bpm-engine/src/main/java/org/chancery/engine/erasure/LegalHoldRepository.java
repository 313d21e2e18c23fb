package org.chancery.engine.erasure;

import java.sql.Connection;
import java.time.Instant;
import java.util.Optional;
import org.chancery.engine.ErasureService.HoldReason;
import org.chancery.engine.ErasureService.LegalHold;
import org.chancery.engine.persistence.Jdbc;

/** Accesses {@code CH_LEGAL_HOLD}, whose rows stay in the database when their case is archived. Writers must lock the case. */
record LegalHoldRepository(Connection connection) {

    Optional<LegalHold> find(String caseNumber) {
        return Jdbc.first(
                connection,
                "select REASON_, BY_, AT_ from CH_LEGAL_HOLD where CASE_NUMBER_ = ?",
                row -> new LegalHold(
                        HoldReason.valueOf(row.getString(1)), row.getString(2), Instant.ofEpochMilli(row.getLong(3))),
                caseNumber);
    }

    void insert(String caseNumber, LegalHold hold) {
        Jdbc.update(
                connection,
                "insert into CH_LEGAL_HOLD (CASE_NUMBER_, REASON_, BY_, AT_) values (?, ?, ?, ?)",
                caseNumber,
                hold.reason(),
                hold.by(),
                hold.at());
    }

    /** @return false if there was none */
    boolean delete(String caseNumber) {
        return Jdbc.update(connection, "delete from CH_LEGAL_HOLD where CASE_NUMBER_ = ?", caseNumber) > 0;
    }
}
