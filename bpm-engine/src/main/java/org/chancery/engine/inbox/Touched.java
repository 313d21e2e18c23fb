package org.chancery.engine.inbox;

import java.sql.Connection;
import java.util.HashSet;
import java.util.Set;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.image.RowImage;

/** Which tasks and cases some records have changed, by their row images: these miss no way in. */
final class Touched {

    private final Set<String> tasks = new HashSet<>();
    private final Set<String> cases = new HashSet<>();
    private final Set<String> erasures = new HashSet<>();

    void add(PrivatePart record) {
        cases.addAll(record.cases()); // for its variables, whose images name no case
        for (RowImage image : record.images()) {
            switch (image.table().name()) {
                case "ACT_RU_TASK" -> tasks.add((String) image.key()[0]);
                case "ACT_RU_IDENTITYLINK" -> {
                    // Of a candidate that goes the image has only the key; the engine then updates the task too.
                    if (image.value("TASK_ID_") instanceof String task) {
                        tasks.add(task);
                    }
                }
                case "CH_CASE", "CH_FIELD" -> cases.add((String) image.key()[0]);
                case "CH_ERASURE" -> erasures.add((String) image.key()[0]);
                default -> {}
            }
        }
    }

    /** The tasks that have to be read again; some may be new, some gone. */
    Set<String> taskIds(Connection connection, Piles piles) {
        Set<String> numbers = new HashSet<>(cases);
        // An applicant has one key for all their cases.
        erasures.forEach(erasure -> numbers.addAll(Sql.ask(
                connection,
                "select CASE_NUMBER_ from CH_ERASURE where ID_ = ? union select c.NUMBER_ from CH_ERASURE e"
                        + " join CH_CASE c on c.APPLICANT_ = e.PERSON_ID_ where e.ID_ = ?",
                row -> row.getString(1),
                erasure,
                erasure)));
        Set<String> ids = new HashSet<>(tasks);
        numbers.forEach(number -> ids.addAll(piles.idsOfCase(number)));
        return ids;
    }
}
