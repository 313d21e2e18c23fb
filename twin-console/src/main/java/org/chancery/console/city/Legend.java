package org.chancery.console.city;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.chancery.console.city.CityAddress.Part;
import org.chancery.twin.Terms;

/** Explains and counts a layer's markers. Each entry links to the matching table rows. */
class Legend extends Patched {

    private static final long serialVersionUID = 1;

    Legend() {
        super("city-legend");
    }

    void show(Sight sight) {
        Layer layer = sight.address().layer();
        // count one type only: detectors share their road's grade, districts their stations'
        String counted = layer == Layer.TRAFFIC ? Terms.ROAD : layer == Layer.AIR ? Terms.AIR_STATION : "";
        Map<Grade, Long> counts = sight.survey().sheet(layer).spots().stream()
                .filter(spot -> counted.isEmpty() || spot.is(counted))
                .collect(Collectors.groupingBy(Spot::grade, Collectors.counting()));
        CityAddress table = sight.address().table();
        List<Component> lines = new ArrayList<>();
        for (Grade grade : Grade.values()) {
            if (layer != Layer.CASES && grade.compareTo(Grade.HIGHEST) <= 0 || counts.containsKey(grade)) {
                CityAddress rows = table.with(Part.TYPE, counted).with(Part.GRADE, grade.key());
                lines.add(line(rows, sight.grade(layer, grade), counts.getOrDefault(grade, 0L), sight));
            }
        }
        if (layer == Layer.TRAFFIC) {
            lines.add(other(sight, Terms.BUS, sight.survey().ofType(Terms.BUS).count()));
        } else if (layer == Layer.CASES) {
            lines.add(other(sight, Listing.ALERT, sight.scene().alerts().size()));
            lines.add(other(sight, Listing.CASE, sight.scene().cases().size()));
        }
        show(new H2(sight.t("city.legend." + layer.key())), Sight.list(lines.stream()));
    }

    private static Anchor other(Sight sight, String type, long count) {
        Span mark = Sight.span("city-grade", sight.words().type(type));
        mark.getElement().setAttribute("data-grade", type);
        return line(sight.address().table().with(Part.TYPE, type), mark, count, sight);
    }

    private static Anchor line(CityAddress to, Span mark, long count, Sight sight) {
        return new Anchor(
                to.href(), mark, Sight.span("hint", " " + sight.words().number(count)));
    }
}
