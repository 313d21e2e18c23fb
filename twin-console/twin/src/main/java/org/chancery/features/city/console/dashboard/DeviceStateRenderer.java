package org.chancery.features.city.console.dashboard;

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
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.Widgets;
import org.chancery.features.city.console.dashboard.CityViewLocation.Param;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.IngestFault;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinReadModel;

/** Renders a device's reported and desired state and its last hour. For a place, charts the devices observing it. */
final class DeviceStateRenderer {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final int MAX_CHART_POINTS = 240;
    private static final int MAX_LISTED = 6;
    private static final int MAX_OBSERVERS = 3;

    private final CityViewModel view;
    private final CityFormatter formatter;
    private final TwinReadModel readModel;
    private final MapFeature feature;
    private final Instant until;
    private final Map<String, SensorReading> reported;
    private final Map<String, DeviceCommand> desired;
    private final String attribute;
    private final List<SensorReading> lastHour;
    private final List<CityChart.Series> series;

    DeviceStateRenderer(CityViewModel view, TwinReadModel readModel, MapFeature feature) {
        this.view = view;
        this.formatter = view.formatter();
        this.readModel = readModel;
        this.feature = feature;
        // allow for readings newer than the snapshot, and for device clocks that run ahead
        this.until = view.situation().isLive()
                ? view.situation().time().plus(Duration.ofMinutes(1))
                : view.situation().time().plusMillis(1);
        this.reported = new TreeMap<>(view.snapshot().state().reported(feature.id()));
        this.desired = view.snapshot().state().desired(feature.id());
        String requested = view.location().get(Param.ATTRIBUTE);
        this.attribute = reported.containsKey(requested)
                ? requested
                : feature.amount()
                        .map(MapFeature.Metric::attribute)
                        .or(() -> reported.keySet().stream().findFirst())
                        .orElse(CityVocabulary.OCCUPANCY);
        boolean reports = feature.isDevice() || !reported.isEmpty();
        this.lastHour = reports && !feature.entity().isPersonal() ? lastHour(feature) : List.of();
        this.series = reports
                ? List.of(CityChart.Series.of(formatter.attribute(attribute), lastHour))
                : observingDevices()
                        .map(device -> CityChart.Series.of(formatter.name(device), lastHour(device)))
                        .toList();
    }

    private List<SensorReading> lastHour(MapFeature device) {
        return readModel.readings(device.id(), attribute, until.minus(HOUR), until, MAX_CHART_POINTS);
    }

    private Stream<MapFeature> observingDevices() {
        Stream<MapFeature> all = switch (feature.type()) {
            case CityVocabulary.DISTRICT ->
                view.snapshot()
                        .ofType(CityVocabulary.AIR_STATION)
                        .filter(one -> one.district().equals(feature.id()));

            case CityVocabulary.CORRIDOR ->
                view.snapshot()
                        .ofType(CityVocabulary.DETECTOR)
                        .filter(one ->
                                one.entity().links(CityVocabulary.ON_CORRIDOR).contains(feature.id()))
                        .filter(one -> one.entity().value(CityVocabulary.ENTRY).isPresent());
            default ->
                view.snapshot()
                        .inLayer(view.snapshot().layerOf(feature.type()))
                        .filter(one ->
                                one.entity().links(CityVocabulary.OBSERVES).contains(feature.id()));
        };
        return all.limit(MAX_OBSERVERS);
    }

    Component stateTable() {
        if (feature.entity().isPersonal()) {
            return Widgets.hint(view.t("city.device.withheld"));
        }
        Set<String> names = new TreeSet<>(reported.keySet());
        names.addAll(desired.keySet());
        if (names.isEmpty()) {
            return feature.isDevice()
                    ? Widgets.hint(view.t("city.device.unheard"))
                    : new Paragraph(feature.amount().map(formatter::metric).orElse(""));
        }
        List<String> columns =
                new ArrayList<>(List.of(view.t("city.device.attribute"), view.t("city.device.reported")));
        if (!desired.isEmpty()) {
            columns.add(view.t("city.device.desired"));
        }
        DataTable rows = new DataTable(view.t("city.device.state"), columns);
        rows.setId("city-reported");
        for (String name : names) {
            List<Component> cells = new ArrayList<>(List.of(
                    CityViewModel.link(view.location().with(Param.ATTRIBUTE, name), formatter.attribute(name)),
                    reported.containsKey(name) ? readingCell(reported.get(name)) : new Span("–")));
            if (!desired.isEmpty()) {
                cells.add(new Span(
                        desired.containsKey(name)
                                ? formatter.value(name, desired.get(name).value())
                                : "–"));
            }
            rows.addRow(cells.toArray(Component[]::new));
        }
        return rows;
    }

