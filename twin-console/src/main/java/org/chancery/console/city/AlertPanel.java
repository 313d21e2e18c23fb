package org.chancery.console.city;

import static org.chancery.console.city.Sight.hint;

import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.html.Div;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.chancery.console.access.Account;
import org.chancery.console.city.CityAddress.Part;
import org.chancery.console.shell.Facts;
import org.chancery.console.shell.Field;
import org.chancery.engine.Actor;
import org.chancery.engine.Alerts;
import org.chancery.engine.Alerts.Alert;
import org.chancery.engine.EngineException;

/** Shows an alert: the measurement, the available actions, its history and its captured evidence. */
class AlertPanel extends Panel {

    private static final long serialVersionUID = 1;
    private static final List<String> SILENCES = List.of("PT15M", "PT1H", "PT8H", "PT24H", "PT72H");
    private static final int MOST_MEMBERS = 12;

    private final Patched facts = new Patched("city-part");
    private final Acts acts;
    private final FrozenEvidence evidence = new FrozenEvidence();
    private final Patched steps = new Patched("city-part");

    AlertPanel(Room room) {
        super(room);
        acts = new Acts(room);
        add(facts, acts, evidence, steps);
    }

    @Override
    Optional<String> show(Sight sight) {
        String id = sight.address().get(Part.ALERT);
        Optional<Alert> found = sight.scene().alert(id).or(() -> sight.scene().isLive() ? over(id) : Optional.empty());
        evidence.setVisible(found.isPresent());
        if (found.isEmpty()) {
            head(sight, sight.words().type(Listing.ALERT));
            facts.show(hint(sight.t(sight.scene().isLive() ? "city.alert.none" : "city.alert.not-then")));
            acts.offer(List.of());
            steps.show();
            return Optional.empty();
        }
        Alert alert = found.get();
        head(sight, sight.words().rule(alert), district(sight, alert.subject()), alert.subject());
        evidence.show(sight, room.mirror(), alert);
        facts.show(
                Sight.box("city-tags", sight.priority(alert), Sight.span("tag", sight.state(alert)), sight.call(alert)),
                sight.scene()
                        .call(alert)
                        .filter(why -> !why.reason().isEmpty())
                        .map(why -> Sight.box("inset", new Text(why.reason())))
                        .orElseGet(Div::new),
                facts(sight, alert));
        acts.offer(room.offersActs(sight) && alert.state() != Alerts.State.CLEARED ? acts(sight, alert) : List.of());
        steps.show(
                part(
                        sight.t("city.alert.members"),
                        alert.members().stream()
                                .limit(MOST_MEMBERS)
                                .map(sight::toEntity)
                                .toList()),
                part(
                        sight.t("city.alert.steps"),
                        alerts().steps(room.actor(), id).stream()
                                .filter(step -> sight.scene().knows(step.at()))
                                .map(step -> step(sight, step))
                                .toList()));
        return Optional.of(alert.subject());
    }

    private Alerts alerts() {
        return room.engine().controlRoom().alerts();
    }

    private Optional<Alert> over(String id) {
        try {
            return Optional.of(alerts().alert(room.actor(), id));
        } catch (EngineException.NotFound none) {
            return Optional.empty();
        }
    }

    private Facts facts(Sight sight, Alert alert) {
        Words words = sight.words();
        String attribute = evidence.measured().orElse("");
        Facts all = new Facts()
                .fact(sight.t("city.alert.raised"), sight.clock(alert.raised()))
                .fact(
                        attribute.isEmpty() ? sight.t("city.alert.measured") : words.attribute(attribute),
                        sight.t(
                                "city.alert.against",
                                words.value(attribute, alert.value()),
                                words.value(attribute, alert.threshold())));
        alert.assignee().ifPresent(person -> all.fact(sight.t("city.alert.assignee"), words.person(person)));
        alert.silencedUntil().ifPresent(until -> all.fact(sight.t("city.alert.until"), sight.clock(until)));
        alert.caseNumber().ifPresent(number -> all.fact(words.type(Listing.CASE), sight.toCase(number)));
        return all;
    }

    private static Div step(Sight sight, Alerts.Step step) {
        Div line = Sight.box(
                "city-step",
                new Div(sight.words().code("act.", step.what())),
                Sight.span(
                        "hint", sight.clock(step.at()) + " · " + sight.words().person(step.by())));
        if (!step.reason().isEmpty()) {
            line.add(Sight.box("inset", new Text(step.reason())));
        }
        return line;
    }

    private List<Acts.Act> acts(Sight sight, Alert alert) {
        Actor actor = room.actor();
        String id = alert.id();
        List<Acts.Act> all = new ArrayList<>();
        if (alert.state() == Alerts.State.RAISED || sight.scene().call(alert).isPresent()) {
            all.add(new Acts.Act("acknowledge", () -> {
                Field remark = Acts.remark(room.words());
                return new Acts.Form(List.of(remark), () -> alerts().acknowledge(actor, id, remark.value()));
            }));
        }
        all.add(new Acts.Act("assign", () -> assigning(id)));
        all.add(reasoned("escalate", reason -> alerts().escalate(actor, id, reason)));
        all.add(new Acts.Act("silence", () -> silencing(id)));
        if (alert.caseNumber().isEmpty() || alert.nextCase().isPresent()) {
            all.add(reasoned("open", reason -> alerts().openCase(actor, id, reason)));
        }
        return all;
    }

    private Acts.Act reasoned(String key, Consumer<String> deed) {
        return new Acts.Act(key, () -> {
            Field reason = Acts.reason(room.words(), "");
            return new Acts.Form(List.of(reason), () -> deed.accept(reason.value()));
        });
    }

    private Acts.Form assigning(String id) {
        Words words = room.words();
        List<String> operators = room.accounts().all().stream()
                .filter(account -> account.roles().contains(Actor.Role.CITY_OPERATOR))
                .map(Account::personId)
                .filter(person -> words.people().name(person, words.locale()).isPresent())
                .sorted(Comparator.comparing(words::person))
                .toList();
        Field person = Field.choice(
                "city-person", words.t("city.act.person"), words.t("city.act.unchosen"), operators, words::person);
        Field remark = Acts.remark(words);
        return new Acts.Form(
                List.of(person, remark), () -> alerts().assign(room.actor(), id, person.value(), remark.value()));
    }

    private Acts.Form silencing(String id) {
        Words words = room.words();
        Field span = Field.choice(
                "city-span",
                words.t("city.act.span"),
                words.t("city.act.unchosen"),
                SILENCES,
                length -> words.code("city.act.span.", length));
        Field reason = Acts.reason(words, "");
        return new Acts.Form(List.of(span, reason), () -> {
            Duration length = SILENCES.contains(span.value()) ? Duration.parse(span.value()) : Duration.ZERO;
            alerts().silence(room.actor(), id, room.now().get().plus(length), reason.value());
        });
    }
}
