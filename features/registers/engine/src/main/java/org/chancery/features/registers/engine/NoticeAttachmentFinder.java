package org.chancery.features.registers.engine;

import java.sql.Connection;
import java.time.LocalDate;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.spi.module.CaseRuntime.StoredDocument;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.features.registers.RegisterService.Change;
import org.chancery.ledger.Sha256;

/**
 * Finds the document whose SHA-256 a public notice names. No table has the hashes of documents, so this reads some
 * documents of the case that wrote the hash, and remembers their hashes in memory. Thread-safe.
 */
final class NoticeAttachmentFinder {

    /** How far back in an entry's history one request looks for the version that wrote the hash. */
    private static final int MAX_VERSIONS = 100;

    /** How many documents one request may read. */
    private static final int MAX_DOCUMENTS = 10;

    private static final int MAX_CACHED_HASHES = 10_000;

    private final ModuleContext context;

    /** By document id. Withdrawals and erasures are checked before this is consulted. */
    private final Map<String, String> hashes = Collections.synchronizedMap(new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, String> eldest) {
            return size() > MAX_CACHED_HASHES;
        }
    });

    NoticeAttachmentFinder(ModuleContext context) {
        this.context = context;
    }

    /** Reads the documents after its transaction has ended, so that it holds no lock meanwhile. */
    Optional<StoredDocument> find(String register, String key, int version, String field, LocalDate today) {
        record Candidates(Object hash, List<StoredDocument> documents) {}
        return context.transactions()
                .run(connection -> Optional.of(new EntryRepository(connection, register))
                        .filter(entries -> isAttachment(connection, register, field) && !isClosed(entries, key, today))
                        .flatMap(entries -> findOrigin(entries, key, version, field))
                        .filter(origin -> origin.change() != Change.LOAD)
                        .map(origin -> new Candidates(
                                origin.values().get(field),
                                context.runtime().findDocuments(connection, origin.source(), MAX_DOCUMENTS))))
                .flatMap(candidates -> candidates.documents().stream()
                        .filter(document -> hashOf(document).equals(Optional.of(candidates.hash())))
                        .findFirst());
    }

    /** Only an open register can have notices. */
    private static boolean isAttachment(Connection connection, String register, String field) {
        return new DeclarationRepository(connection)
                .find(register)
                .flatMap(declared -> declared.declaration().notice())
                .filter(notice -> notice.attachments().contains(field))
                .isPresent();
    }

    private static boolean isClosed(EntryRepository entries, String key, LocalDate today) {
        return entries.find(key, today, Optional.empty())
                .filter(EntryVersion::closed)
                .isPresent();
    }

    /** Returns the version that wrote the field's value, which every version up to the given one has kept. */
    private static Optional<EntryVersion> findOrigin(EntryRepository entries, String key, int version, String field) {
        List<EntryVersion> history = entries.history(key, version + 1, MAX_VERSIONS + 1);
        List<EntryVersion> unchanged = history.stream()
                .takeWhile(entry -> !entry.closed()
                        && entry.values().get(field) instanceof String hash
                        && hash.equals(history.getFirst().values().get(field)))
                .toList();
        return unchanged.isEmpty()
                        || unchanged.size() > MAX_VERSIONS
                        || history.getFirst().version() != version
                ? Optional.empty()
                : Optional.of(unchanged.getLast());
    }

    private Optional<String> hashOf(StoredDocument document) {
        return Optional.ofNullable(hashes.get(document.id())).or(() -> {
            Optional<String> hash = document.content().get().map(Sha256::hex);
            hash.ifPresent(found -> hashes.put(document.id(), found));
            return hash;
        });
    }
}
