package org.chancery.engine.inbox;

import java.sql.Connection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService.Summary;
import org.chancery.engine.api.task.InboxService;
import org.chancery.engine.api.value.TypedText;
import org.chancery.engine.authorization.CaseAccessPolicy;
import org.chancery.engine.persistence.CaseArchive;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.persistence.CaseNumberGenerator;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.sql.TransactionRunner;

/** Finds open and ended cases by exact keys, so the cost does not grow with the number of cases. */
record CaseSearch(TransactionRunner transactions, CaseAccessPolicy rights) {

    /** Maximum number of matching cases, newest first, that are checked against the user's permissions. */
    private static final int MAX_CANDIDATES = 500;

    private static final Pattern NON_ID_CHARACTER = Pattern.compile("[^\\p{Graph}]");

    /** See {@link InboxService#searchCases}. */
    List<Summary> find(Actor actor, String query) {
        String normalized = TypedText.toSearchTerm(query);
        if (normalized.isEmpty()) {
            return List.of();
        }
        return transactions.run(database -> CaseArchive.of(database).query(connection -> {
            CaseRepository cases = new CaseRepository(connection);
            Stream<CaseEntity> byIdentifier = Stream.concat(
                            CaseNumberGenerator.restoreHyphens(normalized).stream()
                                    .map(cases::findByNumber),
                            Stream.of(findById(connection, query)))
                    .flatMap(Optional::stream)
                    .filter(file -> rights.baseVisibility(actor, file, cases).isPresent());
            // A match in a field that the user may not see would confirm a guess.
            Stream<CaseEntity> byTerm = new SearchTermRepository(connection)
                    .find(normalized, MAX_CANDIDATES).stream()
                            .map(one -> cases.findByRoot(one.rootId())
                                    .filter(file -> rights.baseVisibility(actor, file, cases)
                                            .filter(visibility -> visibility.canSee(one.field()))
                                            .isPresent()))
                            .flatMap(Optional::stream);
            return Stream.concat(byIdentifier, byTerm)
                    .distinct()
                    .limit(InboxService.MAX_SEARCH_RESULTS)
                    .map(CaseEntity::summary)
                    .toList();
        }));
    }

    /** Finds a case by its process instance id or the id of a current or past task. */
    private static Optional<CaseEntity> findById(Connection connection, String query) {
        String id = NON_ID_CHARACTER.matcher(query).replaceAll("").toLowerCase(Locale.ROOT);
        String rootId = CaseHistoryService.findRootOfTask(connection, id).orElse(id);
        return id.isEmpty() ? Optional.empty() : new CaseRepository(connection).findByRoot(rootId);
    }
}
