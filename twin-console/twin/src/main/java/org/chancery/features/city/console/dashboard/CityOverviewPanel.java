package org.chancery.features.city.console.dashboard;

import static org.chancery.features.city.console.dashboard.CityViewModel.list;

import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.shell.PortalPaths;
import org.chancery.console.shell.Widgets;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.console.dashboard.CityViewLocation.Param;
import org.chancery.features.city.twin.CityDomain;
import org.chancery.features.city.twin.CityVocabulary;

/** The sidebar next to the map: the most urgent alerts, open cases and a comparison of districts. */
class CityOverviewPanel extends Section {

    private static final int MAX_ALERTS = 6;
    private static final int MAX_CASES = 4;
    private static final int MAX_EFFECTS = 3;
    private static final int MAX_DISTRICTS = 12;

    private final DiffingContainer above = new DiffingContainer("city-part");
    private final CityChart chart = new CityChart();
    private final DiffingContainer casesHeading = new DiffingContainer("city-part");
    private final CityChart casesChart = new CityChart();
    private final DiffingContainer below = new DiffingContainer("city-part");

    CityOverviewPanel(CityFormatter formatter) {
        addClassNames("city-rail", "city-overview");
        getElement().setAttribute("aria-label", formatter.t("city.overview")).setAttribute("tabindex", "0");
        above.getElement().setAttribute("data-key", "list");
        add(above, chart, casesHeading, casesChart, below);
    }

    void show(CityViewModel view) {
        CitySituation situation = view.situation();
        String layer = view.layers().getFirst();
        List<MapFeature> districts = view.snapshot()
                .ofType(CityVocabulary.DISTRICT)
                .limit(MAX_DISTRICTS)
                .toList();
        Map<String, Double> values = districtValues(view, layer);
        List<MapFeature> measured = districts.stream()
                .filter(feature -> values.containsKey(feature.id())
                        && view.layer(layer).districts().isPresent())
                .toList();
        String title = view.layer(layer).districts().map(view.formatter()::text).orElse("");
        above.show(
                previewSection(
                        view,
                        "alerts",
                        CityTable.ALERT,
                        situation.alerts().size(),
                        situation.alerts().stream()
                                .limit(MAX_ALERTS)
                                .map(view::listEntry)
                                .toList()),
                previewSection(
                        view,
                        "cases",
                        CityTable.CASE,
                        situation.cases().size(),
                        situation.cases().stream()
                                .limit(MAX_CASES)
                                .map(view::listEntry)
                                .toList()),
                measured.isEmpty() ? new Div() : new H2(title));
        chart.showBars(
                view.formatter(),
                "",
                measured.stream().map(view.formatter()::name).toList(),
                List.of(CityChart.Series.bars(title, measured.stream().map(feature -> values.get(feature.id())))));
        showCasesByDistrict(view, view.location().isWall() && !layer.equals(MapLayer.CASES));
        Div places = Widgets.box("city-places");
        Stream.concat(
                        districts.stream(),
                        view.snapshot().ofType(CityVocabulary.CORRIDOR).limit(MAX_DISTRICTS))
                .forEach(feature -> {
                    Anchor link = view.entityLink(feature.id());
                    Optional.ofNullable(values.get(feature.id()))
                            .ifPresent(amount -> link.add(Widgets.span(
                                    "heard-only", " " + view.formatter().number(amount))));
                    places.add(link);
                });
        below.show(places, effects(view));
    }

    /** Counts only the city's own cases, which the viewer can also list. A citizen's case is never among them. */
    private void showCasesByDistrict(CityViewModel view, boolean visible) {
        Map<String, Double> counts = districtValues(view, MapLayer.CASES);
        List<MapFeature> districts = view.snapshot()
                .ofType(CityVocabulary.DISTRICT)
                .filter(_ -> visible)
                .sorted(Comparator.comparing(district -> -counts.getOrDefault(district.id(), 0.0)))
                .limit(MAX_DISTRICTS)
                .toList();
        String title =
                view.formatter().text(view.layer(MapLayer.CASES).districts().orElseThrow());
        String spoken = districts.stream()
                .map(district -> view.formatter().name(district) + " "
                        + view.formatter().number(counts.getOrDefault(district.id(), 0.0)))
                .collect(Collectors.joining(", "));
        casesHeading.setId("city-cases-by-district");
        casesHeading.show(districts.isEmpty() ? List.of() : List.of(new H2(title), Widgets.span("heard-only", spoken)));
        casesChart.showBars(
                view.formatter(),
                "",
                districts.stream().map(view.formatter()::name).toList(),
                List.of(CityChart.Series.bars(
                        title, districts.stream().map(district -> counts.getOrDefault(district.id(), 0.0)))));
    }

    private static Div previewSection(CityViewModel view, String key, String type, int total, List<Anchor> lines) {
        Div section = new Div(
                new H2(view.t("city." + key)),
                total == 0 ? Widgets.hint(view.t("city." + key + ".none")) : list(lines.stream()));
        section.setId("city-" + key);
        if (total > lines.size()) {
            section.add(
                    CityViewModel.link(view.location().asTable().with(Param.TYPE, type), view.t("city.all", total)));
        }
        return section;
    }

    private static Div effects(CityViewModel view) {
        List<CityCaseService.Effect> effects = view.situation().effects();
        return effects.isEmpty()
                ? new Div()
                : new Div(
                        new H2(view.t("city.effects")),
                        list(effects.stream()
                                .limit(MAX_EFFECTS)
                                .map(effect -> new Paragraph(
                                        new Text(describeEffect(view, effect) + " "),
                                        view.caseLink(effect.caseNumber())))),
                        Widgets.box("city-places", PortalPaths.link("transparency/city", view.t("effects.title"))));
    }

    static String describeEffect(CityViewModel view, CityCaseService.Effect effect) {
        CityFormatter formatter = view.formatter();
        return view.t(
                "city.effect",
                view.name(effect.subject()),
                formatter.attribute(effect.metric()),
                formatter.value(effect.metric(), effect.before()),
                formatter.value(effect.metric(), effect.after()));
    }

    /** Returns the layer's metric for each district. */
    private static Map<String, Double> districtValues(CityViewModel view, String key) {
        CityMapSnapshot snapshot = view.snapshot();
        CityDomain.Layer layer = view.layer(key);
        if (key.equals(MapLayer.CASES)) {
            return countByDistrict(
                    view.situation().cases().stream().flatMap(open -> snapshot.feature(open.subject()).stream()),
                    _ -> true);
        }
        if (!layer.districtsCount().isEmpty()) {
            return countByDistrict(snapshot.inLayer(key), feature -> feature.hasType(layer.districtsCount()));
        }
        if (layer.attribute().isEmpty()) {
            return countByDistrict(
                    snapshot.inLayer(key).filter(MapFeature::isDevice),
                    feature -> feature.grade() != ConditionGrade.LOW);
        }
        return snapshot.counted(key)
                .filter(feature -> feature.trustedValue().isPresent()
                        && feature.amount().orElseThrow().attribute().equals(layer.attribute()))
                .collect(Collectors.groupingBy(
                        MapFeature::district,
                        Collectors.mapping(
                                feature -> feature.trustedValue().orElseThrow(),
                                Collectors.collectingAndThen(Collectors.toList(), layer::combine))));
    }

    private static Map<String, Double> countByDistrict(Stream<MapFeature> features, Predicate<MapFeature> filter) {
        return features.collect(
                Collectors.toMap(MapFeature::district, feature -> filter.test(feature) ? 1.0 : 0.0, Double::sum));
    }
}
