package org.chancery.engine.persistence;

import java.sql.Connection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.chancery.engine.organisation.TaskAssignment;
import org.chancery.engine.spi.sql.Jdbc;
import org.operaton.bpm.engine.task.Task;

/**
 * Loads the candidates of many open tasks in one query.
 *
 * @param connection the current transaction's connection
 */
public record TaskAssignmentRepository(Connection connection) {

    private record Candidate(String task, String group, String person) {}

    /** @return assignment by task id; a task completed concurrently has no candidates */
    public Map<String, TaskAssignment> findAll(List<Task> tasks) {
        return findAll(
                tasks.stream().collect(Collectors.toMap(Task::getId, task -> Optional.ofNullable(task.getAssignee()))));
    }

    /** @param tasks the assignee's person id by task id */
    public Map<String, TaskAssignment> findAll(Map<String, Optional<String>> tasks) {
        if (tasks.isEmpty()) {
            return Map.of();
        }
        String placeholders = Jdbc.placeholders(tasks.size());
        Map<String, List<Candidate>> candidates = Jdbc.query(
                        connection,
                        "select TASK_ID_, GROUP_ID_, USER_ID_ from ACT_RU_IDENTITYLINK where TYPE_ = 'candidate'"
                                + " and TASK_ID_ in (" + placeholders + ")",
                        row -> new Candidate(row.getString(1), row.getString(2), row.getString(3)),
                        tasks.keySet().toArray())
                .stream()
                .collect(Collectors.groupingBy(Candidate::task));
        Map<String, TaskAssignment> assignments = new HashMap<>();
        tasks.forEach((task, assignee) ->
                assignments.put(task, toAssignment(candidates.getOrDefault(task, List.of()), assignee)));
        return assignments;
    }

    private static TaskAssignment toAssignment(List<Candidate> candidates, Optional<String> assignee) {
        Set<String> groups = new TreeSet<>();
        Set<String> persons = new TreeSet<>();
        candidates.forEach(candidate -> {
            if (candidate.group() != null) {
                groups.add(candidate.group());
            } else {
                persons.add(candidate.person());
            }
        });
        return new TaskAssignment(groups, persons, assignee);
    }
}
