package org.chancery.features.attestations.engine;

import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.attestations.engine.CredentialWriteService.NewPresentation;
import org.chancery.features.attestations.token.CredentialVerifier.Presentation;
import org.chancery.features.attestations.token.Refusal;
import org.chancery.ledger.SubjectKeyStore;

/** Accesses {@code CH_PRESENTATION} within one transaction. */
record PresentationRepository(Connection connection, SubjectKeyStore keys) {

    /** How long a presentation waits for a case. Longer than a request's lifetime, so that a replay finds its row. */
    private static final Duration LIFETIME = Duration.ofHours(1);

    private static final int MAX_UNUSED = 50;

    record Row(String id, Presentation content) {}

    /** Returns an error code; empty if the presentation is stored. */
    String store(NewPresentation request, Instant now) {
        Optional<String> earlier = findAttempt(request.id());
        if (earlier.isPresent()) {
            return earlier.get().equals(request.attempt())
                    ? ""
                    : Refusal.REPLAYED.exception().code();
        }
        if (Jdbc.number(
                        connection,
                        "select count(*) from CH_PRESENTATION where PERSON_ = ? and CASE_ = ''",
                        request.person())
                >= MAX_UNUSED) {
            return "presentation.too-many";
        }
        Jdbc.update(
                connection,
                "insert into CH_PRESENTATION (ID_, ATTEMPT_, PERSON_, TYPE_, AT_, CASE_, CONTENT_) values (?, ?, ?, ?, ?, '', ?)",
                request.id(),
                request.attempt(),
                request.person(),
                request.vct(),
                now,
                request.content());
        return "";
    }

    Optional<String> findAttempt(String id) {
        return Jdbc.first(
                connection, "select ATTEMPT_ from CH_PRESENTATION where ID_ = ?", row -> row.getString(1), id);
    }

    Optional<Row> findUnused(String person, String vct, Instant now) {
        return findNewest("CASE_ = '' and AT_ > ?", person, vct, now.minus(LIFETIME));
    }

    Optional<Row> findUsed(String person, String vct, String caseNumber) {
        return findNewest("CASE_ = ?", person, vct, caseNumber);
    }

    private Optional<Row> findNewest(String condition, Object... values) {
        return Jdbc.first(
                        connection,
                        "select ID_, CONTENT_ from CH_PRESENTATION where PERSON_ = ? and TYPE_ = ? and CONTENT_ <> '' and "
                                + condition + " order by AT_ desc, ID_",
                        row -> Map.entry(row.getString(1), row.getString(2)),
                        values)
                .flatMap(row -> new EncryptedColumn(keys)
                        .decrypt(row.getKey(), row.getValue(), Presentation.class)
                        .map(content -> new Row(row.getKey(), content)));
    }

    /** Returns false if another case has just taken it. */
    boolean use(String id, String caseNumber) {
        return Jdbc.update(
                        connection, "update CH_PRESENTATION set CASE_ = ? where ID_ = ? and CASE_ = ''", caseNumber, id)
                == 1;
    }

    static void release(Connection connection, String caseNumber) {
        Jdbc.strings(connection, "select ID_ from CH_PRESENTATION where CASE_ = ?", caseNumber)
                .forEach(id -> Jdbc.update(
                        connection, "update CH_PRESENTATION set CASE_ = '', CONTENT_ = '' where ID_ = ?", id));
    }

    int deleteExpired(Instant now) {
        return Jdbc.strings(
                        connection,
                        "select ID_ from CH_PRESENTATION where CASE_ = '' and AT_ < ? limit 500",
                        now.minus(LIFETIME))
                .stream()
                .mapToInt(id -> Jdbc.update(connection, "delete from CH_PRESENTATION where ID_ = ? and CASE_ = ''", id))
                .sum();
    }
}
