package org.chancery.console.cases;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.form.CaseFieldsPanel;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.model.ServiceOutline;

/** Finds what has changed in a case since the previous round of a task. */
final class CaseChanges {

    private CaseChanges() {}

    /**
     * Returns the ledger entry to compare with: where the same task was last completed, or else where the applicant was
     * last asked for something that they have since supplied. Empty in the first round.
     */
    static Optional<Long> findBaseline(List<CaseService.Step> steps, String element, ServiceOutline outline) {
        Set<String> applicantTasks = outline.tasks().stream()
                .filter(task -> task.groups().isEmpty() && task.party().isEmpty())
                .map(ServiceOutline.Task::element)
                .collect(Collectors.toSet());
        Long previousRound = null;
        Long answered = null;
        Long asked = null;
        for (CaseService.Step step : steps) {
            boolean completed = step.transition().equals("completed");
            if (completed && step.element().equals(element)) {
                previousRound = step.leaf();
            } else if (applicantTasks.contains(step.element())) {
                asked = step.transition().equals("started") ? Long.valueOf(step.leaf()) : asked;
                answered = completed ? asked : answered;
            }
        }
        return Optional.ofNullable(previousRound == null ? answered : previousRound);
    }

    /** Returns the earlier values by the key of each field that differs now. A new field has no earlier values. */
    static Map<String, List<CaseService.Field>> compare(List<CaseService.Field> before, List<CaseService.Field> now) {
        Map<String, List<CaseService.Field>> earlier = byKey(before);
        Map<String, List<CaseService.Field>> current = byKey(now);
        return Stream.concat(earlier.keySet().stream(), current.keySet().stream())
                .distinct()
                .filter(key -> !values(earlier, key).equals(values(current, key)))
                .collect(Collectors.toMap(key -> key, key -> earlier.getOrDefault(key, List.of())));
    }

    static Map<String, List<CaseService.Field>> byKey(List<CaseService.Field> fields) {
        return fields.stream()
                .collect(Collectors.groupingBy(CaseFieldsPanel::key, LinkedHashMap::new, Collectors.toList()));
    }

    private static List<String> values(Map<String, List<CaseService.Field>> fields, String key) {
        return fields.getOrDefault(key, List.of()).stream()
                .flatMap(field -> field.value().stream())
                .filter(value -> !isBlank(value))
                .toList();
    }

    static boolean isBlank(String value) {
        return value.isEmpty() || value.equals("[]");
    }
}
