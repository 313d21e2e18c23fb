package org.chancery.engine.inbox;

import java.sql.Connection;
import java.util.HashSet;
import java.util.Set;
import org.chancery.engine.gate.PrivatePart;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.spi.sql.Jdbc;

/** The tasks and cases that a set of records changed. Derived from row images, which cover every entry point. */
final class TaskChangeSet {

    private final Set<String> tasks = new HashSet<>();
    private final Set<String> cases = new HashSet<>();
    private final Set<String> erasures = new HashSet<>();

    void add(PrivatePart record) {
        cases.addAll(record.cases()); // covers variables, whose images do not identify the case
        for (RowImage image : record.images()) {
            switch (image.table().name()) {
                case "ACT_RU_TASK" -> tasks.add((String) image.key()[0]);
                case "ACT_RU_IDENTITYLINK" -> {
                    // The image of a deleted candidate has only the key, but the engine then also updates the task.
                    if (image.value("TASK_ID_") instanceof String task) {
                        tasks.add(task);
                    }
                }
                case "CH_CASE", "CH_FIELD", "CH_PARTY" -> cases.add((String) image.key()[0]);
                case "CH_ERASURE" -> erasures.add((String) image.key()[0]);
                default -> {}
            }
        }
    }

    /** Returns the tasks to reload, including created and deleted ones. */
    Set<String> taskIds(Connection connection, TaskIndex index) {
        Set<String> numbers = new HashSet<>(cases);
        // An applicant has one key for all their cases.
        erasures.forEach(erasure -> numbers.addAll(Jdbc.strings(
                connection,
                "select CASE_NUMBER_ from CH_ERASURE where ID_ = ? union select c.NUMBER_ from CH_ERASURE e"
                        + " join CH_CASE c on c.APPLICANT_ = e.PERSON_ID_ where e.ID_ = ?",
                erasure,
                erasure)));
        Set<String> ids = new HashSet<>(tasks);
        numbers.forEach(number -> ids.addAll(index.findIdsByCase(number)));
        return ids;
    }
}
