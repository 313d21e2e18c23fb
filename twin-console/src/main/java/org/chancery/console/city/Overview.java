package org.chancery.console.city;

import static org.chancery.console.city.Sight.hint;
import static org.chancery.console.city.Sight.list;

import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.city.CityAddress.Part;
import org.chancery.engine.Dispatch;
import org.chancery.twin.Terms;

/** The sidebar next to the map: the most urgent alerts, open cases and a comparison of districts. */
class Overview extends Section {

    private static final long serialVersionUID = 1;
    private static final int ALERTS = 6;
    private static final int CASES = 4;
    private static final int EFFECTS = 3;
    private static final int DISTRICTS = 12;

    private final Patched above = new Patched("city-part");
    private final Chart chart = new Chart();
    private final Patched below = new Patched("city-part");

    Overview(Words words) {
        addClassNames("city-rail", "city-overview");
        getElement().setAttribute("aria-label", words.t("city.overview")).setAttribute("tabindex", "0");
        above.getElement().setAttribute("data-key", "list");
        add(above, chart, below);
    }

    void show(Sight sight) {
        Scene scene = sight.scene();
        Layer layer = sight.address().layer();
        List<Spot> districts =
                sight.survey().ofType(Terms.DISTRICT).limit(DISTRICTS).toList();
        Map<String, Double> amounts = amounts(sight, layer);
        List<Spot> measured = districts.stream()
                .filter(spot -> amounts.containsKey(spot.id()))
                .toList();
        String title = sight.t("city.districts." + layer.key());
        above.show(
                some(
                        sight,
                        "alerts",
                        Listing.ALERT,
                        scene.alerts().size(),
                        scene.alerts().stream().limit(ALERTS).map(sight::line).toList()),
                some(
                        sight,
                        "cases",
                        Listing.CASE,
                        scene.cases().size(),
                        scene.cases().stream().limit(CASES).map(sight::line).toList()),
                measured.isEmpty() ? new Div() : new H2(title));
        chart.bars(
                sight.words(),
                "",
                measured.stream().map(sight.words()::name).toList(),
                List.of(Chart.Series.bars(title, measured.stream().map(spot -> amounts.get(spot.id())))));
        Div places = Sight.box("city-places");
        Stream.concat(districts.stream(), sight.survey().ofType(Terms.CORRIDOR).limit(DISTRICTS))
                .forEach(spot -> {
                    Anchor link = sight.toEntity(spot.id());
                    Optional.ofNullable(amounts.get(spot.id()))
                            .ifPresent(amount -> link.add(
                                    Sight.span("heard-only", " " + sight.words().number(amount))));
                    places.add(link);
                });
        below.show(places, effects(sight));
    }

    private static Div some(Sight sight, String key, String type, int all, List<Anchor> lines) {
        Div part = new Div(
                new H2(sight.t("city." + key)),
                all == 0 ? hint(sight.t("city." + key + ".none")) : list(lines.stream()));
        part.setId("city-" + key);
        if (all > lines.size()) {
            part.add(Sight.to(sight.address().table().with(Part.TYPE, type), sight.t("city.all", all)));
        }
        return part;
    }

    private static Div effects(Sight sight) {
        List<Dispatch.Effect> effects = sight.scene().effects();
        return effects.isEmpty()
                ? new Div()
                : new Div(
                        new H2(sight.t("city.effects")),
                        list(effects.stream()
                                .limit(EFFECTS)
                                .map(effect -> new Paragraph(
                                        new Text(said(sight, effect) + " "), sight.toCase(effect.caseNumber())))),
                        Sight.box("city-places", new Anchor("city/effects", sight.t("effects.title"))));
    }

    static String said(Sight sight, Dispatch.Effect effect) {
        Words words = sight.words();
        return sight.t(
                "city.effect",
                sight.name(effect.subject()),
                words.attribute(effect.what()),
                words.value(effect.what(), effect.before()),
                words.value(effect.what(), effect.after()));
    }

    /** Returns the layer's metric for each district. */
    private static Map<String, Double> amounts(Sight sight, Layer layer) {
        Survey survey = sight.survey();
        return switch (layer) {
            case TRAFFIC, AIR ->
                survey.ofType(layer == Layer.AIR ? Terms.DISTRICT : Terms.ROAD)
                        .filter(spot -> spot.trusted().isPresent())
                        .collect(Collectors.groupingBy(
                                Spot::district,
                                Collectors.averagingDouble(
                                        spot -> spot.trusted().orElseThrow())));
            case ENERGY ->
                survey.on(layer)
                        .collect(Collectors.toMap(
                                Spot::district, spot -> spot.trusted().orElse(0.0), Double::sum));
            case FACILITIES -> counted(survey.on(layer).filter(Spot::isDevice), spot -> spot.grade() != Grade.LOW);
            case PARCELS -> counted(survey.on(layer), spot -> spot.is(Terms.COMPANY));
            case CASES, BASE ->
                counted(
                        sight.scene().cases().stream().flatMap(open -> survey.spot(open.subject()).stream()),
                        any -> true);
        };
    }

    private static Map<String, Double> counted(Stream<Spot> spots, Predicate<Spot> counts) {
        return spots.collect(Collectors.toMap(Spot::district, spot -> counts.test(spot) ? 1.0 : 0.0, Double::sum));
    }
}
