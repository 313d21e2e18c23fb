package org.chancery.engine.archive;

import java.time.Instant;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ibatis.reflection.MetaObject;
import org.apache.ibatis.reflection.SystemMetaObject;

/**
 * The filters of an Operaton history query that limit which cases can match it.
 *
 * @param ids ids of process instances, tasks or activity instances, of which a result must have one
 * @param entryIds ids of variables or log entries, of which a result must have one
 * @param caseNumbers business keys, of which a result must have one
 * @param since a time at or after which a result must have changed
 * @param running whether a result must belong to a running process
 */
record HistoryQueryScope(
        List<String> ids, List<String> entryIds, List<String> caseNumbers, Optional<Instant> since, boolean running) {

    private static final List<String> IDS = List.of(
            "processInstanceId",
            "processInstanceIds",
            "rootProcessInstanceId",
            "superProcessInstanceId",
            "subProcessInstanceId",
            "taskId",
            "taskIds",
            "activityInstanceId");
    private static final List<String> ENTRY_IDS = List.of(
            "variableId", "variableInstanceId", "detailId", "id", "historicJobLogId", "historicExternalTaskLogId");
    private static final List<String> CASE_NUMBERS =
            List.of("businessKey", "businessKeyIn", "processInstanceBusinessKey", "processInstanceBusinessKeys");
    private static final List<String> SINCE = List.of(
            "startedAfter",
            "finishedAfter",
            "occurredAfter",
            "timestampAfter",
            "dateAfter",
            "createTimeAfter",
            "endTimeAfter",
            "createdAfter",
            "evaluatedAfter");
    private static final List<String> RUNNING = List.of("unfinished", "processUnfinished");

    /** Reads the filters from a query's fields. Other commands, such as reports, are not limited. */
    static HistoryQueryScope of(Object command) {
        MetaObject fields = SystemMetaObject.forObject(command);
        return new HistoryQueryScope(
                firstFilter(fields, IDS),
                firstFilter(fields, ENTRY_IDS),
                firstFilter(fields, CASE_NUMBERS),
                values(fields, SINCE).map(date -> ((Date) date).toInstant()).max(Instant::compareTo),
                values(fields, RUNNING).anyMatch(Boolean.TRUE::equals));
    }

    private static List<String> firstFilter(MetaObject fields, List<String> names) {
        return values(fields, names)
                .map(value -> switch (value) {
                    case Collection<?> many ->
                        many.stream().map(String::valueOf).toList();
                    case String[] many -> List.of(many);
                    default -> List.of(value.toString());
                })
                .filter(filter -> !filter.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private static Stream<Object> values(MetaObject fields, List<String> names) {
        return names.stream().filter(fields::hasGetter).flatMap(name -> Stream.ofNullable(fields.getValue(name)));
    }
}
