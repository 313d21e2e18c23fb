package org.chancery.console.inbox;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.form.FieldValueFormatter;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.engine.api.task.InboxService.Column;
import org.chancery.engine.api.task.InboxService.Condition;
import org.chancery.engine.api.task.InboxService.Filter;
import org.chancery.engine.api.task.InboxService.FilterOptions;
import org.chancery.engine.api.task.InboxService.Jurisdiction;
import org.chancery.engine.api.task.InboxService.NextResult;
import org.chancery.engine.api.task.InboxService.Row;
import org.chancery.engine.api.task.InboxService.Step;
import org.chancery.engine.api.task.InboxService.Urgency;
import org.chancery.engine.api.task.UserTaskService;

/** Formats inbox filters, columns and urgency in the user's language. */
record InboxFormatter(
        MessageBundles texts,
        ModelTextCache models,
        DateTimeFormats time,
        DisplayNameResolver people,
        Clock clock,
        Locale locale) {

    String t(String key, Object... parameters) {
        return texts.getTranslation(key, locale, parameters);
    }

    String name(UserTaskService.Task task) {
        return models.elementName(task.definitionId(), task.element(), task.name(), locale);
    }

    String name(Step step) {
        return models.elementName(step.definitionId(), step.element(), step.name(), locale);
    }

    String service(Step step) {
        return models.get(step.definitionId(), locale).getOrDefault("title", step.service());
    }

    String name(Jurisdiction jurisdiction) {
        return option(jurisdiction.definitionId(), jurisdiction.field(), jurisdiction.code());
    }

    String name(Column column) {
        return models.get(column.definitionId(), locale).getOrDefault("field." + column.key(), column.label());
    }

    String value(Column column, String value) {
        return option(column.definitionId(), column.key(), value);
    }

    private String option(String definitionId, String field, String value) {
        return new FieldValueFormatter(models.get(definitionId, locale), this::t).format(field, value);
    }

    String person(String personId) {
        return people.name(personId, locale).orElseGet(() -> t(people.placeholderKey(personId)));
    }

    String department(String group) {
        return texts.find("org." + group, locale).orElse(group);
    }

    /** Formats the urgency, which the icon and colour only reinforce. Empty if the task has no due date. */
    String due(Row row) {
        // for today show only the time; there is no space for the date as well
        String date = row.due()
                .map(by -> isDueToday(row) ? time.timeOfDay(by) : time.dateTime(by, locale))
                .orElse("");
        return switch (row.urgency()) {
            case OVERDUE -> t(isDueToday(row) ? "due.since" : "due.late", date);
            case AT_RISK -> t("inbox.due.risk", date);
            case PAUSED -> t("inbox.due.paused");
            case SUSPENDED -> t("inbox.due.suspended");
            case IN_TIME -> date.isEmpty() ? "" : t(isDueToday(row) ? "due.today" : "due.by", date);
        };
    }

    boolean isDueToday(Row row) {
        return row.due().map(time::toLocalDate).equals(Optional.of(time.toLocalDate(clock.instant())));
    }

    /** Explains why 'next task' selected this task. */
    String explainNext(NextResult next) {
        Row row = next.row();
        boolean dated = row.due().isPresent() || row.urgency() == Urgency.PAUSED;
        String date = time.dateTime(row.due().orElse(row.task().created()), locale);
        List<String> sentences = new ArrayList<>();
        sentences.add(t("inbox.next.why." + (dated ? row.urgency() : "WAITING"), date));
        sentences.add(t(next.alreadyAssigned() ? "inbox.next.held" : "inbox.next.claimed"));
        if (next.skipped() > 0) {
            sentences.add(t("inbox.next.passed", next.skipped()));
        }
        return String.join(locale.getLanguage().equals("en") ? " " : "", sentences);
    }

    /** Returns one phrase for each criterion of a filter. */
    List<String> describeFilter(Filter filter, FilterOptions choices) {
        List<String> parts = new ArrayList<>(List.of(t("inbox.list." + filter.whose())));
        filter.urgency().ifPresent(urgency -> parts.add(t("inbox.list." + urgency)));
        if (!filter.jurisdiction().isEmpty()) {
            parts.add(findName(choices.jurisdictions(), Jurisdiction::code, filter.jurisdiction(), this::name));
        }
        parts.addAll(describeFormCriteria(filter, choices));
        if (!filter.search().isEmpty()) {
            parts.add(t("inbox.part.search", filter.search()));
        }
        return parts;
    }

    /** Returns phrases for only the criteria that the filter form sets. */
    List<String> describeFormCriteria(Filter filter, FilterOptions choices) {
        List<String> parts = new ArrayList<>();
        if (!filter.service().isEmpty()) {
            parts.add(findName(choices.steps(), Step::service, filter.service(), this::service));
        }
        if (!filter.step().isEmpty()) {
            parts.add(findName(choices.steps(), Step::element, filter.step(), this::name));
        }
        for (Condition one : filter.conditions()) {
            Optional<Column> column = choices.columns().stream()
                    .filter(known -> known.key().equals(one.column()))
                    .findFirst();
            parts.add(t(
                    "inbox.part." + one.test(),
                    column.map(this::name).orElse(one.column()),
                    column.map(known -> value(known, one.value())).orElse(one.value())));
        }
        return parts;
    }

    private static <T> String findName(
            List<T> known, Function<T, String> key, String wanted, Function<T, String> name) {
        return known.stream()
                .filter(one -> key.apply(one).equals(wanted))
                .findFirst()
                .map(name)
                .orElse(wanted);
    }
}
