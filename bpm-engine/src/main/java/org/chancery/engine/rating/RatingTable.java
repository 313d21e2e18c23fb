package org.chancery.engine.rating;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import org.chancery.engine.Ratings.Exclusion;
import org.chancery.engine.Ratings.Grade;
import org.chancery.engine.Ratings.Rating;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.Sql;

/** Accesses {@code CH_RATING}, the only link from a rating and its follow-up to the rated case. */
record RatingTable(Connection connection) {

    /** The subject of a follow-up. */
    record Rated(String caseNumber, String service, Grade grade) {}

    /** Locks the case, so that a concurrent request waits and then finds it already rated. */
    void hold(String caseNumber) {
        Sql.ask(
                connection,
                "select NUMBER_ from CH_CASE where NUMBER_ = ? for update",
                row -> row.getString(1),
                caseNumber);
    }

    void insert(CaseFile rated, Grade grade, Instant at, Optional<String> followUp) {
        Sql.change(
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
        Sql.change(connection, "update CH_RATING set EXCLUDED_ = ? where CASE_NUMBER_ = ?", reason, caseNumber);
    }

    Optional<Rating> of(String caseNumber) {
        return Sql.ask(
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

    Optional<Rated> followedUpBy(String followUp) {
        return Sql.ask(
                        connection,
                        "select CASE_NUMBER_, SERVICE_, GRADE_ from CH_RATING where FOLLOW_UP_ = ?",
                        row -> new Rated(row.getString(1), row.getString(2), Grade.valueOf(row.getString(3))),
                        followUp)
                .stream()
                .findFirst();
    }

    private static Optional<String> text(ResultSet row, String column) throws SQLException {
        return Optional.of(row.getString(column)).filter(text -> !text.isEmpty());
    }
}
