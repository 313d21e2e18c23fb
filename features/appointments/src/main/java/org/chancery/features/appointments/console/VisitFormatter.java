package org.chancery.features.appointments.console;

import java.time.format.TextStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.features.appointments.AppointmentService.State;
import org.chancery.features.appointments.AppointmentService.Visit;
import org.chancery.features.appointments.Office;

/** Formats offices and visits, with the same wording on every screen. */
record VisitFormatter(MessageBundles messages, DateTimeFormats time, Locale locale) {

    String name(Office office) {
        return ModelTextCache.localize(office.names(), locale);
    }

    /** Returns the address, the opening hours and the phone number, each with its label. */
    List<Map.Entry<String, String>> facts(Office office) {
        return List.of(
                Map.entry(t("visits.address"), address(office)),
                Map.entry(t("visits.hours"), hours(office)),
                Map.entry(t("visits.phone"), office.phone()));
    }

    KeyValueList describe(Office office) {
        KeyValueList list = new KeyValueList();
        facts(office).forEach(fact -> list.addItem(fact.getKey(), fact.getValue()));
        return list;
    }

    KeyValueList describe(Visit visit) {
        return new KeyValueList()
                .addItem(t("visits.time"), when(visit))
                .addItem(t("visits.office"), name(visit.office()))
                .addItem(t("visits.address"), address(visit.office()))
                .addItem(t("visits.phone"), visit.office().phone())
                .addItem(t("visits.code"), visit.code());
    }

    String when(Visit visit) {
        return t("visits.when", time.longDate(visit.start(), locale), time.timeOfDay(visit.start()));
    }

    /** Returns the time and the office, on one line. */
    String summary(Visit visit) {
        return t("visits.summary", when(visit), name(visit.office()));
    }

    String state(Visit visit) {
        return t(
                visit.state() == State.BOOKED && !visit.upcoming()
                        ? "visits.state.over"
                        : "visits.state." + visit.state());
    }

    private String address(Office office) {
        return ModelTextCache.localize(office.addresses(), locale);
    }

    private String hours(Office office) {
        List<String> days = new ArrayList<>();
        if (!office.hours().isEmpty()) {
            days.add(hours(t("visits.working-days"), office.hours()));
        }
        office.hoursByDay().forEach((day, open) -> days.add(hours(day.getDisplayName(TextStyle.FULL, locale), open)));
        return String.join(t("visits.hours.separator"), days);
    }

    private String hours(String day, List<Office.Hours> periods) {
        String open = periods.stream()
                .map(period -> period.from() + "–" + period.until())
                .collect(Collectors.joining(t("visits.periods.separator")));
        return day + " " + (open.isEmpty() ? t("visits.closed") : open);
    }

    private String t(String key, Object... parameters) {
        return messages.getTranslation(key, locale, parameters);
    }
}