    private Div readingCell(SensorReading reading) {
        return Widgets.box(
                "city-told",
                CityViewModel.link(
                        view.location().withSelection(reading), formatter.value(reading.attribute(), reading.value())),
                Widgets.span("hint", view.formatTime(reading.at())),
                qualityLabel(view, reading));
    }

    static Span qualityLabel(CityViewModel view, SensorReading reading) {
        Span label = Widgets.span(
                reading.quality() == ReadingQuality.TRUSTED ? "hint" : "city-bad",
                view.formatter().label("city.quality.", reading.quality())
                        + (reading.isVouchedByGateway() ? " · " + view.t("city.reading.gateway") : ""));
        if (reading.quality() != ReadingQuality.TRUSTED) {
            label.getElement().setAttribute("data-icon", "warning");
        }
        return label;
    }

    Div commands() {
        return CityDetailPanel.section(
                view.t("city.device.orders"),
                desired.values().stream()
                        .map(command -> commandItem(
                                view,
                                readModel.commands(command.caseNumber()).stream()
                                        .filter(stage -> stage.id().equals(command.id())
                                                && view.situation().hasOccurred(stage.at()))
                                        .toList(),
                                command,
                                view.caseLink(command.caseNumber())))
                        .toList());
    }

    /**
     * Renders a device command with each stage it has reached.
     *
     * @param ownerLink a link to its case or its device
     */
    static Div commandItem(CityViewModel view, List<DeviceCommand> stages, DeviceCommand command, Anchor ownerLink) {
        CityFormatter formatter = view.formatter();
        OrderedList list = new OrderedList();
        list.setClassName("city-stages");
        for (DeviceCommand stage : stages) {
            boolean failed = stage.stage() == DeviceCommand.Stage.NOT_APPLIED;
            String text = failed
                    ? view.t("city.order.failed", formatter.label("city.reason.", stage.reason()))
                    : formatter.label("city.order.", stage.stage());
            Span label = Widgets.span(failed ? "city-bad" : "", text);
            label.getElement().setAttribute("data-icon", failed ? "warning" : "check");
            list.add(new ListItem(label, Widgets.span("hint", " " + view.formatTime(stage.at()))));
        }
        String title = formatter.attribute(command.attribute()) + " → "
                + formatter.value(command.attribute(), command.value());
        return Widgets.box("city-order", new Div(ownerLink), Widgets.span("city-line-title", title), list);
    }

    Component chartHeading() {
        boolean empty = series.stream().allMatch(one -> one.points().isEmpty());
        return empty ? new Div() : new H3(view.t("city.device.hour", formatter.attribute(attribute)));
    }

    void updateChart(CityChart chart) {
        chart.showLines(formatter, formatter.unit(attribute), series, Optional.empty());
    }

    Div readings() {
        Div section = CityDetailPanel.section(
                view.t("city.device.readings"),
                lastHour.reversed().stream()
                        .limit(MAX_LISTED)
                        .map(this::readingCell)
                        .toList());
        section.setId("city-readings");
        return section;
    }

    Div faults() {
        List<IngestFault> faults =
                feature.isDevice() ? readModel.faults(feature.id(), until.minus(HOUR), until, MAX_LISTED) : List.of();
        return CityDetailPanel.section(
                view.t("city.device.faults"),
                faults.stream().map(fault -> faultItem(view, fault)).toList());
    }

    static Div faultItem(CityViewModel view, IngestFault fault) {
        Span title = new Span(view.t("city.fault." + fault.kind(), fault.count()));
        return Widgets.box("city-pair", title, Widgets.span("hint", view.formatTime(fault.at())));
    }
}
