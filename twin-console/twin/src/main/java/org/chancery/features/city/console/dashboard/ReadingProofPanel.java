package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.QueryParameters;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.Widgets;
import org.chancery.features.city.console.dashboard.CityViewLocation.Param;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinReadModel;

/** Shows one reading and offers a proof that a third party can verify independently. */
class ReadingProofPanel extends CityDetailPanel {

    private final DiffingContainer content = new DiffingContainer("city-part");
    private transient Optional<TwinReadModel.Proof> proof = Optional.empty();

    ReadingProofPanel(CityContext context) {
        super(context);
        add(content);
    }

    @Override
    Optional<String> show(CityViewModel view) {
        CityViewLocation location = view.location();
        String device = location.get(Param.ENTITY);
        String attribute = location.get(Param.ATTRIBUTE);
        Optional<SensorReading> found = CityViewLocation.parseInstant(location.get(Param.READING))
                .filter(view.situation()::hasOccurred)
                .flatMap(at -> context.readModel().readings(device, attribute, at, at.plusMillis(1), 1).stream()
                        .findFirst());
        showHeader(view, view.t("city.reading", view.formatter().attribute(attribute)), district(view, device), device);
        found.ifPresentOrElse(
                reading -> show(view, reading), () -> content.show(Widgets.hint(view.t("city.reading.none"))));
        return Optional.of(device);
    }

    private void show(CityViewModel view, SensorReading reading) {
        proof = proof.or(() -> context.readModel().proof(reading.device(), reading.attribute(), reading.at()));
        content.show(
                new KeyValueList()
                        .addItem(
                                view.t("city.column.value"),
                                view.formatter().value(reading.attribute(), reading.value()))
                        .addItem(view.t("city.reading.at"), view.formatter().dateTime(reading.at()))
                        .addItem(view.t("city.reading.quality"), DeviceStateRenderer.qualityLabel(view, reading))
                        .addItem(
                                view.t("city.reading.sequence"),
                                reading.isVouchedByGateway()
                                        ? view.t("city.reading.unsigned")
                                        : String.valueOf(reading.sequence())),
                new H3(view.t("city.proof")),
                proof.<Component>map(file -> proofSection(view, reading, file))
                        .orElseGet(() -> Widgets.hint(view.t("city.proof.soon"))));
    }

    private static Div proofSection(CityViewModel view, SensorReading reading, TwinReadModel.Proof proof) {
        String query = QueryParameters.simple(Map.of(
                        "device",
                        reading.device(),
                        "attribute",
                        reading.attribute(),
                        "at",
                        reading.at().toString()))
                .getQueryString();
        Anchor file = new Anchor("city-feed/proof?" + query, view.t("city.proof.download"));
        file.setId("city-proof");
        file.setClassName("action primary");
        file.getElement()
                .setAttribute("download", true)
                .setAttribute("router-ignore", true)
                .setAttribute("data-icon", "download");
        return new Div(
                new Paragraph(
                        view.t("city.proof.about", String.valueOf(proof.entry()), String.valueOf(proof.anchor()))),
                new Paragraph(file),
                Widgets.box(
                        "city-places",
                        new Anchor("verify", view.t("city.proof.verify")),
                        new Anchor("ledger?before=" + (proof.anchor() + 1), view.t("city.proof.anchor"))));
    }
}
