package org.chancery.console.city;

import static org.chancery.console.city.Sight.hint;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.console.shell.Facts;
import org.chancery.console.shell.Notice;
import org.chancery.engine.Alerts.Alert;
import org.chancery.twin.Evidence;
import org.chancery.twin.Mirror;
import org.chancery.twin.Reading;
import org.chancery.twin.Terms;

/** Shows the evidence captured when an alert was raised, but only if it still matches the hash in the ledger. */
class FrozenEvidence extends Div {

    private static final long serialVersionUID = 1;
    private static final int CHARTED = 3;
    private static final int LISTED = 8;

    private final Patched above = new Patched("city-part");
    private final Chart chart = new Chart();
    private final Patched below = new Patched("city-part");
    private transient Optional<Evidence> frozen = Optional.empty();
    private String measured = "";

    FrozenEvidence() {
        setId("city-evidence");
        add(above, chart, below);
    }

    void show(Sight sight, Mirror mirror, Alert alert) {
        H3 heading = new H3(sight.t("city.evidence"));
        try {
            frozen = frozen.or(() -> Evidence.of(mirror, alert.evidence()));
        } catch (Evidence.Altered altered) {
            above.show(
                    heading,
                    new Notice(
                            Notice.Kind.PROBLEM,
                            sight.t("city.evidence.altered"),
                            sight.t("city.evidence.altered.next")));
            return;
        }
        above.show(heading, hint(sight.t(frozen.isPresent() ? "city.evidence.about" : "city.evidence.none")));
        frozen.ifPresent(evidence -> show(sight, evidence, alert));
    }

    /** Returns the attribute of the value and threshold; empty if the rule counts reports or uses a difference. */
    Optional<String> measured() {
        return Optional.of(measured).filter(attribute -> !attribute.isEmpty());
    }

    private void show(Sight sight, Evidence evidence, Alert alert) {
        Words words = sight.words();
        List<Evidence.Series> all = Stream.concat(evidence.readings().stream(), evidence.neighbours().stream())
                .filter(series -> !series.readings().isEmpty())
                .toList();
        String attribute = all.isEmpty() ? "" : all.getFirst().attribute();
        // other rules count reports or use a difference, so their threshold cannot be charted
        boolean level =
                Set.of(Terms.OCCUPANCY, Terms.QUEUE, Terms.SPEED, Terms.TRAVEL_TIME, Terms.AQI, Terms.PM25, Terms.POWER)
                                .contains(attribute)
                        && attribute.equals(evidence.table().outputs().get("attribute"));
        measured = level ? attribute : "";
        chart.lines(
                words,
                words.unit(attribute),
                all.stream()
                        .filter(series -> series.attribute().equals(attribute))
                        .limit(CHARTED)
                        .map(series -> Chart.Series.of(sight.name(series.device()), series.readings()))
                        .toList(),
                Optional.of(alert.threshold()).filter(threshold -> level));
        Facts facts = new Facts()
                .fact(
                        sight.t("city.evidence.table"),
                        sight.t(
                                "city.evidence.version",
                                evidence.table().decision(),
                                evidence.table().version()));
        evidence.touched().forEach((type, ids) -> facts.fact(words.type(type), touched(sight, ids)));
        facts.fact(sight.t("city.evidence.hash"), new Code(alert.evidence()));
        below.show(
                Sight.list(all.stream().limit(LISTED).map(series -> last(sight, series))),
                Sight.list(evidence.faults().stream().limit(LISTED).map(fault -> DeviceState.fault(sight, fault))),
                facts);
    }

    private static Div last(Sight sight, Evidence.Series series) {
        Reading reading = series.readings().getLast();
        return Sight.box(
                "city-pair",
                sight.toEntity(series.device()),
                Sight.to(
                        sight.address().choosing(reading),
                        sight.words().amount(new Spot.Amount(reading.attribute(), reading.value(), reading.at()))));
    }

    private static Div touched(Sight sight, List<String> ids) {
        Div links = Sight.box(
                "city-places", ids.stream().limit(CHARTED).map(sight::toEntity).toArray(Component[]::new));
        if (ids.size() > CHARTED) {
            links.add(Sight.span("hint", sight.t("city.evidence.more", ids.size() - CHARTED)));
        }
        return links;
    }
}
