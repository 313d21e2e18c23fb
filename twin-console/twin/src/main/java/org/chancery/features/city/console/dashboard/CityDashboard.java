package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.chancery.console.shell.MessageBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.city.tiles.MapTileProperties;

/** Lays out and updates the components of the city dashboard. */
class CityDashboard extends Div {

    private final transient CityContext context;
    private final CityHeader header;
    private final CityMetricsBar metrics = new CityMetricsBar();
    private final Div errorArea = Widgets.box("city-trouble");
    private final CityMapComponent map;
    private final MapLegend legend = new MapLegend();
    private final CityTrendsPanel trends = new CityTrendsPanel();
    private final CityTable table;
    private final CityOverviewPanel overview;
    private final Div body = Widgets.box("city-body");
    private final CityTimeBar time;
    private final Paragraph announcement = new Paragraph();
    private transient Optional<CityDetailPanel> panel = Optional.empty();
    private transient Optional<Set<String>> knownAlerts = Optional.empty();
    private String selection = "";

    /** Moves the focus to the navigation target once it is rendered. */
    private transient Optional<Runnable> pendingFocus = Optional.empty();

    CityDashboard(CityContext context, MapTileProperties tiles, Supplier<CityViewLocation> location) {
        this.context = context;
        CityFormatter formatter = context.formatter();
        addClassName("city-board");
        header = new CityHeader(formatter);
        map = new CityMapComponent(tiles, location);
        table = new CityTable(formatter, location);
        overview = new CityOverviewPanel(formatter);
        time = new CityTimeBar(formatter, location);
        announcement.setClassName("heard-only");
        announcement.getElement().setAttribute("role", "status");
        body.add(metrics, new CitySearchForm(formatter, location), map, legend, trends, table, overview, errorArea);
        add(header, body, time, announcement);
        getElement().setAttribute("aria-busy", "true");
    }

    CityContext context() {
        return context;
    }

    /** Applies the layout that depends only on the URL, before the city data is loaded. */
    void applyLayout(CityViewLocation location) {
        getElement().setAttribute("data-view", location.isWall() ? "wall" : location.isTable() ? "table" : "map");
        getElement().setAttribute("aria-busy", "true");
        if (location.isTable() != table.isVisible()) {
            pendingFocus = location.isTable() ? Optional.of(table::focus) : Optional.empty();
        }
        table.setVisible(location.isTable());
        legend.setVisible(!location.isTable() && !location.has(CityViewLocation.Param.FORECAST));
        trends.setVisible(location.isWall());
        if (!location.selectionKey().equals(selection)) {
            selection = location.selectionKey();
            panel.ifPresent(Component::removeFromParent);
            panel = CityDetailPanel.of(context, location);
            panel.ifPresent(body::add);
            pendingFocus = panel.map(shown -> shown::focus);
        }
        pendingFocus =
                pendingFocus.filter(_ -> knownAlerts.isPresent()); // a newly loaded page is read from its heading
    }

    void show(CitySituation situation, CityViewLocation location) {
        Instant now = context.now().get();
        CityViewModel view = new CityViewModel(situation, location, context.formatter());
        getElement().setAttribute("data-past", !situation.isLive());
        header.show(
                view,
                context.twin().source(),
                context.twin().ingestStatus(context.actor()),
                context.twin().ruleTableErrors(context.actor()));
        metrics.show(view);
        overview.show(view);
        time.show(view, context.readModel().startTime().orElse(now), now);
        if (location.isTable()) {
            table.show(view);
        } else {
            legend.show(view);
        }
        if (location.isWall()) {
            trends.show(view, context.readModel());
        }
        announceNewAlert(view);
        Optional<String> subject = Optional.empty();
        try {
            subject = panel.flatMap(shown -> shown.show(view));
        } finally {
            map.show(view, subject, panel.map(CityDetailPanel::overlay).orElse(List.of()));
        }
        pendingFocus.ifPresent(Runnable::run);
        pendingFocus = Optional.empty();
        errorArea.removeAll();
        getElement().removeAttribute("aria-busy");
    }

    /** Shows the error once, until loading succeeds again. */
    void showError(RuntimeException cause) {
        getElement().removeAttribute("aria-busy");
        if (errorArea.getComponentCount() == 0) {
            MessageBanner banner = context.errorBanner(cause);
            banner.add(new Paragraph(context.formatter().t("city.trouble")));
            errorArea.add(banner);
        }
    }

    /** Announces the most urgent new alert to screen readers. */
    private void announceNewAlert(CityViewModel view) {
        Set<String> activeAlerts =
                view.situation().alerts().stream().map(Alert::id).collect(Collectors.toSet());
        if (view.situation().isLive()) {
            knownAlerts
                    .flatMap(known -> view.situation().alerts().stream()
                            .filter(alert -> !known.contains(alert.id()))
                            .findFirst())
                    .ifPresent(alert -> announcement.setText(
                            view.t("city.news", context.formatter().rule(alert), view.name(alert.subject()))));
            knownAlerts = Optional.of(activeAlerts);
        } else if (knownAlerts.isEmpty()) {
            knownAlerts = Optional.of(activeAlerts);
        }
    }
}
