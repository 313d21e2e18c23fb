package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.console.shell.Widgets;
import org.chancery.features.city.console.dashboard.CityViewLocation.Param;
import org.chancery.features.city.twin.CityVocabulary;

/** Explains and counts a layer's markers. Each entry links to the matching table rows. */
class MapLegend extends DiffingContainer {

    MapLegend() {
        super("city-legend");
    }

    void show(CityViewModel view) {
        MapLayer layer = view.location().layer();
        // count one type only: detectors share their road's grade, districts their stations'
        String countedType = layer == MapLayer.TRAFFIC
                ? CityVocabulary.ROAD
                : layer == MapLayer.AIR ? CityVocabulary.AIR_STATION : "";
        Map<ConditionGrade, Long> counts = view.snapshot().layerData(layer).features().stream()
                .filter(feature -> countedType.isEmpty() || feature.hasType(countedType))
                .collect(Collectors.groupingBy(MapFeature::grade, Collectors.counting()));
        CityViewLocation table = view.location().asTable();
        List<Component> lines = new ArrayList<>();
        for (ConditionGrade grade : ConditionGrade.values()) {
            if (layer != MapLayer.CASES && grade.compareTo(ConditionGrade.HIGHEST) <= 0 || counts.containsKey(grade)) {
                CityViewLocation rows = table.with(Param.TYPE, countedType).with(Param.GRADE, grade.key());
                lines.add(entry(rows, view.gradeBadge(layer, grade), counts.getOrDefault(grade, 0L), view));
            }
        }
        if (layer == MapLayer.TRAFFIC) {
            lines.add(typeEntry(
                    view,
                    CityVocabulary.BUS,
                    view.snapshot().ofType(CityVocabulary.BUS).count()));
        } else if (layer == MapLayer.CASES) {
            lines.add(typeEntry(view, CityTable.ALERT, view.situation().alerts().size()));
            lines.add(typeEntry(view, CityTable.CASE, view.situation().cases().size()));
        }
        show(new H2(view.t("city.legend." + layer.key())), CityViewModel.list(lines.stream()));
    }

    private static Anchor typeEntry(CityViewModel view, String type, long count) {
        Span mark = Widgets.span("city-grade", view.formatter().type(type));
        mark.getElement().setAttribute("data-grade", type);
        return entry(view.location().asTable().with(Param.TYPE, type), mark, count, view);
    }

    private static Anchor entry(CityViewLocation to, Span mark, long count, CityViewModel view) {
        return new Anchor(
                to.href(), mark, Widgets.span("hint", " " + view.formatter().number(count)));
    }
}
