package org.chancery.console.city;

import static org.chancery.console.city.Sight.hint;
import static org.chancery.console.city.Sight.span;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.OrderedList;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.chancery.console.city.CityAddress.Part;
import org.chancery.console.shell.Rows;
import org.chancery.twin.Fault;
import org.chancery.twin.Mirror;
import org.chancery.twin.Order;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.Terms;

/** Renders a device's reported and desired state and its last hour. For a place, charts the devices observing it. */
final class DeviceState {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final int CHARTED = 240;
    private static final int LISTED = 6;
    private static final int WITNESSES = 3;

    private final Sight sight;
    private final Words words;
    private final Mirror mirror;
    private final Spot spot;
    private final Instant until;
    private final Map<String, Reading> reported;
    private final Map<String, Order> desired;
    private final String attribute;
    private final List<Reading> hour;
    private final List<Chart.Series> series;

    DeviceState(Sight sight, Mirror mirror, Spot spot) {
        this.sight = sight;
        this.words = sight.words();
        this.mirror = mirror;
        this.spot = spot;
        // allow for readings newer than the snapshot, and for device clocks that run ahead
        this.until = sight.scene().isLive()
                ? sight.scene().moment().plus(Duration.ofMinutes(1))
                : sight.scene().moment().plusMillis(1);
        this.reported = new TreeMap<>(sight.survey().state().reported(spot.id()));
        this.desired = sight.survey().state().desired(spot.id());
        String asked = sight.address().get(Part.ATTRIBUTE);
        this.attribute = reported.containsKey(asked)
                ? asked
                : spot.amount()
                        .map(Spot.Amount::attribute)
                        .or(() -> reported.keySet().stream().findFirst())
                        .orElse(Terms.OCCUPANCY);
        this.hour = spot.isDevice() && !spot.entity().isPersonal() ? hour(spot) : List.of();
        this.series = spot.isDevice()
                ? List.of(Chart.Series.of(words.attribute(attribute), hour))
                : witnesses()
                        .map(device -> Chart.Series.of(words.name(device), hour(device)))
                        .toList();
    }

    private List<Reading> hour(Spot device) {
        return mirror.readings(device.id(), attribute, until.minus(HOUR), until, CHARTED);
    }

    private Stream<Spot> witnesses() {
        Stream<Spot> all = switch (spot.type()) {
            case Terms.DISTRICT ->
                sight.survey()
                        .ofType(Terms.AIR_STATION)
                        .filter(one -> one.district().equals(spot.id()));
            case Terms.ROAD -> detectors(Terms.OBSERVES);
            case Terms.CORRIDOR ->
                detectors(Terms.ON_CORRIDOR)
                        .filter(one -> one.entity().value(Terms.ENTRY).isPresent());
            default -> Stream.empty();
        };
        return all.limit(WITNESSES);
    }

    private Stream<Spot> detectors(String link) {
        return sight.survey()
                .ofType(Terms.DETECTOR)
                .filter(one -> one.entity().links(link).contains(spot.id()));
    }

    Component reported() {
        if (spot.entity().isPersonal()) {
            return hint(sight.t("city.device.withheld"));
        }
        Set<String> names = new TreeSet<>(reported.keySet());
        names.addAll(desired.keySet());
        if (names.isEmpty()) {
            return spot.isDevice()
                    ? hint(sight.t("city.device.unheard"))
                    : new Paragraph(spot.amount().map(words::amount).orElse(""));
        }
        List<String> columns =
                new ArrayList<>(List.of(sight.t("city.device.attribute"), sight.t("city.device.reported")));
        if (!desired.isEmpty()) {
            columns.add(sight.t("city.device.desired"));
        }
        Rows rows = new Rows(sight.t("city.device.state"), columns);
        rows.setId("city-reported");
        for (String name : names) {
            List<Component> cells = new ArrayList<>(List.of(
                    Sight.to(sight.address().with(Part.ATTRIBUTE, name), words.attribute(name)),
                    reported.containsKey(name) ? told(reported.get(name)) : new Span("–")));
            if (!desired.isEmpty()) {
                cells.add(new Span(
                        desired.containsKey(name)
                                ? words.value(name, desired.get(name).value())
                                : "–"));
            }
            rows.row(cells.toArray(Component[]::new));
        }
        return rows;
    }

    private Div told(Reading reading) {
        return Sight.box(
                "city-told",
                Sight.to(sight.address().choosing(reading), words.value(reading.attribute(), reading.value())),
                span("hint", sight.clock(reading.at())),
                quality(sight, reading));
    }

    static Span quality(Sight sight, Reading reading) {
        Span said = span(
                reading.quality() == Quality.TRUSTED ? "hint" : "city-bad",
                sight.words().code("city.quality.", reading.quality()));
        if (reading.quality() != Quality.TRUSTED) {
            said.getElement().setAttribute("data-icon", "warning");
        }
        return said;
    }

    Div orders() {
        return Panel.part(
                sight.t("city.device.orders"),
                desired.values().stream()
                        .map(order -> order(
                                sight,
                                mirror.orders(order.caseNumber()).stream()
                                        .filter(stage -> stage.id().equals(order.id())
                                                && sight.scene().knows(stage.at()))
                                        .toList(),
                                order,
                                sight.toCase(order.caseNumber())))
                        .toList());
    }

    /**
     * Renders a device command with each stage it has reached.
     *
     * @param whose a link to its case or its device
     */
    static Div order(Sight sight, List<Order> stages, Order order, Anchor whose) {
        Words words = sight.words();
        OrderedList list = new OrderedList();
        list.setClassName("city-stages");
        for (Order stage : stages) {
            boolean failed = stage.stage() == Order.Stage.NOT_APPLIED;
            String word = failed
                    ? sight.t("city.order.failed", words.code("city.reason.", stage.reason()))
                    : words.code("city.order.", stage.stage());
            Span said = span(failed ? "city-bad" : "", word);
            said.getElement().setAttribute("data-icon", failed ? "warning" : "check");
            list.add(new ListItem(said, span("hint", " " + sight.clock(stage.at()))));
        }
        String what = words.attribute(order.attribute()) + " → " + words.value(order.attribute(), order.value());
        return Sight.box("city-order", new Div(whose), span("city-line-title", what), list);
    }

    Component chartHeading() {
        boolean empty = series.stream().allMatch(one -> one.points().isEmpty());
        return empty ? new Div() : new H3(sight.t("city.device.hour", words.attribute(attribute)));
    }

    void chart(Chart chart) {
        chart.lines(words, words.unit(attribute), series, Optional.empty());
    }

    Div readings() {
        Div part = Panel.part(
                sight.t("city.device.readings"),
                hour.reversed().stream().limit(LISTED).map(this::told).toList());
        part.setId("city-readings");
        return part;
    }

    Div faults() {
        List<Fault> faults = spot.isDevice() ? mirror.faults(spot.id(), until.minus(HOUR), until, LISTED) : List.of();
        return Panel.part(
                sight.t("city.device.faults"),
                faults.stream().map(fault -> fault(sight, fault)).toList());
    }

    static Div fault(Sight sight, Fault fault) {
        Span what = new Span(sight.t("city.fault." + fault.kind(), fault.count()));
        return Sight.box("city-pair", what, span("hint", sight.clock(fault.at())));
    }
}
