package org.chancery.console.city;

import static org.chancery.console.city.Sight.hint;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.QueryParameters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.city.CityAddress.Part;
import org.chancery.console.diagram.Diagram;
import org.chancery.console.shell.Facts;
import org.chancery.engine.Actor;
import org.chancery.engine.Dispatch;
import org.chancery.engine.Dispatch.CityCase;
import org.chancery.engine.Tasks;
import org.chancery.twin.Order;

/** Shows a city case at the selected time: its tokens, device commands and effect. */
class CasePanel extends Panel {

    private static final long serialVersionUID = 1;

    private final Patched facts = new Patched("city-part");
    private final Div place = Sight.box("diagram-place");
    private final Patched rest = new Patched("city-part");
    private final Diagram diagram = new Diagram();
    private transient Optional<CityCase> drawn = Optional.empty();

    CasePanel(Room room) {
        super(room);
        addClassName("city-case");
        add(facts, place, rest);
    }

    @Override
    Optional<String> show(Sight sight) {
        String number = sight.address().get(Part.CASE);
        Optional<CityCase> open = sight.scene().openCase(number);
        Optional<Dispatch.Effect> effect = sight.scene().effects().stream()
                .filter(one -> one.caseNumber().equals(number))
                .findFirst();
        Optional<String> subject = open.map(CityCase::subject).or(() -> effect.map(Dispatch.Effect::subject));
        head(sight, sight.t("city.case", number), subject.orElse(""));
        facts.show(
                open.<Component>map(one -> new Facts()
                                .fact(
                                        sight.t("city.case.service"),
                                        sight.words().service(one))
                                .fact(sight.t("city.case.started"), sight.clock(one.started()))
                                .fact(
                                        sight.t("city.case.current-step"),
                                        new Div(new Div(sight.words().steps(one)), sight.due(one))))
                        .orElseGet(() ->
                                hint(sight.t(sight.scene().isLive() ? "city.case.closed" : "city.case.not-then"))),
                new Paragraph(effect.map(one -> Overview.said(sight, one)).orElse("")),
                links(sight, number, open.isPresent()));
        draw(sight, open);
        Map<String, List<Order>> orders = room.mirror().orders(number).stream()
                .filter(stage -> sight.scene().knows(stage.at()))
                .collect(Collectors.groupingBy(Order::id, LinkedHashMap::new, Collectors.toList()));
        rest.show(
                part(
                        sight.t("city.alerts"),
                        sight.scene().alerts().stream()
                                .filter(alert -> alert.caseNumber().equals(Optional.of(number)))
                                .map(sight::line)
                                .toList()),
                part(
                        sight.t("city.device.orders"),
                        orders.values().stream()
                                .map(stages -> DeviceState.order(
                                        sight,
                                        stages,
                                        stages.getLast(),
                                        sight.toEntity(stages.getLast().device())))
                                .toList()));
        return subject;
    }

    private Div links(Sight sight, String number, boolean open) {
        Div links = Sight.box("city-places");
        if (open && room.offersActs(sight) && room.actor().is(Actor.Role.CLERK)) {
            for (Tasks.Task task : room.engine().tasks().inbox(room.actor(), number)) {
                String name =
                        room.words().models().element(task.definitionId(), task.element(), task.name(), getLocale());
                Anchor link = new Anchor(
                        "inbox?" + QueryParameters.of("task", task.id()).getQueryString(), name);
                link.setClassName("action primary");
                links.add(link);
            }
        }
        // analysts may see the city, but not case details
        if (Stream.of(Actor.Role.CITY_OPERATOR, Actor.Role.AUDITOR, Actor.Role.ADMINISTRATOR)
                        .anyMatch(room.actor()::is)
                && number.matches("[\\w-]+")) {
            links.add(new Anchor("case/" + number, sight.t("city.case.file")));
        }
        return links;
    }

    private void draw(Sight sight, Optional<CityCase> open) {
        if (open.equals(drawn)) {
            return;
        }
        if (open.isEmpty()) {
            place.removeAll();
        } else if (drawn.isEmpty()) {
            place.add(diagram);
        }
        drawn = open;
        open.ifPresent(one -> diagram.show(
                room.engine().models().diagram(one.definitionId()),
                sight.t("case.diagram"),
                room.words().models().of(one.definitionId(), getLocale()),
                one.tokens(),
                List.of(),
                List.of()));
    }
}
