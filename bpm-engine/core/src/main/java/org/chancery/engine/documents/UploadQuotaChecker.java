package org.chancery.engine.documents;

import java.sql.Connection;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.document.DocumentPolicy;
import org.chancery.engine.persistence.CaseArchive;
import org.chancery.engine.spi.sql.Jdbc;

/**
 * Enforces upload quotas. The applicant and each organisation have separate document limits per case, so none can crowd
 * out another. Applicants also have a yearly byte limit. Thread-safe.
 */
final class UploadQuotaChecker {

    private static final Duration YEAR = Duration.ofDays(365);

    private final DocumentPolicy rules;
    private final Clock clock;
    private final Map<String, CompletableFuture<Void>> uploads = new ConcurrentHashMap<>();

    UploadQuotaChecker(DocumentPolicy rules, Clock clock) {
        this.rules = rules;
        this.clock = clock;
    }

    /** Serialises a person's uploads. Concurrent ones would all pass the check before any is counted. */
    <T> T runSerially(String person, Supplier<T> attach) {
        CompletableFuture<Void> own = new CompletableFuture<>();
        CompletableFuture<Void> previous = uploads.put(person, own);
        try {
            if (previous != null) {
                previous.join();
            }
            return attach.get();
        } finally {
            uploads.remove(person, own);
            own.complete(null);
        }
    }

    /** @throws NotPermitted if the upload would exceed a quota */
    void check(Connection connection, CaseViewer author, int size) {
        long used = DocumentRow.findByCase(connection, author.caseNumber()).stream()
                .filter(row -> author.isParticipant(row.by()) ? author.is(row.by()) : row.isFromOrganisationOf(author))
                .count();
        if (used >= rules.maxPerCase()) {
            throw !author.staff()
                    ? new NotPermitted("document.too-many", Map.of("most", rules.maxPerCase()))
                    : new NotPermitted("document.too-many-of-office", Map.of("most", rules.maxPerCase()));
        }
        if (!author.staff()) {
            long remaining = rules.quota().bytesPerYear()
                    - bytesUploadedInYear(connection, author.actor().personId());
            if (size > remaining) {
                throw new NotPermitted("document.quota-exceeded", Map.of("left", Math.max(0, remaining) / 1024));
            }
        }
    }

    private long bytesUploadedInYear(Connection connection, String person) {
        return CaseArchive.of(connection)
                .query(projection -> Jdbc.number(
                        projection,
                        "select coalesce(sum(d.SIZE_), 0) from (select NUMBER_ from CH_CASE where APPLICANT_ = ?"
                                + " union all select CASE_NUMBER_ from CH_PARTY where PERSON_ID_ = ?) c"
                                + " join CH_DOCUMENT d on d.CASE_NUMBER_ = c.NUMBER_ where d.BY_ = ? and d.AT_ > ?",
                        person,
                        person,
                        person,
                        clock.instant().minus(YEAR)));
    }
}
