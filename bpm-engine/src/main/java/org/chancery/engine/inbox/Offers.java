package org.chancery.engine.inbox;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.chancery.engine.Actor;
import org.chancery.engine.Inboxes.Choices;
import org.chancery.engine.Inboxes.Column;
import org.chancery.engine.Inboxes.Place;
import org.chancery.engine.Inboxes.Step;
import org.chancery.engine.Tasks;
import org.chancery.engine.form.FormField;
import org.chancery.engine.identity.Duty;
import org.chancery.engine.inbox.OpenTask.Kind;
import org.chancery.engine.inbox.Sight.Seen;

/** Derives the filter and sort options from the tasks that a user can see. */
record Offers(Layouts layouts) {

    Choices of(Actor actor, List<Seen> piles) {
        Map<String, Step> steps = new TreeMap<>();
        Map<String, Place> places = new TreeMap<>();
        Map<String, String> services = new TreeMap<>();
        for (Seen seen : piles) {
            Kind kind = seen.pile().kind();
            Tasks.Task task = seen.pile().tasks().getFirst().task;
            steps.putIfAbsent(
                    kind.service() + " " + kind.element(),
                    new Step(kind.service(), task.definitionId(), kind.element(), task.name()));
            services.put(kind.caseDefinition(), kind.service());
            if (!kind.jurisdiction().isEmpty()) {
                String field = layouts.jurisdiction(kind.caseDefinition()).orElse("");
                places.putIfAbsent(kind.jurisdiction(), new Place(kind.jurisdiction(), kind.caseDefinition(), field));
            }
        }
        Map<String, Column> columns = new LinkedHashMap<>();
        services.forEach((definition, service) -> layouts.columns(definition)
                .forEach(
                        field -> columns.putIfAbsent(service + " " + field.key(), column(service, definition, field))));
        return new Choices(
                List.copyOf(steps.values()),
                List.copyOf(places.values()),
                List.copyOf(columns.values()),
                Duty.departments(actor).stream().sorted().toList());
    }

    private static Column column(String service, String definition, FormField field) {
        List<String> options = field.kind() == FormField.Kind.BOOLEAN
                ? List.of("true", "false")
                : field.options().stream().sorted().toList();
        return new Column(service, definition, field.key(), field.label(), options);
    }
}
