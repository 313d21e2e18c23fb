package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.console.shell.Widgets;
import org.chancery.features.city.console.dashboard.CityViewLocation.Param;
import org.chancery.features.city.twin.CityDomain;
import org.chancery.features.city.twin.CityVocabulary;

/** Explains and counts the markers of the shown layers. Each entry links to the matching table rows. */
class MapLegend extends DiffingContainer {

    MapLegend() {
        super("city-legend");
    }

    void show(CityViewModel view) {
        show(view.layers().stream().map(layer -> legend(view, layer)).toList());
    }

    private static Div legend(CityViewModel view, String key) {
        CityDomain.Layer layer = view.layer(key);
        List<MapFeature> counted = view.snapshot().layerData(key).features().stream()
                .filter(view.snapshot()::isCounted)
                .toList();
        Map<ConditionGrade, Long> counts =
                counted.stream().collect(Collectors.groupingBy(MapFeature::grade, Collectors.counting()));
        List<String> types = counted.stream().map(MapFeature::type).distinct().toList();
        CityViewLocation table =
                view.location().withLayer(key).asTable().with(Param.TYPE, types.size() == 1 ? types.getFirst() : "");
        List<Component> lines = new ArrayList<>();
        for (ConditionGrade grade : ConditionGrade.values()) {
            if (grade.ordinal() < layer.grades().size() || counts.containsKey(grade)) {
                lines.add(entry(
                        table.with(Param.GRADE, grade.key()),
                        view.gradeBadge(key, grade),
                        counts.getOrDefault(grade, 0L),
                        view));
            }
        }
        if (key.equals(view.snapshot().layerOf(CityVocabulary.BUS))) {
            lines.add(typeEntry(
                    view,
                    CityVocabulary.BUS,
                    view.snapshot().ofType(CityVocabulary.BUS).count()));
        } else if (key.equals(MapLayer.CASES)) {
            lines.add(typeEntry(view, CityTable.ALERT, view.situation().alerts().size()));
            lines.add(typeEntry(view, CityTable.CASE, view.situation().cases().size()));
        }
        return new Div(
                new H2(view.formatter().text(layer.legend().orElse(layer.label()))),
                CityViewModel.list(lines.stream()));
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
