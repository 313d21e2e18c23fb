package org.chancery.console.cases;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.NativeDetails;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.documents.DocumentChecklistPanel;
import org.chancery.console.form.CaseFieldsPanel;
import org.chancery.console.form.FieldValueFormatter;
import org.chancery.console.form.TaskForm;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.cases.CaseService.Field;
import org.chancery.engine.api.model.ServiceOutline;
import org.chancery.engine.api.model.ServiceOutline.Source;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.printing.PrintService;
import org.chancery.engine.api.task.FieldAnnotation;
import org.chancery.engine.api.task.UserTaskService;
import tools.jackson.databind.json.JsonMapper;

/**
 * Summarises a case for one of its tasks: its documents, problems and other findings, the application, then earlier steps. It has the
 * form's read-only fields and, for staff, whatever else the engine lets them see of the case.
 */
public class TaskSummaryPanel extends Div {

    private final transient TaskForm form;
    private final transient ServiceOutline outline;
    private final transient ModelTextCache texts;
    private final transient UserTaskService.Detail detail;
    private transient FieldValueFormatter values;
    private final CaseFieldsPanel fieldsPanel;
    private final transient Map<String, List<Field>> fields = new LinkedHashMap<>();
    private final transient Map<String, KeyValueList> sections = new LinkedHashMap<>();
    private final UnorderedList problems = Widgets.styled(new UnorderedList(), "task-problems");
    private final KeyValueList passed = new KeyValueList();
    private transient Map<String, List<Field>> changed = Map.of();

    private TaskSummaryPanel(ModelTextCache texts, UserTaskService.Detail detail, TaskForm form) {
        this.texts = texts;
        this.detail = detail;
        this.form = form;
        this.outline = texts.outline(detail.task().definitionId());
        this.fieldsPanel = new CaseFieldsPanel(texts);
        addClassName("task-summary");
    }

    /** Summarises a sandbox's case from what the task's user may see of it; an applicant gets no view. */
    TaskSummaryPanel(
            ModelTextCache texts,
            UserTaskService.Detail detail,
            TaskForm form,
            Optional<CaseService.View> view,
            List<CaseService.Step> steps) {
        this(texts, detail, form);
        collectValues(view);
        summarise(view, steps);
    }

    public TaskSummaryPanel(
            Engine engine,
            ModelTextCache texts,
            UserTaskService.Detail detail,
            TaskForm form,
            DocumentChecklistPanel checklist) {
        this(texts, detail, form);
        Optional<CaseService.View> view = Optional.empty();
        List<CaseService.Step> steps = List.of();
        String number = detail.task().caseNumber();
        if (!number.isEmpty() && CurrentUser.actor().hasAnyRole(Actor.Role.CLERK, Actor.Role.SUPERVISOR)) {
            try {
                CaseService.View now = engine.cases().view(CurrentUser.actor(), number);
                steps = engine.cases().auditTrail(CurrentUser.actor(), number);
                changed = CaseChanges.findBaseline(steps, detail.task().element(), outline)
                        .map(leaf -> engine.cases().view(CurrentUser.actor(), number, leaf))
                        .map(before -> CaseChanges.compare(before.fields(), now.fields()))
                        .orElse(Map.of());
                view = Optional.of(now);
            } catch (EngineException.NotFound hidden) {
                steps = List.of(); // an assignee may lack access to the case, and then sees only the form's fields
            } catch (EngineException unavailable) {
                add(MessageBanner.problem(
                        getTranslation("summary.incomplete"), getTranslation("summary.incomplete.text")));
            }
        }
        collectValues(view);
        warnOfMissingFonts(engine.service(PrintService.class));
        fields.keySet().removeAll(checklist.fields());
        add(checklist);
        summarise(view, steps);
    }

    private void collectValues(Optional<CaseService.View> view) {
        view.ifPresent(known -> fields.putAll(CaseChanges.byKey(known.fields())));
        // A called process has its own texts, which do not cover the caller's fields and steps.
        Map<String, String> labels = new HashMap<>(form.texts());
        view.ifPresent(root -> texts.get(root.definitionId(), getLocale()).forEach(labels::putIfAbsent));
        values = new FieldValueFormatter(labels, this::getTranslation);
        form.readOnlyKeys().forEach(key -> putFormValue(key, detail.values().get(key)));
    }

    private void summarise(Optional<CaseService.View> view, List<CaseService.Step> steps) {
        KeyValueList findings = section(getTranslation("case.findings"));
        addSender(section(getTranslation("case.application")), steps);
        fields.keySet().removeAll(form.inputKeys());
        detail.annotations().forEach(this::addAnnotation);
        List<String> hidden = addFields(view);
        addDecisions(findings, steps);
        render(findings, hidden);
    }

