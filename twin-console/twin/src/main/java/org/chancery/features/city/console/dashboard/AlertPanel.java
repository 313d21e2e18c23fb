package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.alerts.Audience;
import org.chancery.features.alerts.OnCallService;
import org.chancery.features.city.console.dashboard.CityViewLocation.Param;

/** Shows an alert: the measurement, the available actions, its history and its captured evidence. */
class AlertPanel extends CityDetailPanel {

    private static final List<String> SILENCE_DURATIONS = List.of("PT15M", "PT1H", "PT8H", "PT24H", "PT72H");
    private static final int MAX_MEMBERS = 12;

    private final DiffingContainer details = new DiffingContainer("city-part");
    private final CityActionBar actionBar;
    private final AlertEvidencePanel evidence = new AlertEvidencePanel();
    private final DiffingContainer steps = new DiffingContainer("city-part");

    AlertPanel(CityContext context) {
        super(context);
        actionBar = new CityActionBar(context);
        add(details, actionBar, evidence, steps);
    }

    @Override
    Optional<String> show(CityViewModel view) {
        String id = view.location().get(Param.ALERT);
        Optional<Alert> found =
                view.situation().alert(id).or(() -> view.situation().isLive() ? findCleared(id) : Optional.empty());
        evidence.setVisible(found.isPresent());
        if (found.isEmpty()) {
            showHeader(view, view.formatter().type(CityTable.ALERT));
            details.show(Widgets.hint(view.t(view.situation().isLive() ? "city.alert.none" : "city.alert.not-then")));
            actionBar.setActions(List.of());
            steps.show();
            return Optional.empty();
        }
        Alert alert = found.get();
        showHeader(view, view.formatter().rule(alert), district(view, alert.subject()), alert.subject());
        evidence.show(view, context.readModel(), alert);
        details.show(
                Widgets.box(
                        "city-tags",
                        view.priorityBadge(alert),
                        Widgets.span("tag", view.stateLabel(alert)),
                        view.attentionBadge(alert)),
                alert.nextCase().isPresent()
                        ? Widgets.box("inset", new Text(view.t("city.alert.case-ended.about")))
                        : new Div(),
                view.situation()
                        .attentionRequest(alert)
                        .filter(cause -> !cause.reason().isEmpty())
                        .map(cause -> Widgets.box("inset", new Text(cause.reason())))
                        .orElseGet(Div::new),
                details(view, alert));
        actionBar.setActions(
                context.canAct(view) && alert.state() != AlertService.State.CLEARED ? actions(view, alert) : List.of());
        steps.show(
                section(
                        view.t("city.alert.members"),
                        alert.members().stream()
                                .limit(MAX_MEMBERS)
                                .map(view::entityLink)
                                .toList()),
                section(
                        view.t("city.alert.steps"),
                        alerts().history(context.actor(), id).stream()
                                .filter(step -> view.situation().hasOccurred(step.at()))
                                .map(step -> step(view, step))
                                .toList()),
                deliveries(view, id));
        return Optional.of(alert.subject());
    }

    private Div deliveries(CityViewModel view, String id) {
        return section(
                view.t("on-call.sent"),
                context.engine().service(OnCallService.class).listDeliveries(context.actor(), id).stream()
                        .filter(sent -> view.situation().hasOccurred(sent.at()))
                        .map(sent -> Widgets.box(
                                "city-pair",
                                new Span(
                                        sent.key().recipient().equals(OnCallService.WEBHOOK)
                                                ? view.t("on-call.webhook")
                                                : view.formatter()
                                                        .person(sent.key().recipient())),
                                Widgets.span("hint", view.formatTime(sent.at()))))
                        .toList());
    }

    private AlertService alerts() {
        return context.engine().service(AlertService.class);
    }

    private Optional<Alert> findCleared(String id) {
        try {
            return Optional.of(alerts().get(context.actor(), id))
                    .filter(alert -> alert.audience().equals(Audience.CITY));
        } catch (EngineException.NotFound none) {
            return Optional.empty();
        }
    }

