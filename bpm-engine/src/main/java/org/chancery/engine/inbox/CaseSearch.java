package org.chancery.engine.inbox;

import java.sql.Connection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.Cases.Summary;
import org.chancery.engine.Inboxes;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseNumbers;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.rights.CaseRights;

/** Finds open and ended cases by exact keys, so the cost does not grow with the number of cases. */
record CaseSearch(Transactions transactions, CaseRights rights) {

    /** Maximum number of matching cases, newest first, that are checked against the user's permissions. */
    private static final int NEWEST = 500;

    private static final Pattern NO_PART_OF_AN_ID = Pattern.compile("[^\\p{Graph}]");

    /** See {@link Inboxes#cases}. */
    List<Summary> find(Actor actor, String typed) {
        String plain = Search.plain(typed);
        if (plain.isEmpty()) {
            return List.of();
        }
        return transactions.run(connection -> {
            CaseTable cases = new CaseTable(connection);
            Stream<CaseFile> named = Stream.concat(
                            CaseNumbers.readings(plain).stream().map(cases::byNumber),
                            Stream.of(byId(connection, typed)))
                    .flatMap(Optional::stream)
                    .filter(file -> rights.publicSight(actor, file, cases).isPresent());
            // A match in a field that the user may not see would confirm a guess.
            Stream<CaseFile> hit = new TermTable(connection)
                    .find(plain, NEWEST).stream()
                            .map(one -> cases.byRoot(one.rootId())
                                    .filter(file -> rights.publicSight(actor, file, cases)
                                            .filter(sight -> sight.knows(one.field()))
                                            .isPresent()))
                            .flatMap(Optional::stream);
            return Stream.concat(named, hit)
                    .distinct()
                    .limit(Inboxes.MOST_FOUND)
                    .map(CaseFile::summary)
                    .toList();
        });
    }

    /** Finds a case by its process instance id or the id of a current or past task. */
    private static Optional<CaseFile> byId(Connection connection, String typed) {
        String id = NO_PART_OF_AN_ID.matcher(typed).replaceAll("").toLowerCase(Locale.ROOT);
        List<String> ofTask = Sql.ask(
                connection,
                "select ROOT_PROC_INST_ID_ from ACT_HI_TASKINST where ID_ = ? and ROOT_PROC_INST_ID_ is not null",
                row -> row.getString(1),
                id);
        return id.isEmpty()
                ? Optional.empty()
                : new CaseTable(connection).byRoot(ofTask.isEmpty() ? id : ofTask.getFirst());
    }
}
