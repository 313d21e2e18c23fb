package org.chancery.console.city;

import static org.chancery.console.city.Sight.hint;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H3;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.QueryParameters;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.city.CityAddress.Part;
import org.chancery.console.shell.Facts;
import org.chancery.twin.Mirror;
import org.chancery.twin.Reading;

/** Shows one reading and offers a proof that a third party can verify independently. */
class ReadingPanel extends Panel {

    private static final long serialVersionUID = 1;

    private final Patched content = new Patched("city-part");
    private transient Optional<Mirror.Proof> proof = Optional.empty();

    ReadingPanel(Room room) {
        super(room);
        add(content);
    }

    @Override
    Optional<String> show(Sight sight) {
        CityAddress address = sight.address();
        String device = address.get(Part.ENTITY);
        String attribute = address.get(Part.ATTRIBUTE);
        Optional<Reading> found = CityAddress.moment(address.get(Part.READING))
                .filter(sight.scene()::knows)
                .flatMap(at -> room.mirror().readings(device, attribute, at, at.plusMillis(1), 1).stream()
                        .findFirst());
        head(sight, sight.t("city.reading", sight.words().attribute(attribute)), district(sight, device), device);
        found.ifPresentOrElse(reading -> show(sight, reading), () -> content.show(hint(sight.t("city.reading.none"))));
        return Optional.of(device);
    }

    private void show(Sight sight, Reading reading) {
        proof = proof.or(() -> room.mirror().proof(reading.device(), reading.attribute(), reading.at()));
        content.show(
                new Facts()
                        .fact(sight.t("city.column.value"), sight.words().value(reading.attribute(), reading.value()))
                        .fact(sight.t("city.reading.at"), sight.words().second(reading.at()))
                        .fact(sight.t("city.reading.quality"), DeviceState.quality(sight, reading))
                        .fact(sight.t("city.reading.sequence"), String.valueOf(reading.sequence())),
                new H3(sight.t("city.proof")),
                proof.<Component>map(file -> proved(sight, reading, file))
                        .orElseGet(() -> hint(sight.t("city.proof.soon"))));
    }

    private static Div proved(Sight sight, Reading reading, Mirror.Proof proof) {
        String query = QueryParameters.simple(Map.of(
                        "device",
                        reading.device(),
                        "attribute",
                        reading.attribute(),
                        "at",
                        reading.at().toString()))
                .getQueryString();
        Anchor file = new Anchor("city-feed/proof?" + query, sight.t("city.proof.download"));
        file.setId("city-proof");
        file.setClassName("action primary");
        file.getElement()
                .setAttribute("download", true)
                .setAttribute("router-ignore", true)
                .setAttribute("data-icon", "download");
        return new Div(
                new Paragraph(
                        sight.t("city.proof.about", String.valueOf(proof.entry()), String.valueOf(proof.anchor()))),
                new Paragraph(file),
                Sight.box(
                        "city-places",
                        new Anchor("verify", sight.t("city.proof.verify")),
                        new Anchor("ledger?before=" + (proof.anchor() + 1), sight.t("city.proof.anchor"))));
    }
}
