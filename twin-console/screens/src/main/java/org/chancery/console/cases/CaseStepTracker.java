package org.chancery.console.cases;

import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.OrderedList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.chancery.console.form.FieldValueFormatter;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.model.ServiceOutline;
import org.chancery.engine.api.model.ServiceOutline.Task;

/** Lists a case's progress in plain words, with one line per department. */
class CaseStepTracker extends OrderedList {

    private enum Progress {
        DONE,
        ACTIVE,
        WAITING
    }

    private final transient ModelTextCache texts;

    CaseStepTracker(ModelTextCache texts) {
        this.texts = texts;
        addClassName("step-tracker");
    }

    void show(CaseService.View view, BpmnElementClassifier elements) {
        removeAll();
        ServiceOutline outline = texts.outline(view.definitionId());
        addLine(getTranslation(outline.hasApplicant() ? "tracker.received" : "tracker.opened"), "", Progress.DONE);
        Predicate<Task> active = task -> view.tokens().contains(task.element());
        Predicate<Task> started = active.or(task -> view.passed().contains(task.element()));
        Map<String, List<Task>> byPerformer = outline.tasks().stream()
                .filter(started)
                .collect(Collectors.groupingBy(task -> performer(view, task), LinkedHashMap::new, Collectors.toList()));
        byPerformer.forEach((performer, tasks) -> addLine(
                performer,
                tasks.stream().map(task -> describe(view, task)).collect(Collectors.joining(" → ")),
                tasks.stream().anyMatch(active) ? Progress.ACTIVE : Progress.DONE));
        if (outline.tasks().stream().noneMatch(active)) { // an automatic step, or a called process
            view.tokens().stream()
                    .filter(token -> !elements.isPassive(token))
                    .flatMap(token -> texts.findElementName(view.definitionId(), token, getLocale()).stream())
                    .forEach(name -> addLine(name, "", Progress.ACTIVE));
        }
        if (view.summary().ended().isEmpty() && !CaseOutcomePanel.hasOutcome(view.summary())) {
            outline.tasks().stream()
                    .filter(task -> !task.groups().isEmpty())
                    .map(task -> performer(view, task))
                    .distinct()
                    .filter(performer -> !byPerformer.containsKey(performer))
                    .forEach(performer -> addLine(performer, "", Progress.WAITING));
        }
    }

    private String performer(CaseService.View view, Task task) {
        if (task.groups().isEmpty()) {
            return task.party()
                    .map(party -> texts.partyName(view.definitionId(), party, getLocale()))
                    .orElseGet(() -> getTranslation("tracker.applicant"));
        }
        return task.groups().stream()
                .map(group ->
                        group.contains("{") ? getTranslation("tracker.office") : Widgets.departmentName(this, group))
                .collect(Collectors.joining(getTranslation("list.and")));
    }

    /** Names a task and, once it is done, what was decided in it. */
    private String describe(CaseService.View view, Task task) {
        String name = texts.findElementName(view.definitionId(), task.element(), getLocale())
                .orElse("");
        FieldValueFormatter values =
                new FieldValueFormatter(texts.get(view.definitionId(), getLocale()), this::getTranslation);
        String decided = view.fields().stream()
                .filter(field -> task.decisions().contains(field.name()))
                .flatMap(field -> field.value().map(value -> values.format(field.name(), value)).stream())
                .collect(Collectors.joining(getTranslation("list.and")));
        return decided.isEmpty() || view.tokens().contains(task.element())
                ? name
                : getTranslation("list.member", name, decided);
    }

    private void addLine(String name, String detail, Progress progress) {
        ListItem line = new ListItem(
                Widgets.span("step-name", name),
                Widgets.span("step-detail", detail),
                Widgets.span(
                        progress == Progress.ACTIVE ? "tag" : "step-state", getTranslation("tracker." + progress)));
        line.getElement().setAttribute("data-progress", progress.name());
        add(line);
    }
}