    /** Names the public body whose account opened the case. Unlike a name in the form, nobody can choose it. */
    private void addSender(KeyValueList application, List<CaseService.Step> steps) {
        steps.stream()
                .limit(1)
                .map(CaseService.Step::organisation)
                .filter(code -> !code.isEmpty() && !code.equals(Actor.PUBLIC))
                .forEach(code ->
                        application.addItem(getTranslation("summary.sender"), Widgets.departmentName(this, code)));
    }

    /** Lists a warning among the problems, and an entry in a section of its own. */
    private void addAnnotation(FieldAnnotation annotation) {
        String label = values.texts().getOrDefault("field." + annotation.field(), annotation.field());
        if (annotation.warning()) {
            problems.add(new ListItem(values.texts().getOrDefault("warning." + annotation.field(), label)));
        }
        if (annotation.showsEntry() && annotation.entry().isEmpty()) {
            String expected = values.texts().get("absent." + annotation.field());
            if (expected == null) {
                problems.add(new ListItem(getTranslation("summary.no-entry", label)));
            } else {
                section(getTranslation("summary.entry", label)).addItem(label, expected);
            }
        }
        annotation.entry().filter(entry -> !entry.columns().isEmpty()).ifPresent(entry -> {
            boolean fromPack = !entry.definitionId().isEmpty();
            Map<String, String> own = fromPack ? texts.get(entry.definitionId(), getLocale()) : Map.of();
            FieldValueFormatter formatter = new FieldValueFormatter(own, this::getTranslation);
            KeyValueList list = section(getTranslation("summary.entry", label));
            entry.columns()
                    .forEach(column -> list.addItem(
                            fromPack
                                    ? own.getOrDefault("field." + column.key(), column.label())
                                    : getTranslation(column.label()),
                            formatter.render(column.key(), toText(column.value()))));
        });
    }

    /** Tells a clerk, before they decide, that a document with one of these values would have to wait. */
    private void warnOfMissingFonts(PrintService printing) {
        if (CurrentUser.actor().belongsToPublic()) {
            return;
        }
        String missing = printing.findMissingCharacters(fields.values().stream()
                .flatMap(List::stream)
                .flatMap(field -> field.value().stream())
                .collect(Collectors.joining(" ")));
        if (!missing.isEmpty()) {
            add(Widgets.styled(
                    MessageBanner.note(
                            getTranslation("summary.no-font"), getTranslation("summary.no-font.text", missing)),
                    "missing-font"));
        }
    }

    /** The form's value wins over the case's, because it may be local to the task. */
    private void putFormValue(String key, Object value) {
        if (fields.getOrDefault(key, List.of()).stream().noneMatch(field -> field.state() == Field.State.ERASED)) {
            Field.Verification verification = fields.getOrDefault(key, List.of()).stream()
                    .map(Field::verification)
                    .reduce((one, other) -> one == other ? one : Field.Verification.TYPED) // a list has one tag
                    .orElse(Field.Verification.NOT_APPLICABLE);
            fields.put(
                    key,
                    List.of(new Field(key, Map.of(), Optional.of(toText(value)), Field.State.SHOWN, verification)));
        }
    }

    private static String toText(Object value) {
        return switch (value) {
            case null -> "";
            case Collection<?> list -> JsonMapper.shared().writeValueAsString(list);
            case Map<?, ?> members -> toText(List.of(members));
            case BigDecimal decimal -> decimal.toPlainString();
            default -> value.toString();
        };
    }

    /** @return the labels of the fields whose values the user may not see */
    private List<String> addFields(Optional<CaseService.View> view) {
        changed.forEach((key, before) -> {
            if (isChanged(key) && !form.inputKeys().contains(key)) {
                fields.putIfAbsent(key, List.of()); // it was cleared
            }
        });
        List<String> hidden = new ArrayList<>();
        for (String key : fields.keySet().stream()
                .sorted(Comparator.comparing(key -> !isChanged(key)))
                .toList()) {
            List<Field> entries = fields.get(key);
            String value = entries.stream()
                    .flatMap(field -> field.value().stream())
                    .findFirst()
                    .orElse("");
            String problem = "problem." + key + ".";
            if (!entries.isEmpty() && entries.stream().allMatch(field -> field.state() == Field.State.HIDDEN)) {
                hidden.add(label(key));
            } else if (form.texts().containsKey(problem + value)) {
                problems.add(new ListItem(form.texts().get(problem + value)));
            } else if (!value.isEmpty() && form.texts().keySet().stream().anyMatch(text -> text.startsWith(problem))) {
                addRow(passed, key);
            } else if (isChanged(key)
                    || entries.stream()
                            .anyMatch(field ->
                                    field.value().filter(CaseChanges::isBlank).isEmpty())) {
                addRow(section(heading(view, key)), key);
            }
        }
        return hidden;
    }

    /** Findings are left out: they are computed again in every round. */
    private boolean isChanged(String key) {
        return changed.containsKey(key) && outline.source(key) != Source.COMPUTED;
    }

