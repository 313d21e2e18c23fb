package org.chancery.console.city;

import static org.chancery.console.city.Sight.hint;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.city.CityAddress.Part;
import org.chancery.console.shell.Facts;
import org.chancery.engine.Dispatch.CityCase;
import org.chancery.twin.Attribute;
import org.chancery.twin.Ngsi;
import org.chancery.twin.Terms;

/** Shows a district, road or device: its state, related entities, alerts and cases. */
class EntityPanel extends Panel {

    private static final long serialVersionUID = 1;

    /** Larger groups are shown as a count that links to the table. */
    private static final int NAMED = 5;

    private static final int MOST_LINKS = 12;
    private static final int MOST_ACCESSES = 20;

    private final Patched state = new Patched("city-part");
    private final Chart chart = new Chart();
    private final Acts acts;
    private final WhatIf whatIf;
    private final Patched rest = new Patched("city-part");

    EntityPanel(Room room) {
        super(room);
        acts = new Acts(room);
        whatIf = new WhatIf(room);
        add(state, chart, whatIf, acts, rest);
    }

    @Override
    Optional<String> show(Sight sight) {
        String id = sight.address().get(Part.ENTITY);
        Optional<Spot> found = sight.survey().spot(id);
        head(
                sight,
                sight.name(id),
                found.filter(spot -> !spot.is(Terms.DISTRICT))
                        .map(Spot::district)
                        .orElse(""));
        chart.setVisible(found.isPresent());
        whatIf.setVisible(found.filter(spot -> spot.is(Terms.CORRIDOR)).isPresent()
                && sight.scene().isLive());
        if (found.isEmpty()) {
            state.show(hint(sight.t("city.entity.none")));
            acts.offer(List.of());
            rest.show(authors(sight, id));
            return Optional.empty();
        }
        Spot spot = found.get();
        List<CityCase> cases = sight.scene().cases().stream()
                .filter(open -> open.subject().equals(id))
                .toList();
        List<Anchor> concerns = Stream.concat(
                        sight.scene().alerts().stream()
                                .filter(alert -> alert.subject().equals(id)
                                        || alert.members().contains(id))
                                .map(sight::line),
                        cases.stream().map(sight::line))
                .toList();
        DeviceState device = new DeviceState(sight, room.mirror(), spot);
        Span kind = Sight.span("tag", sight.words().type(spot.type()));
        state.show(
                Sight.box("city-tags", kind, sight.grade(spot)),
                device.reported(),
                device.orders(),
                part(sight.t("city.entity.concerns"), concerns),
                device.chartHeading());
        device.chart(chart);
        whatIf.show(sight, spot, cases);
        acts.offer(
                room.offersActs(sight) && cases.isEmpty()
                        ? Acts.opening(room, spot, whatIf.ground()).stream().toList()
                        : List.of());
        rest.show(
                device.readings(),
                device.faults(),
                accesses(sight, spot),
                within(sight, spot),
                described(sight, spot),
                authors(sight, id));
        return Optional.of(id);
    }

    /** Lists the cases that read the entity, with their purposes. A household device shows nothing else. */
    private Div accesses(Sight sight, Spot spot) {
        Words words = sight.words();
        List<Div> lines =
                room.engine().controlRoom().dispatch().accesses(room.actor(), spot.id(), MOST_ACCESSES).stream()
                        .filter(access -> sight.scene().knows(access.at()))
                        .map(access -> Sight.box(
                                "city-step",
                                Sight.box(
                                        "city-pair",
                                        sight.toCase(access.caseNumber()),
                                        Sight.span("hint", sight.clock(access.at()))),
                                new Div(access.attributes().stream()
                                        .map(words::attribute)
                                        .collect(Collectors.joining(" · "))),
                                Sight.box("inset", new Text(access.purpose()))))
                        .toList();
        Div part =
                lines.isEmpty() && spot.entity().isPersonal() && sight.scene().isLive()
                        ? new Div(new H3(sight.t("city.accesses")), hint(sight.t("city.accesses.none")))
                        : part(sight.t("city.accesses"), lines);
        if (lines.size() == MOST_ACCESSES) {
            part.add(hint(sight.t("city.accesses.newest", MOST_ACCESSES)));
        }
        part.setId("city-accesses");
        return part;
    }

    /** Shows who last changed the entity over NGSI-LD, if that was before the selected time. */
    private Div authors(Sight sight, String id) {
        Ngsi.Authorship authors = room.twin().ngsi().authorship(room.actor(), id);
        Div part = part(
                sight.t("city.authors"),
                Stream.concat(
                                write(sight, "city.authors.last", authors.last()),
                                write(sight, "city.authors.wiring", authors.wiring()))
                        .toList());
        part.setId("city-authors");
        return part;
    }

    private static Stream<Div> write(Sight sight, String key, Optional<Ngsi.Write> write) {
        return write.filter(it -> sight.scene().knows(it.at())).stream()
                .map(it -> Sight.box(
                        "city-step",
                        new Div(sight.t(key)),
                        Sight.span(
                                "hint",
                                sight.clock(it.at()) + " · " + sight.words().person(it.by()))));
    }

    /** Lists the entities that refer to this one in a relationship, by type. */
    private static Div within(Sight sight, Spot spot) {
        Map<String, List<Spot>> byType = sight.survey()
                .spots()
                .filter(other -> other != spot && (other.district().equals(spot.id()) || names(other, spot.id())))
                .collect(Collectors.groupingBy(Spot::type, TreeMap::new, Collectors.toList()));
        List<Component> lines = new ArrayList<>();
        byType.forEach((type, spots) -> {
            if (spots.size() > NAMED && spot.is(Terms.DISTRICT)) {
                Layer layer = Layer.of(type) == Layer.BASE ? sight.address().layer() : Layer.of(type);
                CityAddress table =
                        sight.address().on(layer).table().with(Part.TYPE, type).with(Part.DISTRICT, spot.id());
                lines.add(Sight.box(
                        "city-pair",
                        Sight.to(table, sight.words().type(type)),
                        new Span(sight.words().number(spots.size()))));
            } else {
                spots.stream()
                        .limit(MOST_LINKS * 2L)
                        .forEach(one -> lines.add(Sight.box("city-pair", sight.toEntity(one.id()), sight.grade(one))));
            }
        });
        return part(sight.t("city.entity.within"), lines);
    }

    private static boolean names(Spot other, String id) {
        return other.entity().attributes().entrySet().stream()
                .anyMatch(attribute -> !attribute.getKey().equals(Terms.NEIGHBOURS)
                        && attribute.getValue() instanceof Attribute.Relationship link
                        && link.objects().contains(id));
    }

    private static Div described(Sight sight, Spot spot) {
        Words words = sight.words();
        Facts facts = new Facts();
        spot.entity().attributes().forEach((name, attribute) -> {
            if (attribute instanceof Attribute.Property property && !name.equals(Terms.NAME)) {
                facts.fact(words.attribute(name), words.value(name, property.value()));
            } else if (attribute instanceof Attribute.Relationship link) {
                facts.fact(
                        words.attribute(name),
                        Sight.box(
                                "city-places",
                                link.objects().stream()
                                        .limit(MOST_LINKS)
                                        .map(sight::toEntity)
                                        .toArray(Component[]::new)));
            }
        });
        facts.fact(sight.t("city.entity.id"), new Code(spot.id()));
        return new Div(new H3(sight.t("city.entity.described")), facts);
    }
}
