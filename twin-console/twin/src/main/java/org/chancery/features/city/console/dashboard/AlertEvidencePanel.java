package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.city.twin.AlertEvidence;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinReadModel;

/** Shows the evidence captured when an alert was raised, but only if it still matches the hash in the ledger. */
class AlertEvidencePanel extends Div {

    private static final int MAX_SERIES = 3;
    private static final int MAX_LISTED = 8;

    private final DiffingContainer above = new DiffingContainer("city-part");
    private final CityChart chart = new CityChart();
    private final DiffingContainer below = new DiffingContainer("city-part");
    private transient Optional<AlertEvidence> cached = Optional.empty();
    private String measuredAttribute = "";

    AlertEvidencePanel() {
        setId("city-evidence");
        add(above, chart, below);
    }

    void show(CityViewModel view, TwinReadModel readModel, Alert alert) {
        H3 heading = new H3(view.t("city.evidence"));
        try {
            cached = cached.or(() -> AlertEvidence.find(readModel, alert.evidence()));
        } catch (AlertEvidence.HashMismatchException altered) {
            above.show(
                    heading,
                    MessageBanner.problem(view.t("city.evidence.altered"), view.t("city.evidence.altered.next")));
            return;
        }
        above.show(heading, Widgets.hint(view.t(cached.isPresent() ? "city.evidence.about" : "city.evidence.none")));
        cached.ifPresent(evidence -> show(view, evidence, alert));
    }

    /** Returns the attribute of the value and threshold; empty if the rule counts reports or uses a difference. */
    Optional<String> measuredAttribute() {
        return Optional.of(measuredAttribute).filter(attribute -> !attribute.isEmpty());
    }

    private void show(CityViewModel view, AlertEvidence evidence, Alert alert) {
        CityFormatter formatter = view.formatter();
        List<AlertEvidence.Series> all = Stream.concat(evidence.readings().stream(), evidence.neighbours().stream())
                .filter(series -> !series.readings().isEmpty())
                .toList();
        String attribute = all.isEmpty() ? "" : all.getFirst().attribute();
        // other rules count reports or use a difference, so their threshold cannot be charted
        boolean levelRule =
                (view.domains().all().alerts().containsKey(alert.rule()) || attribute.equals(CityVocabulary.POWER))
                        && attribute.equals(evidence.table().outputs().get("attribute"));
        measuredAttribute = levelRule ? attribute : "";
        chart.showLines(
                formatter,
                formatter.unit(attribute),
                all.stream()
                        .filter(series -> series.attribute().equals(attribute))
                        .limit(MAX_SERIES)
                        .map(series -> CityChart.Series.of(view.name(series.device()), series.readings()))
                        .toList(),
                Optional.of(alert.threshold()).filter(threshold -> levelRule));
        KeyValueList details = new KeyValueList()
                .addItem(
                        view.t("city.evidence.table"),
                        view.t(
                                "city.evidence.version",
                                evidence.table().decision(),
                                evidence.table().version()));
        evidence.affected().forEach((type, ids) -> details.addItem(formatter.type(type), affectedLinks(view, ids)));
        details.addItem(view.t("city.evidence.hash"), new Code(alert.evidence()));
        below.show(
                CityViewModel.list(all.stream().limit(MAX_LISTED).map(series -> lastReading(view, series))),
                CityViewModel.list(evidence.faults().stream()
                        .limit(MAX_LISTED)
                        .map(fault -> DeviceStateRenderer.faultItem(view, fault))),
                details);
    }

    private static Div lastReading(CityViewModel view, AlertEvidence.Series series) {
        SensorReading reading = series.readings().getLast();
        return Widgets.box(
                "city-pair",
                view.entityLink(series.device()),
                CityViewModel.link(
                        view.location().withSelection(reading),
                        view.formatter()
                                .metric(new MapFeature.Metric(reading.attribute(), reading.value(), reading.at()))));
    }

    private static Div affectedLinks(CityViewModel view, List<String> ids) {
        Div links = Widgets.box(
                "city-places",
                ids.stream().limit(MAX_SERIES).map(view::entityLink).toArray(Component[]::new));
        if (ids.size() > MAX_SERIES) {
            links.add(Widgets.span("hint", view.t("city.evidence.more", ids.size() - MAX_SERIES)));
        }
        return links;
    }
}
