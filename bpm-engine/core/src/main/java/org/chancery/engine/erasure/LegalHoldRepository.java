package org.chancery.engine.erasure;

import java.sql.Connection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.api.erasure.ErasureService.HoldReason;
import org.chancery.engine.api.erasure.ErasureService.LegalHold;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.sql.Jdbc;

/** Accesses {@code CH_LEGAL_HOLD}, whose rows stay in the database when their case is archived. Writers must lock the case. */
public record LegalHoldRepository(Connection connection) {

    public Optional<LegalHold> find(String caseNumber) {
        return Jdbc.first(
                connection,
                "select REASON_, BY_, AT_ from CH_LEGAL_HOLD where CASE_NUMBER_ = ?",
                row -> new LegalHold(
                        HoldReason.valueOf(row.getString(1)), row.getString(2), Instant.ofEpochMilli(row.getLong(3))),
                caseNumber);
    }

    /** Returns the numbers of the held cases that are among these, or whose applicant is this person. */
    List<String> findCases(List<CaseEntity> cases, String applicant) {
        return Jdbc.strings(
                connection,
                "select CASE_NUMBER_ from CH_LEGAL_HOLD where CASE_NUMBER_ = any(?) or APPLICANT_ = ? order by CASE_NUMBER_",
                cases.stream().map(CaseEntity::number).toArray(String[]::new),
                applicant);
    }

    void insert(CaseEntity held, LegalHold hold) {
        Jdbc.update(
                connection,
                "insert into CH_LEGAL_HOLD (CASE_NUMBER_, APPLICANT_, REASON_, BY_, AT_) values (?, ?, ?, ?, ?)",
                held.number(),
                held.applicant(),
                hold.reason(),
                hold.by(),
                hold.at());
    }

    /** @return false if there was none */
    boolean delete(String caseNumber) {
        return Jdbc.update(connection, "delete from CH_LEGAL_HOLD where CASE_NUMBER_ = ?", caseNumber) > 0;
    }
}
