package org.chancery.console.duties;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Field;
import org.chancery.console.shell.Ticks;
import org.chancery.engine.Duties.Cover;
import org.chancery.engine.Duties.Member;
import org.chancery.engine.EngineException.InvalidInput;

/** A form for appointing a substitute for whole days in the office's time zone. */
class CoverForm extends EntryForm {

    private static final long serialVersionUID = 1;
    private static final int LAST_YEAR = 9999;

    /**
     * @param coverable ids of the persons for whom a substitute may be appointed
     * @param services service titles by key
     */
    CoverForm(
            DutyScreens with,
            List<String> coverable,
            Map<String, String> services,
            ZoneId zone,
            LocalDate today,
            Consumer<Cover> done) {
        super(with.refusals(), "cover");
        String own = SignedIn.actor().personId();
        Map<String, String> staff = with.duties().chart(SignedIn.actor()).members().stream()
                .filter(member -> !member.groups().isEmpty())
                .collect(Collectors.toMap(
                        Member::personId, member -> member.account().organisation()));
        UnaryOperator<String> words = words(with, staff);
        List<String> deputies = with.byName(staff.keySet(), getLocale()).stream()
                .filter(person -> !coverable.equals(List.of(person)))
                .toList();
        String choose = getTranslation("duties.choose");
        Field absent = choice(
                "absent", choose, with.byName(coverable, getLocale()), words, coverable.contains(own) ? own : "");
        Field deputy = choice("deputy", choose, deputies, words, "");
        Field from = day("from", today);
        Field until = day("until", today);
        Ticks scope = new Ticks(getTranslation("duties.field.services"), List.copyOf(services.keySet()), services::get);
        add(scope.hinting(getTranslation("duties.services.hint")));
        submits(getTranslation("duties.cover.do"), () -> {
            Cover cover = new Cover(
                    chosen(absent, "absent"),
                    chosen(deputy, "deputy"),
                    start(from, "from", 0, zone),
                    start(until, "until", 1, zone),
                    Set.copyOf(scope.ticked()));
            with.duties().substitute(SignedIn.actor(), cover);
            done.accept(cover);
        });
    }

    /** Adds the organisation to each name if there are several organisations. */
    private UnaryOperator<String> words(DutyScreens with, Map<String, String> staff) {
        boolean several = Set.copyOf(staff.values()).size() > 1;
        return person -> several && staff.containsKey(person)
                ? getTranslation(
                        "person.of", with.name(person, getLocale()), with.organisation(staff.get(person), getLocale()))
                : with.name(person, getLocale());
    }

    private Field day(String name, LocalDate today) {
        Field field = line(name, "", today.toString());
        field.control().setAttribute("type", "date");
        return field;
    }

    private static String chosen(Field field, String name) {
        if (field.value().isEmpty()) {
            throw problem(name, "duties.unchosen");
        }
        return field.value();
    }

    /** Returns the start of the day that is the given number of days after the entered date. */
    private static Instant start(Field field, String name, int days, ZoneId zone) {
        try {
            LocalDate day = LocalDate.parse(field.value());
            if (day.getYear() > LAST_YEAR) {
                throw problem(name, "duties.no-day");
            }
            return day.plusDays(days).atStartOfDay(zone).toInstant();
        } catch (DateTimeParseException e) {
            throw problem(name, "duties.no-day");
        }
    }

    private static InvalidInput problem(String field, String code) {
        return new InvalidInput(List.of(new InvalidInput.Problem(field, code, Map.of())));
    }
}
