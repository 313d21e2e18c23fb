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
import org.chancery.console.shell.Field;
import org.chancery.engine.Inboxes.Choices;
import org.chancery.engine.Inboxes.Column;
import org.chancery.engine.Inboxes.Condition;
import org.chancery.engine.Inboxes.Condition.Test;
import org.chancery.engine.Inboxes.Filter;
import org.chancery.engine.Inboxes.Sort;
import org.chancery.engine.Inboxes.Step;

/** Filters the list by service, step and case data, and sorts it. Changes take effect only when applied. */
class FilterForm extends Div {

    private static final long serialVersionUID = 1;

    private record Asked(String column, Test test, Field field) {}

    private final transient InboxWords words;
    private final transient List<Asked> asked = new ArrayList<>();
    private final Div fields = new Div();

    FilterForm(InboxAddress address, Choices choices, InboxWords words, Consumer<InboxAddress> go) {
        this.words = words;
        Filter filter = address.filter();
        List<Step> steps = choices.steps();
        Field service = choice(
                "service", words.t("inbox.form.service"), filter.service(), by(steps, Step::service, words::service));
        Field step = choice("step", words.t("inbox.form.step"), filter.step(), by(steps, Step::element, words::name));
        Map<String, Column> columns = new LinkedHashMap<>();
        choices.columns().stream()
                .filter(column -> filter.service().isEmpty() || column.service().equals(filter.service()))
                .forEach(column -> columns.putIfAbsent(column.key(), column));
        columns.values().stream()
                .filter(column -> choices.jurisdictions().stream()
                        .noneMatch(place -> place.field().equals(column.key())))
                .forEach(column -> ask(column, filter));
        Field sort = sorts(address.sort(), columns.values());
        NativeButton apply = new NativeButton(
                words.t("inbox.form.apply"),
                click -> go.accept(address.listing(
                        filter.about(service.value(), step.value(), conditions()), InboxAddress.sort(sort.value()))));
        apply.setId("filter-apply");
        apply.addClassName("action");
        fields.addClassName("inbox-fields");
        Div buttons = new Div(
                apply, address.listing(Filter.of(filter.whose()), Sort.URGENCY).link(words.t("inbox.filter.clear")));
        buttons.addClassName("inbox-buttons");
        add(fields, buttons);
    }

    private void ask(Column column, Filter filter) {
        for (Test test : column.options().isEmpty() ? List.of(Test.AT_LEAST, Test.AT_MOST) : List.of(Test.IS)) {
            String id = test + "-" + column.key();
            String value = filter.conditions().stream()
                    .filter(one -> one.column().equals(column.key()) && one.test() == test)
                    .map(Condition::value)
                    .findFirst()
                    .orElse("");
            Field field = test == Test.IS
                    ? choice(
                            id,
                            words.name(column),
                            value,
                            by(column.options(), one -> one, one -> words.value(column, one)))
                    : line(id, words.t("inbox.form." + test, words.name(column)), value);
            asked.add(new Asked(column.key(), test, field));
        }
    }

    private List<Condition> conditions() {
        return asked.stream()
                .filter(one -> !one.field().value().isEmpty())
                .map(one -> new Condition(one.column(), one.test(), bound(one)))
                .toList();
    }

    /** Accepts amounts with thousands separators, as the list displays them. */
    private static String bound(Asked one) {
        String typed = one.field().value();
        return one.test() != Test.IS && typed.matches("[\\d,. ]+") ? typed.replaceAll("[, ]", "") : typed;
    }

    private Field sorts(Sort now, Collection<Column> columns) {
        Map<String, String> sorts = new LinkedHashMap<>();
        BiConsumer<Sort, String> both = (sort, name) -> {
            sorts.put(InboxAddress.text(sort), words.t("inbox.sort.up", name));
            sorts.put(InboxAddress.text(new Sort(sort.by(), sort.column(), true)), words.t("inbox.sort.down", name));
        };
        Stream.of(Sort.By.CREATED, Sort.By.TITLE, Sort.By.NUMBER)
                .forEach(by -> both.accept(new Sort(by, "", false), words.t("inbox.sort." + by)));
        columns.forEach(column -> both.accept(new Sort(Sort.By.COLUMN, column.key(), false), words.name(column)));
        String chosen = now.equals(Sort.URGENCY) ? "" : InboxAddress.text(now);
        return choice("sort", words.t("inbox.form.sort"), words.t("inbox.sort.URGENCY"), chosen, sorts);
    }

    private Field choice(String id, String label, String chosen, Map<String, String> options) {
        return choice(id, label, words.t("inbox.form.any"), chosen, options);
    }

    private Field choice(String id, String label, String none, String chosen, Map<String, String> options) {
        if (!chosen.isEmpty()) {
            options.putIfAbsent(chosen, chosen); // no task currently has this value
        }
        Field field = Field.choice("filter-" + id, label, none, List.copyOf(options.keySet()), options::get);
        field.set(chosen);
        fields.add(field);
        return field;
    }

    private Field line(String id, String label, String value) {
        Field field = Field.line("filter-" + id, label, "");
        field.set(value);
        fields.add(field);
        return field;
    }

    private static <T> Map<String, String> by(List<T> all, Function<T, String> key, Function<T, String> name) {
        Map<String, String> options = new LinkedHashMap<>();
        all.forEach(one -> options.putIfAbsent(key.apply(one), name.apply(one)));
        options.remove("");
        return options;
    }
}