    private String heading(Optional<CaseService.View> view, String key) {
        return view.map(known -> fieldsPanel.heading(known, key))
                .orElseGet(() -> getTranslation(
                        outline.source(key) == Source.APPLICATION ? "case.application" : "case.findings"));
    }

    private String label(String key) {
        return Optional.ofNullable(form.texts().get("field." + key))
                .or(() -> fields.get(key).stream()
                        .map(field -> ModelTextCache.localize(field.labels(), getLocale()))
                        .findFirst())
                .orElse(key);
    }

    private void addRow(KeyValueList list, String key) {
        Div value = renderValues(fields.get(key));
        if (isChanged(key)) {
            value.addClassName("changed");
            value.add(Widgets.box(
                    "earlier-value", new Span(getTranslation("summary.was")), renderValues(changed.get(key))));
        }
        detail.annotations().stream()
                .filter(annotation -> annotation.field().equals(key))
                .forEach(annotation -> {
                    value.setClassName("warned", annotation.warning());
                    annotation
                            .entry()
                            .filter(entry -> !entry.names().isEmpty())
                            .ifPresent(entry -> value.addComponentAsFirst(
                                    new Div(ModelTextCache.localize(entry.names(), getLocale()))));
                });
        list.addItem(label(key), value);
    }

    private Div renderValues(List<Field> entries) {
        Div box = new Div();
        entries.stream()
                .filter(field -> field.value().filter(CaseChanges::isBlank).isEmpty())
                .forEach(field -> box.add(fieldsPanel.value(field, values, outline)));
        if (box.getComponentCount() == 0) {
            box.add(new Span(getTranslation("summary.empty")));
        }
        return box;
    }

    /** Adds the latest visible outputs of each decision, unless a field already shows them. */
    private void addDecisions(KeyValueList findings, List<CaseService.Step> steps) {
        Map<String, String> labels = values.texts();
        Map<String, Map<?, ?>> latest = new LinkedHashMap<>();
        for (CaseService.Step step : steps) {
            if (step.details().get("decision") instanceof Map<?, ?> decision) {
                // Required decisions are recorded first, so the task's own decision replaces them.
                latest.put(
                        labels.getOrDefault(
                                "element." + step.element(),
                                step.elementName().isEmpty() ? step.element() : step.elementName()),
                        decision.get("outputs") instanceof Map<?, ?> outputs ? outputs : Map.of());
            }
        }
        latest.forEach((name, outputs) -> {
            Map<String, String> unseen = new TreeMap<>();
            outputs.forEach((key, value) -> unseen.put(String.valueOf(key), toText(value)));
            unseen.entrySet()
                    .removeIf(output -> Set.of("", "null").contains(output.getValue())
                            || isShown(output.getKey(), output.getValue()));
            Div lines = new Div();
            unseen.forEach((key, value) -> lines.add(Widgets.box(
                    "decision-output",
                    new Span(getTranslation(
                            "list.member",
                            labels.getOrDefault("column." + key, labels.getOrDefault("field." + key, key)),
                            "")),
                    values.render(key, value))));
            if (!unseen.isEmpty()) {
                findings.addItem(name, lines);
            }
        });
    }

    /** An output is often mapped to a longer name, such as {@code mode} to {@code invoiceMode}. */
    private boolean isShown(String output, String value) {
        return fields.containsKey(output)
                || form.inputKeys().contains(output)
                || fields.values().stream()
                        .flatMap(List::stream)
                        .anyMatch(field -> field.value().equals(Optional.of(value))
                                && field.name().toLowerCase(Locale.ROOT).endsWith(output.toLowerCase(Locale.ROOT)));
    }

    private KeyValueList section(String heading) {
        return sections.computeIfAbsent(heading, _ -> new KeyValueList());
    }

    private void render(KeyValueList findings, List<String> hidden) {
        long changes = fields.keySet().stream().filter(this::isChanged).count();
        if (changes > 0) {
            add(Widgets.styled(new Paragraph(getTranslation("summary.changes", changes)), "task-changes"));
        }
        long checks = passed.getChildren().count();
        sections.forEach((heading, list) -> {
            List<Component> parts = new ArrayList<>();
            if (list == findings && problems.getComponentCount() > 0) {
                parts.add(problems);
            }
            if (list.getChildren().findAny().isPresent()) {
                parts.add(list);
            }
            if (list == findings && checks > 0) {
                parts.add(new NativeDetails(getTranslation("summary.passed", checks), passed));
            }
            if (!parts.isEmpty()) {
                add(new H3(heading));
                add(parts);
            }
        });
        if (!hidden.isEmpty()) {
            add(Widgets.hint(getTranslation("summary.hidden", String.join(getTranslation("list.and"), hidden))));
        }
    }
}
