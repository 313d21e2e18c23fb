package org.chancery.console.inbox;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.HtmlSelect;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.task.InboxService.Column;
import org.chancery.engine.api.task.InboxService.Condition;
import org.chancery.engine.api.task.InboxService.Condition.Operator;
import org.chancery.engine.api.task.InboxService.Filter;
import org.chancery.engine.api.task.InboxService.FilterOptions;
import org.chancery.engine.api.task.InboxService.Sort;
import org.chancery.engine.api.task.InboxService.Step;

/** Filters the list by service, step and case data, and sorts it. Changes take effect only when applied. */
class InboxFilterForm extends Div {

    private record ConditionField(String column, Operator test, LabelledField field) {}

    private final transient InboxFormatter formatter;
    private final transient List<ConditionField> conditionFields = new ArrayList<>();
    private final Div fields = Widgets.box("inbox-fields");

    InboxFilterForm(
            InboxLocation location, FilterOptions choices, InboxFormatter formatter, Consumer<InboxLocation> navigate) {
        this.formatter = formatter;
        Filter filter = location.filter();
        List<Step> steps = choices.steps();
        LabelledField service = addSelect(
                "service",
                formatter.t("inbox.form.service"),
                filter.service(),
                HtmlSelect.sortByLabel(toOptions(steps, Step::service, formatter::service), getLocale()));
        LabelledField step = addSelect(
                "step",
                formatter.t("inbox.form.step"),
                filter.step(),
                toOptions(steps, Step::element, formatter::name));
        Map<String, Column> columns = new LinkedHashMap<>();
        choices.columns().stream()
                .filter(column -> filter.service().isEmpty() || column.service().equals(filter.service()))
                .forEach(column -> columns.putIfAbsent(column.key(), column));
        columns.values().stream()
                .filter(column -> choices.jurisdictions().stream()
                        .noneMatch(jurisdiction -> jurisdiction.field().equals(column.key())))
                .forEach(column -> addConditionFields(column, filter));
        LabelledField sort = addSortField(location.sort(), columns.values());
        NativeButton apply = new ActionButton(
                "filter-apply",
                formatter.t("inbox.form.apply"),
                () -> navigate.accept(location.withFilter(
                        filter.withService(service.value(), step.value(), conditions()),
                        InboxLocation.parseSort(sort.value()))));
        Div buttons = Widgets.box(
                "inbox-buttons",
                apply,
                location.withFilter(Filter.of(filter.whose()), Sort.URGENCY).link(formatter.t("inbox.filter.clear")));
        add(fields, buttons);
    }

    private void addConditionFields(Column column, Filter filter) {
        for (Operator test :
                column.options().isEmpty() ? List.of(Operator.AT_LEAST, Operator.AT_MOST) : List.of(Operator.IS)) {
            String id = test + "-" + column.key();
            String value = filter.conditions().stream()
                    .filter(one -> one.column().equals(column.key()) && one.test() == test)
                    .map(Condition::value)
                    .findFirst()
                    .orElse("");
            LabelledField field = test == Operator.IS
                    ? addSelect(
                            id,
                            formatter.name(column),
                            value,
                            toOptions(column.options(), one -> one, one -> formatter.value(column, one)))
                    : addTextField(id, formatter.t("inbox.form." + test, formatter.name(column)), value);
            conditionFields.add(new ConditionField(column.key(), test, field));
        }
    }

    private List<Condition> conditions() {
        return conditionFields.stream()
                .filter(one -> !one.field().value().isEmpty())
                .map(one -> new Condition(one.column(), one.test(), normalizedValue(one)))
                .toList();
    }

    /** Accepts amounts with thousands separators, as the list displays them. */
    private static String normalizedValue(ConditionField one) {
        String typed = one.field().value();
        return one.test() != Operator.IS && typed.matches("[\\d,. ]+") ? typed.replaceAll("[, ]", "") : typed;
    }

    private LabelledField addSortField(Sort current, Collection<Column> columns) {
        Map<String, String> sorts = new LinkedHashMap<>();
        BiConsumer<Sort, String> addBothDirections = (sort, name) -> {
            sorts.put(InboxLocation.formatSort(sort), formatter.t("inbox.sort.up", name));
            sorts.put(
                    InboxLocation.formatSort(new Sort(sort.by(), sort.column(), true)),
                    formatter.t("inbox.sort.down", name));
        };
        Stream.of(Sort.By.CREATED, Sort.By.TITLE, Sort.By.NUMBER)
                .forEach(by -> addBothDirections.accept(new Sort(by, "", false), formatter.t("inbox.sort." + by)));
        columns.forEach(column ->
                addBothDirections.accept(new Sort(Sort.By.COLUMN, column.key(), false), formatter.name(column)));
        String selected = current.equals(Sort.URGENCY) ? "" : InboxLocation.formatSort(current);
        return addSelect("sort", formatter.t("inbox.form.sort"), formatter.t("inbox.sort.URGENCY"), selected, sorts);
    }

    private LabelledField addSelect(String id, String label, String selected, Map<String, String> options) {
        return addSelect(id, label, formatter.t("inbox.form.any"), selected, options);
    }

    private LabelledField addSelect(
            String id, String label, String none, String selected, Map<String, String> options) {
        if (!selected.isEmpty()) {
            options.putIfAbsent(selected, selected); // no task currently has this value
        }
        LabelledField field =
                LabelledField.select("filter-" + id, label, none, List.copyOf(options.keySet()), options::get);
        field.setValue(selected);
        fields.add(field);
        return field;
    }

    private LabelledField addTextField(String id, String label, String value) {
        LabelledField field = LabelledField.textInput("filter-" + id, label, "");
        field.setValue(value);
        fields.add(field);
        return field;
    }

    private static <T> Map<String, String> toOptions(List<T> all, Function<T, String> key, Function<T, String> name) {
        Map<String, String> options = new LinkedHashMap<>();
        all.forEach(one -> options.putIfAbsent(key.apply(one), name.apply(one)));
        options.remove("");
        return options;
    }
}
