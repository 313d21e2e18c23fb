package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Nav;
import com.vaadin.flow.component.html.Paragraph;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.chancery.console.shell.Widgets;
import org.chancery.features.city.console.dashboard.CityViewLocation.Param;
import org.chancery.features.city.twin.IngestService;
import org.chancery.features.city.twin.ReadingSource;

/** The header above the map: data source, data quality warnings, and layer and view selection. */
class CityHeader extends Div {

    /** Most devices report once a minute. */
    private static final Duration STALE_AFTER = Duration.ofMinutes(2);

    private final DiffingContainer source = new DiffingContainer("city-source");
    private final DiffingContainer choices = new DiffingContainer("city-choices");
    private final DiffingContainer warnings = new DiffingContainer("city-warnings");

    CityHeader(CityFormatter formatter) {
        addClassName("city-head");
        warnings.getElement().setAttribute("role", "status");
        choices.getElement().setAttribute("data-key", "filters");
        add(new H1(formatter.t("city.title")), source, choices, warnings);
    }

    /** @param broken the unusable rule decisions, each with the reason */
    void show(CityViewModel view, ReadingSource dataSource, IngestService.Status ingest, Map<String, String> broken) {
        source.show(
                Widgets.span(
                        dataSource == ReadingSource.DEVICES ? "tag" : "tag city-unreal",
                        view.formatter().label("city.source.", dataSource)),
                Widgets.span(
                        "city-clock", view.formatter().dateTime(view.situation().time())));
        choices.show(layers(view), views(view));
        warnings.show(
                warnings(view, ingest, broken).stream().map(Paragraph::new).toList());
    }

    /** A warning's text must not change while it applies, or screen readers would repeat it. */
    private static List<String> warnings(CityViewModel view, IngestService.Status ingest, Map<String, String> broken) {
        CitySituation situation = view.situation();
        CityMapSnapshot.Totals totals = view.snapshot().totals();
        List<String> messages = new ArrayList<>();
        situation
                .asOf()
                .ifPresent(
                        at -> messages.add(view.t("city.past", view.formatter().dateTime(at))));
        if (view.snapshot().features().findAny().isEmpty()) {
            messages.add(view.t(situation.isLive() ? "city.empty" : "city.empty.then"));
        } else if (totals.devices() > 0 && totals.newest().isEmpty()) {
            messages.add(view.t("city.unheard"));
        }
        totals.newest()
                .filter(newest -> newest.plus(STALE_AFTER).isBefore(situation.time()))
                .ifPresent(newest -> messages.add(view.t("city.stale", view.formatTime(newest))));
        if (situation.isLive() && ingest.capacity() > 0 && ingest.pending() * 4 >= ingest.capacity() * 3) {
            messages.add(view.t("city.held-back"));
        }
        broken.forEach((decision, reason) -> messages.add(view.t("alert.table-broken", decision, reason)));
        return messages;
    }

    private static Nav layers(CityViewModel view) {
        CityViewLocation location = view.location();
        Nav nav = chips(view.t("city.layers"));
        List<String> shown = view.layers();
        Stream.concat(view.snapshot().offeredLayers().stream(), shown.stream())
                .distinct()
                .forEach(layer -> {
                    String name = view.formatter().text(view.layer(layer).label());
                    nav.add(chip(layer, location.withLayer(layer), name, shown.contains(layer)));
                    List<String> toggled = new ArrayList<>(shown);
                    boolean adds = !toggled.remove(layer) && toggled.add(layer);
                    if (!location.isWall()) {
                        Anchor toggle = chip(
                                "also-" + layer,
                                location.withLayer(String.join(",", toggled)),
                                adds ? "+" : "−",
                                false);
                        String label = view.t(adds ? "city.layer.add" : "city.layer.remove", name);
                        toggle.setClassName("city-layer-toggle");
                        toggle.getElement().setAttribute("aria-label", label).setAttribute("title", label);
                        // hidden instead of left out, so that the focused link keeps its place
                        toggle.getElement()
                                .setAttribute(
                                        "data-unavailable", toggled.isEmpty() || toggled.size() > MapLayer.MAX_SHOWN);
                        nav.add(toggle);
                    }
                });
        return nav;
    }

    private static Nav views(CityViewModel view) {
        CityViewLocation location = view.location();
        Nav nav = chips(view.t("city.views"));
        if (location.isWall()) {
            view.domains()
                    .all()
                    .walls()
                    .forEach((key, wall) -> nav.add(chip(
                            "wall-" + key,
                            location.with(Param.WALL, key),
                            view.formatter().text(wall.label()),
                            location.get(Param.WALL).equals(key))));
            nav.add(chip("leave", location.without(Param.VIEW, Param.WALL), view.t("city.view.leave"), false));
            return nav;
        }
        boolean flat = location.get(Param.MAP).equals("2d");
        CityViewLocation map = location.asTable().without(Param.VIEW);
        Anchor table = chip("table", location.asTable(), view.t("city.view.table"), location.isTable());
        if (!location.isTable()) {
            table.getElement().setAttribute("data-key", "search"); // the search field is in the table view
        }
        nav.add(
                chip("3d", map.without(Param.MAP), view.t("city.view.tilted"), !location.isTable() && !flat),
                chip("2d", map.with(Param.MAP, "2d"), view.t("city.view.flat"), !location.isTable() && flat),
                table,
                chip("wall", map.withoutSelection().with(Param.VIEW, "wall"), view.t("city.view.wall"), false));
        return nav;
    }

    private static Nav chips(String label) {
        Nav nav = new Nav();
        nav.setClassName("chips");
        nav.setAriaLabel(label);
        return nav;
    }

    private static Anchor chip(String id, CityViewLocation to, String text, boolean current) {
        Anchor chip = CityViewModel.link(to, text);
        chip.setId("city-to-" + id);
        chip.getElement().setAttribute(DiffingContainer.KEY, id);
        if (current) {
            chip.getElement().setAttribute("aria-current", "true");
        }
        return chip;
    }
}
