package org.chancery.engine.spi.cases;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The history of open and archived cases. It is rebuilt from the case's records in the ledger, so decisions may rely on
 * it. It lacks the current transaction's changes. The caller checks permissions.
 */
public interface CaseHistoryReader {

    /**
     * An activity instance of a root process that was active at a given time.
     *
     * @param due its task's due date, unless that is one of the case's deadlines
     */
    record OpenActivity(String id, String parent, String element, Optional<Instant> due) {}

    /** A person or a group that has or had a task; the other is {@code null}. */
    record Participant(@Nullable String person, @Nullable String group) {}

    /** Returns the latest values of a root process instance's variables, which may be {@code null}. */
    Map<String, @Nullable Object> findVariables(String rootId);

    /** Returns a mutable map of the variables of a root process instance that are stored as text. */
    Map<String, String> findTextVariables(String rootId);

    /** Returns each text that a variable of a root process instance has had, and when it was first set, oldest first. */
    Map<String, Instant> findValues(String rootId, String name);

    List<Participant> findParticipants(String rootId);

    /**
     * Returns the active activity instances of a case's root process.
     *
     * @param moment empty for now
     */
    List<OpenActivity> findOpenActivities(CaseEntity caseEntity, Optional<Instant> moment);

    /**
     * Returns the table and condition for the activity instances {@code r} of one step in the
     * {@linkplain ProjectionReader#query projection}. The parameters are the definition id and the element id.
     * {@code START_TIME_} and {@code END_TIME_} are epoch microseconds.
     */
    String stepsSql();

    /** Returns the condition for a cancelled activity instance in {@link #stepsSql}. */
    String cancelledSql();

    /**
     * Like {@link #stepsSql}, for the tokens {@code r} of one definition in the database, whose element is
     * {@code r.ACT_ID_}. Unlike the history, it includes tokens whose job is waiting or failing before the step.
     */
    String tokensSql();

    /** Like {@link #tokensSql}, for the incidents {@code i}, whose element is {@code i.ACTIVITY_ID_}. */
    String incidentsSql();
}