    private KeyValueList details(CityViewModel view, Alert alert) {
        CityFormatter formatter = view.formatter();
        String attribute = evidence.measuredAttribute().orElse("");
        KeyValueList all = new KeyValueList()
                .addItem(view.t("city.alert.raised"), view.formatTime(alert.raised()))
                .addItem(
                        attribute.isEmpty() ? view.t("city.alert.measured") : formatter.attribute(attribute),
                        view.t(
                                "city.alert.against",
                                formatter.value(attribute, alert.value()),
                                formatter.value(attribute, alert.threshold())));
        alert.assignee().ifPresent(person -> all.addItem(view.t("city.alert.assignee"), formatter.person(person)));
        alert.silencedUntil().ifPresent(until -> all.addItem(view.t("city.alert.until"), view.formatTime(until)));
        alert.caseNumber().ifPresent(number -> all.addItem(formatter.type(CityTable.CASE), view.caseLink(number)));
        return all;
    }

    private static Div step(CityViewModel view, AlertService.HistoryEntry step) {
        Div line = Widgets.box(
                "city-step",
                new Div(view.formatter().label("act.", step.transition())),
                Widgets.span(
                        "hint",
                        view.formatTime(step.at()) + " · " + view.formatter().person(step.by())));
        if (!step.reason().isEmpty()) {
            line.add(Widgets.box("inset", new Text(step.reason())));
        }
        return line;
    }

    private List<CityActionBar.Action> actions(CityViewModel view, Alert alert) {
        Actor actor = context.actor();
        String id = alert.id();
        List<CityActionBar.Action> all = new ArrayList<>();
        if (alert.state() == AlertService.State.RAISED
                || view.situation().attentionRequest(alert).isPresent()) {
            all.add(new CityActionBar.Action("acknowledge", () -> {
                LabelledField optionalReason = CityActionBar.optionalReasonField(context.formatter());
                return new CityActionBar.Form(
                        List.of(optionalReason), () -> alerts().acknowledge(actor, id, optionalReason.value()));
            }));
        }
        all.add(new CityActionBar.Action("assign", () -> assignForm(id)));
        all.add(actionWithReason("escalate", reason -> alerts().escalate(actor, id, reason)));
        all.add(new CityActionBar.Action("silence", () -> silenceForm(id)));
        if (alert.caseNumber().isEmpty() || alert.nextCase().isPresent()) {
            all.add(actionWithReason("open", reason -> alerts().openCase(actor, id, reason)));
        }
        return all;
    }

    private CityActionBar.Action actionWithReason(String key, Consumer<String> onSubmit) {
        return new CityActionBar.Action(key, () -> {
            LabelledField reason = CityActionBar.reasonField(context.formatter(), "");
            return new CityActionBar.Form(List.of(reason), () -> onSubmit.accept(reason.value()));
        });
    }

    private CityActionBar.Form assignForm(String id) {
        CityFormatter formatter = context.formatter();
        List<String> operators = context.accounts().staff().stream()
                .filter(account -> account.access().roles().contains(Actor.Role.CITY_OPERATOR))
                .map(UserAccount::personId)
                .filter(person ->
                        formatter.people().name(person, formatter.locale()).isPresent())
                .sorted(Comparator.comparing(formatter::person))
                .toList();
        LabelledField person = LabelledField.select(
                "city-person",
                formatter.t("city.act.person"),
                formatter.t("city.act.unchosen"),
                operators,
                formatter::person);
        LabelledField optionalReason = CityActionBar.optionalReasonField(formatter);
        return new CityActionBar.Form(
                List.of(person, optionalReason),
                () -> alerts().assign(context.actor(), id, person.value(), optionalReason.value()));
    }

    private CityActionBar.Form silenceForm(String id) {
        CityFormatter formatter = context.formatter();
        LabelledField span = LabelledField.select(
                "city-span",
                formatter.t("city.act.span"),
                formatter.t("city.act.unchosen"),
                SILENCE_DURATIONS,
                length -> formatter.label("city.act.span.", length));
        LabelledField reason = CityActionBar.reasonField(formatter, "");
        return new CityActionBar.Form(List.of(span, reason), () -> {
            Duration length = SILENCE_DURATIONS.contains(span.value()) ? Duration.parse(span.value()) : Duration.ZERO;
            alerts().silence(context.actor(), id, context.now().get().plus(length), reason.value());
        });
    }
}
