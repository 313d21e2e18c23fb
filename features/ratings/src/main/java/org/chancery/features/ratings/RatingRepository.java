package org.chancery.features.ratings;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.ratings.RatingService.Exclusion;
import org.chancery.features.ratings.RatingService.Grade;
import org.chancery.features.ratings.RatingService.Rating;

/** Accesses {@code CH_RATING}, the only link from a rating and its follow-up to the rated case. */
record RatingRepository(Connection connection) {

    /** The subject of a follow-up. */
    record RatedCase(String caseNumber, String service, Grade grade) {}

    /** Locks the case, so that a concurrent request waits and then finds it already rated. */
    void lockCase(String caseNumber) {
        EngineTransaction.of(connection).cases().lock(caseNumber);
    }

    void insert(CaseEntity rated, Grade grade, Instant at, Optional<String> followUp) {
        Jdbc.update(
                connection,
                "insert into CH_RATING (CASE_NUMBER_, SERVICE_, GRADE_, AT_, FOLLOW_UP_, EXCLUDED_)"
                        + " values (?, ?, ?, ?, ?, ?)",
                rated.number(),
                rated.service(),
                grade,
                at,
                followUp.orElse(""),
                "");
    }

    void exclude(String caseNumber, Exclusion reason) {
        lockCase(caseNumber);
        Jdbc.update(connection, "update CH_RATING set EXCLUDED_ = ? where CASE_NUMBER_ = ?", reason, caseNumber);
    }

    Optional<Rating> findByCase(String caseNumber) {
        return Jdbc.query(
                        connection,
                        "select * from CH_RATING where CASE_NUMBER_ = ?",
                        row -> new Rating(
                                Grade.valueOf(row.getString("GRADE_")),
                                Instant.ofEpochMilli(row.getLong("AT_")),
                                text(row, "FOLLOW_UP_"),
                                text(row, "EXCLUDED_").map(Exclusion::valueOf)),
                        caseNumber)
                .stream()
                .findFirst();
    }

    Optional<RatedCase> findByFollowUp(String followUp) {
        return EngineTransaction.of(connection)
                .projection()
                .queryWithDatabase(source -> Jdbc.query(
                        source,
                        "select CASE_NUMBER_, SERVICE_, GRADE_ from CH_RATING where FOLLOW_UP_ = ?",
                        row -> new RatedCase(row.getString(1), row.getString(2), Grade.valueOf(row.getString(3))),
                        followUp))
                .stream()
                .findFirst();
    }

    private static Optional<String> text(ResultSet row, String column) throws SQLException {
        return Optional.of(row.getString(column)).filter(text -> !text.isEmpty());
    }
}
