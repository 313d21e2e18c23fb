package org.chancery.features.city.console.oncall;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.chancery.console.account.AccountStore;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.delivery.MailSender;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.alerts.OnCallService;
import org.chancery.features.alerts.OnCallService.Level;
import org.chancery.features.alerts.OnCallService.Shift;
import org.springframework.beans.factory.ObjectProvider;

/** Shows who is on call now, and edits the rota. */
@Route(OnCallView.ROUTE)
@RolesAllowed({"CITY_OPERATOR", "ADMINISTRATOR"})
public class OnCallView extends AbstractConsoleView {

    public static final String ROUTE = "on-call";

    private static final List<String> WEEKS = List.of("2", "4", "13", "26", "52");

    private final transient Actor actor = CurrentUser.actor();
    private final transient OnCallService onCall;
    private final transient DisplayNameResolver people;
    private final transient DateTimeFormats time;
    private final transient ErrorMessages errors;
    private final transient Clock clock;
    private final Div current = new Div();
    private final Div feedback = new Div();
    private final Div rota = new Div();

    public OnCallView(
            Engine engine,
            AccountStore accounts,
            ObjectProvider<MailSender> mail,
            DisplayNameResolver people,
            DateTimeFormats time,
            ErrorMessages errors,
            Clock clock) {
        super("on-call.title");
        this.onCall = engine.service(OnCallService.class);
        this.people = people;
        this.time = time;
        this.errors = errors;
        this.clock = clock;
        addClassName("devices");
        current.setId("on-call-now");
        feedback.getElement().setAttribute("tabindex", "-1");
        List<UserAccount> operators = AlertMailChannel.findOperators(accounts);
        add(new H1(t("on-call.title")), Widgets.lead(t("on-call.lead")), current);
        addMailWarning(Optional.ofNullable(mail.getIfAvailable()), operators);
        add(new H2(t("on-call.shifts")), rota, feedback, new H2(t("on-call.add")), createForm(operators));
        refresh();
    }

    private void addMailWarning(Optional<MailSender> mail, List<UserAccount> operators) {
        List<String> unreachable = operators.stream()
                .filter(account -> mail.filter(server -> server.accepts(account.username()))
                        .isEmpty())
                .map(account -> name(account.personId()))
                .toList();
        if (mail.isEmpty()) {
            add(MessageBanner.note(t("on-call.no-mail"), t("on-call.no-mail.text")));
        } else if (!unreachable.isEmpty()) {
            add(MessageBanner.note(
                    t("on-call.no-address", String.join(", ", unreachable)), t("on-call.no-address.text")));
        }
    }

    private Div createForm(List<UserAccount> operators) {
        LabelledField person = LabelledField.select(
                "shift-person",
                t("on-call.person"),
                t("city.act.unchosen"),
                operators.stream()
                        .map(UserAccount::personId)
                        .sorted(Comparator.comparing(this::name))
                        .toList(),
                this::name);
        LabelledField level = LabelledField.select(
                "shift-level",
                t("on-call.level"),
                t("on-call.level.PRIMARY"),
                List.of(Level.BACKUP.name()),
                name -> t("on-call.level." + name));
        LocalDateTime now =
                LocalDateTime.ofInstant(clock.instant(), time.zone()).truncatedTo(ChronoUnit.HOURS);
        LabelledField from = timeField("shift-from", "on-call.from", now);
        LabelledField until = timeField("shift-until", "on-call.until", now.plusDays(1));
        LabelledField weeks = LabelledField.select(
                "shift-weeks",
                t("on-call.repeat"),
                t("on-call.repeat.never"),
                WEEKS,
                count -> t("on-call.repeat.weeks", count));
        Runnable save = () -> onCall.addShifts(
                actor,
                IntStream.range(0, WEEKS.contains(weeks.value()) ? Integer.parseInt(weeks.value()) : 1)
                        .mapToObj(week -> new Shift(
                                person.value(),
                                level.value().isEmpty() ? Level.PRIMARY : Level.BACKUP,
                                parseTime(from, week),
                                parseTime(until, week)))
                        .toList());
        return new Div(
                person,
                level,
                from,
                until,
                weeks,
                new ActionButton("shift-add", t("on-call.add"), () -> change(save, "on-call.added")).primary());
    }

    private LabelledField timeField(String id, String label, LocalDateTime initial) {
        LabelledField field = LabelledField.textInput(id, t(label), "").with("type", "datetime-local");
        field.setValue(initial.toString());
        return field;
    }

    /** Adds weeks in local time, so that a shift keeps its hour when the clocks change. */
    private Instant parseTime(LabelledField field, int weeksLater) {
        try {
            return LocalDateTime.parse(field.value())
                    .plusWeeks(weeksLater)
                    .atZone(time.zone())
                    .toInstant();
        } catch (DateTimeException invalid) {
            throw new EngineException.InvalidInput("", "on-call.invalid-time", Map.of());
        }
    }

    private void change(Runnable action, String doneKey) {
        feedback.removeAll();
        try {
            action.run();
            feedback.add(MessageBanner.done(t(doneKey), ""));
            refresh();
        } catch (EngineException error) {
            feedback.add(errors.banner(error, t("on-call.refused"), getLocale()));
        }
        feedback.getElement().callJsFunction("focus");
    }

    private void refresh() {
        Map<String, Shift> shifts = onCall.listShifts(actor);
        KeyValueList now = new KeyValueList();
        for (Level level : Level.values()) {
            String names = shifts.values().stream()
                    .filter(shift -> shift.level() == level && shift.covers(clock.instant()))
                    .map(shift -> name(shift.person()))
                    .distinct()
                    .collect(Collectors.joining(", "));
            now.addItem(t("on-call.now." + level), names.isEmpty() ? t("on-call.nobody") : names);
        }
        current.removeAll();
        current.add(now);
        DataTable table = DataTable.translated(
                "on-call.shifts", "on-call.person", "on-call.level", "on-call.from", "on-call.until", "on-call.action");
        shifts.forEach((id, shift) -> {
            String from = time.dateTime(shift.from(), getLocale());
            ActionButton remove = new ActionButton(
                            t("on-call.remove"), () -> change(() -> onCall.removeShift(actor, id), "on-call.removed"))
                    .plain();
            remove.setAriaLabel(t("on-call.remove") + " " + name(shift.person()) + " " + from);
            table.addRow(
                    new Span(name(shift.person())),
                    new Span(t("on-call.level." + shift.level())),
                    new Span(from),
                    new Span(time.dateTime(shift.until(), getLocale())),
                    remove);
        });
        rota.removeAll();
        rota.add(shifts.isEmpty() ? Widgets.emptyState(t("on-call.none")) : table);
    }

    private String name(String person) {
        return people.name(person, getLocale()).orElseGet(() -> t(people.placeholderKey(person)));
    }
}
