package org.chancery.console.inbox;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.console.access.People;
import org.chancery.console.cases.FieldValues;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Texts;
import org.chancery.engine.Inboxes.Choices;
import org.chancery.engine.Inboxes.Column;
import org.chancery.engine.Inboxes.Condition;
import org.chancery.engine.Inboxes.Filter;
import org.chancery.engine.Inboxes.Next;
import org.chancery.engine.Inboxes.Place;
import org.chancery.engine.Inboxes.Row;
import org.chancery.engine.Inboxes.Step;
import org.chancery.engine.Inboxes.Urgency;
import org.chancery.engine.Tasks;

/** Formats inbox filters, columns and urgency in the user's language. */
record InboxWords(Texts texts, ModelTexts models, OfficeTime time, People people, Clock clock, Locale locale) {

    String t(String key, Object... parameters) {
        return texts.getTranslation(key, locale, parameters);
    }

    String name(Tasks.Task task) {
        return models.element(task.definitionId(), task.element(), task.name(), locale);
    }

    String name(Step step) {
        return models.element(step.definitionId(), step.element(), step.name(), locale);
    }

    String service(Step step) {
        return models.of(step.definitionId(), locale).getOrDefault("title", step.service());
    }

    String name(Place place) {
        return option(place.definitionId(), place.field(), place.code());
    }

    String name(Column column) {
        return models.of(column.definitionId(), locale).getOrDefault("field." + column.key(), column.label());
    }

    String value(Column column, String value) {
        return option(column.definitionId(), column.key(), value);
    }

    private String option(String definitionId, String field, String value) {
        return new FieldValues(models.of(definitionId, locale), this::t).said(field, value);
    }

    String person(String personId) {
        return people.name(personId, locale).orElseGet(() -> t(people.unnamed(personId)));
    }

    String department(String group) {
        return texts.find("org." + group, locale).orElse(group);
    }

    /** Formats the urgency, which the icon and colour only reinforce. Empty if the task has no due date. */
    String due(Row row) {
        // for today show only the time; there is no space for the date as well
        String date = row.due()
                .map(by -> isDueToday(row) ? time.hour(by) : time.minute(by, locale))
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
        return row.due().map(time::date).equals(Optional.of(time.date(clock.instant())));
    }

    /** Explains why 'next task' selected this task. */
    String why(Next next) {
        Row row = next.row();
        boolean dated = row.due().isPresent() || row.urgency() == Urgency.PAUSED;
        String date = time.minute(row.due().orElse(row.task().created()), locale);
        List<String> said = new ArrayList<>();
        said.add(t("inbox.next.why." + (dated ? row.urgency() : "WAITING"), date));
        said.add(t(next.held() ? "inbox.next.held" : "inbox.next.claimed"));
        if (next.passed() > 0) {
            said.add(t("inbox.next.passed", next.passed()));
        }
        return String.join(locale.getLanguage().equals("en") ? " " : "", said);
    }

    /** Returns one phrase for each criterion of a filter. */
    List<String> parts(Filter filter, Choices choices) {
        List<String> parts = new ArrayList<>(List.of(t("inbox.list." + filter.whose())));
        filter.urgency().ifPresent(urgency -> parts.add(t("inbox.list." + urgency)));
        if (!filter.jurisdiction().isEmpty()) {
            parts.add(named(choices.jurisdictions(), Place::code, filter.jurisdiction(), this::name));
        }
        parts.addAll(narrowing(filter, choices));
        if (!filter.search().isEmpty()) {
            parts.add(t("inbox.part.search", filter.search()));
        }
        return parts;
    }

    /** Returns phrases for only the criteria that the filter form sets. */
    List<String> narrowing(Filter filter, Choices choices) {
        List<String> parts = new ArrayList<>();
        if (!filter.service().isEmpty()) {
            parts.add(named(choices.steps(), Step::service, filter.service(), this::service));
        }
        if (!filter.step().isEmpty()) {
            parts.add(named(choices.steps(), Step::element, filter.step(), this::name));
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

    private static <T> String named(List<T> known, Function<T, String> key, String wanted, Function<T, String> name) {
        return known.stream()
                .filter(one -> key.apply(one).equals(wanted))
                .findFirst()
                .map(name)
                .orElse(wanted);
    }
}
