package org.chancery.engine.inbox;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.task.InboxService.Column;
import org.chancery.engine.api.task.InboxService.FilterOptions;
import org.chancery.engine.api.task.InboxService.Jurisdiction;
import org.chancery.engine.api.task.InboxService.Step;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.inbox.IndexedTask.SegmentKey;
import org.chancery.engine.inbox.VisibleTasks.VisibleSegment;
import org.chancery.engine.organisation.TaskAssignment;
import org.chancery.engine.spi.form.FormField;

/** Derives the filter and sort options from the tasks that a user can see. */
record InboxFilterOptions(InboxLayoutCache layouts) {

    FilterOptions collect(Actor actor, List<VisibleSegment> segments) {
        Map<String, Step> steps = new TreeMap<>();
        Map<String, Jurisdiction> places = new TreeMap<>();
        Map<String, String> services = new TreeMap<>();
        for (VisibleSegment visible : segments) {
            SegmentKey kind = visible.segment().key();
            UserTaskService.Task task = visible.segment().tasks().getFirst().task;
            steps.putIfAbsent(
                    kind.service() + " " + kind.element(),
                    new Step(kind.service(), task.definitionId(), kind.element(), task.name()));
            services.put(kind.caseDefinition(), kind.service());
            if (!kind.jurisdiction().isEmpty()) {
                String field = layouts.jurisdiction(kind.caseDefinition()).orElse("");
                places.putIfAbsent(
                        kind.jurisdiction(), new Jurisdiction(kind.jurisdiction(), kind.caseDefinition(), field));
            }
        }
        Map<String, Column> columns = new LinkedHashMap<>();
        services.forEach((definition, service) -> layouts.columns(definition)
                .forEach(field ->
                        columns.putIfAbsent(service + " " + field.key(), toColumn(service, definition, field))));
        return new FilterOptions(
                List.copyOf(steps.values()),
                List.copyOf(places.values()),
                List.copyOf(columns.values()),
                TaskAssignment.departments(actor).stream().sorted().toList());
    }

    private static Column toColumn(String service, String definition, FormField field) {
        List<String> options = field.kind() == FormField.Kind.BOOLEAN
                ? List.of("true", "false")
                : field.options().stream().sorted().toList();
        return new Column(service, definition, field.key(), field.label(), options);
    }
}
