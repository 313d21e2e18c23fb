package org.chancery.engine.papers;

import java.sql.Connection;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.chancery.engine.DocumentRules;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.casefile.Sql;

/**
 * Enforces upload quotas. The applicant and each organisation have separate document limits per case, so none can crowd
 * out another. Applicants also have a yearly byte limit. Thread-safe.
 */
final class Room {

    private static final Duration YEAR = Duration.ofDays(365);

    private final DocumentRules rules;
    private final Clock clock;
    private final Map<String, CompletableFuture<Void>> attaching = new ConcurrentHashMap<>();

    Room(DocumentRules rules, Clock clock) {
        this.rules = rules;
        this.clock = clock;
    }

    /** Serialises a person's uploads. Concurrent ones would all pass the check before any is counted. */
    <T> T inTurn(String person, Supplier<T> attach) {
        CompletableFuture<Void> own = new CompletableFuture<>();
        CompletableFuture<Void> before = attaching.put(person, own);
        try {
            if (before != null) {
                before.join();
            }
            return attach.get();
        } finally {
            attaching.remove(person, own);
            own.complete(null);
        }
    }

    /** @throws NotPermitted if the upload would exceed a quota */
    void require(Connection connection, Reader author, int size) {
        long taken = DocumentRow.of(connection, author.number()).stream()
                .filter(row -> row.isHandedIn(author.file()) ? author.isApplicant() : row.isOfOffice(author))
                .count();
        if (taken >= rules.perCase()) {
            throw author.isApplicant()
                    ? new NotPermitted("paper.too-many", Map.of("most", rules.perCase()))
                    : new NotPermitted("paper.too-many-of-office", Map.of("most", rules.perCase()));
        }
        if (author.isApplicant()) {
            long left = rules.allowance().bytesPerYear()
                    - handedIn(connection, author.file().applicant());
            if (size > left) {
                throw new NotPermitted("paper.no-room", Map.of("left", Math.max(0, left) / 1024));
            }
        }
    }

    private long handedIn(Connection connection, String applicant) {
        return Sql.ask(
                        connection,
                        "select coalesce(sum(d.SIZE_), 0) from CH_CASE c"
                                + " join CH_DOCUMENT d on d.CASE_NUMBER_ = c.NUMBER_"
                                + " where c.APPLICANT_ = ? and d.BY_ = c.APPLICANT_ and d.AT_ > ?",
                        row -> row.getLong(1),
                        applicant,
                        clock.instant().minus(YEAR))
                .getFirst();
    }
}
