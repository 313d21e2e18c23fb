package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.html.Div;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.chancery.console.shell.Widgets;
import org.chancery.features.city.console.dashboard.CityViewLocation.Param;
import org.chancery.features.city.twin.CityVocabulary;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.GeometryFactory;

/** Shows a street, which is all roads with the same name, and the devices that observe them. */
class StreetPanel extends CityDetailPanel {

    /** Limits the geometry that is sent to the browser. */
    private static final int MAX_ROADS = 2000;

    private final DiffingContainer content = new DiffingContainer("city-part");

    StreetPanel(CityContext context) {
        super(context);
        add(content);
    }

    /** Returns the geometry of the selected street; empty if none is selected. */
    static Optional<Geometry> highlight(CityViewModel view) {
        return Optional.of(roads(view).stream()
                        .flatMap(road -> road.place().stream())
                        .toList())
                .filter(lines -> !lines.isEmpty())
                .map(new GeometryFactory()::buildGeometry);
    }

    @Override
    Optional<String> show(CityViewModel view) {
        List<MapFeature> roads = roads(view);
        Set<String> ids = roads.stream().map(MapFeature::id).collect(Collectors.toSet());
        List<MapFeature> devices = view.snapshot()
                .features()
                .filter(device ->
                        device.entity().links(CityVocabulary.OBSERVES).stream().anyMatch(ids::contains))
                .toList();
        showHeader(view, view.name(view.location().get(Param.STREET)));
        content.show(
                roads.isEmpty()
                        ? Widgets.hint(view.t("city.entity.none"))
                        : Widgets.box("city-tags", Widgets.span("tag", view.t("city.street"))),
                shortSection(view, "city.search.devices", devices, view::placeEntry),
                shortSection(view, "city.street.roads", roads, road -> roadEntry(view, road, roads.indexOf(road) + 1)));
        return Optional.empty();
    }

    private static Div roadEntry(CityViewModel view, MapFeature road, int number) {
        CityViewLocation target = view.location().withSelection(Param.ENTITY, road.id());
        return Widgets.box(
                "city-pair", CityViewModel.link(target, view.t("city.street.road", number)), view.gradeBadge(road));
    }

    /** Returns the roads from west to east. */
    private static List<MapFeature> roads(CityViewModel view) {
        return view.snapshot().feature(view.location().get(Param.STREET)).map(view.formatter()::name).stream()
                .flatMap(name -> view.snapshot()
                        .features()
                        .filter(road -> road.isStreet()
                                && road.place().isPresent()
                                && view.formatter().name(road).equals(name)))
                .limit(MAX_ROADS)
                .sorted(Comparator.comparingDouble(
                        road -> road.place().orElseThrow().getEnvelopeInternal().getMinX()))
                .toList();
    }
}
