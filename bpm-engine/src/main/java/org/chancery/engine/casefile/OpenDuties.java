package org.chancery.engine.casefile;

import java.sql.Connection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.chancery.engine.identity.Duty;
import org.operaton.bpm.engine.task.Task;

/** Loads the candidates of many open tasks in one query. */
public final class OpenDuties {

    private record Offer(String task, String group, String person) {}

    private final Connection connection;

    /** @param connection the current transaction's connection */
    public OpenDuties(Connection connection) {
        this.connection = connection;
    }

    /** @return assignment by task id; a task completed concurrently has no candidates */
    public Map<String, Duty> of(List<Task> tasks) {
        return of(
                tasks.stream().collect(Collectors.toMap(Task::getId, task -> Optional.ofNullable(task.getAssignee()))));
    }

    /** @param tasks the assignee's person id by task id */
    public Map<String, Duty> of(Map<String, Optional<String>> tasks) {
        if (tasks.isEmpty()) {
            return Map.of();
        }
        String marks = String.join(", ", Collections.nCopies(tasks.size(), "?"));
        Map<String, List<Offer>> offers = Sql.ask(
                        connection,
                        "select TASK_ID_, GROUP_ID_, USER_ID_ from ACT_RU_IDENTITYLINK where TYPE_ = 'candidate'"
                                + " and TASK_ID_ in (" + marks + ")",
                        row -> new Offer(row.getString(1), row.getString(2), row.getString(3)),
                        tasks.keySet().toArray())
                .stream()
                .collect(Collectors.groupingBy(Offer::task));
        Map<String, Duty> duties = new HashMap<>();
        tasks.forEach((task, holder) -> duties.put(task, duty(offers.getOrDefault(task, List.of()), holder)));
        return duties;
    }

    private static Duty duty(List<Offer> offers, Optional<String> holder) {
        Set<String> groups = new TreeSet<>();
        Set<String> persons = new TreeSet<>();
        offers.forEach(offer -> {
            if (offer.group() != null) {
                groups.add(offer.group());
            } else {
                persons.add(offer.person());
            }
        });
        return new Duty(groups, persons, holder);
    }
}
