package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.AfterNavigationEvent;
import com.vaadin.flow.router.AfterNavigationObserver;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.chancery.console.account.AccountStore;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.city.tiles.MapTileProperties;
import org.chancery.features.city.traffic.TrafficForecastService;
import org.springframework.beans.factory.ObjectProvider;

/** The city operations view, live or at a past time, as a map, a table or a wall display. */
@Route("city")
@RolesAllowed({"CITY_OPERATOR", "ANALYST", "AUDITOR", "ADMINISTRATOR"})
public class CityView extends AbstractConsoleView implements AfterNavigationObserver {

    /** Readings arrive constantly, so they are polled. Alerts and cases appear immediately. */
    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(2);

    private final transient CityMapSnapshotCache snapshots;
    private final transient UiChangeBroadcaster live;
    private final transient Optional<CityDashboard> dashboard;
    private transient CityViewLocation location = CityViewLocation.DEFAULT;
    private transient Optional<CitySituation> situation = Optional.empty();
    private boolean loading;
    private boolean reloadPending;

    CityView(
            CityMapSnapshotCache snapshots,
            Engine engine,
            MessageBundles texts,
            ModelTextCache models,
            DateTimeFormats time,
            DisplayNameResolver people,
            AccountStore accounts,
            ErrorMessages errors,
            UiChangeBroadcaster live,
            MapTileProperties tiles,
            ObjectProvider<TrafficForecastService> forecasts) {
        super("city.title");
        this.snapshots = snapshots;
        this.live = live;
        dashboard = snapshots
                .twin()
                .map(twin -> new CityDashboard(
                        new CityContext(
                                CurrentUser.actor(),
                                engine,
                                twin,
                                forecasts.getObject(),
                                new CityFormatter(texts, time, people, models, twin::domains, getLocale()),
                                errors,
                                accounts,
                                live,
                                snapshots::now,
                                this::reload),
                        tiles,
                        () -> location));
        if (dashboard.isEmpty()) {
            add(
                    new H1(t("city.title")),
                    Widgets.box(
                            "empty",
                            new Paragraph(t("city.none")),
                            new Paragraph(new Text(t("city.none.how") + " "), new Code("./chancery run --city"))));
            return;
        }
        addClassName("city");
        add(dashboard.get());
        live.subscribe(this, () -> {
            if (selectedTime().isEmpty()) {
                reload();
            }
        });
        live.poll(REFRESH_INTERVAL, this, this::reload);
    }

    @Override
    public void afterNavigation(AfterNavigationEvent event) {
        if (dashboard.isPresent()) {
            location = CityViewLocation.of(event.getLocation().getQueryParameters());
            dashboard.get().applyLayout(location);
            situation.filter(known -> known.asOf().equals(selectedTime())).ifPresentOrElse(this::show, this::reload);
        }
    }

    private Optional<Instant> selectedTime() {
        return location.at().filter(snapshots.now()::isAfter);
    }

    /** Loads in the background, one load at a time. A request during a load triggers another afterwards. */
    private void reload() {
        reloadPending = loading;
        if (loading) {
            return;
        }
        loading = true;
        CityContext context = dashboard.orElseThrow().context();
        Optional<Instant> asOf = selectedTime();
        Optional<CitySituation> known =
                situation.filter(last -> !last.isLive() && last.asOf().equals(asOf));
        live.runAsync(
                UI.getCurrent(),
                () -> known.orElseGet(() -> CitySituation.load(snapshots, context.engine(), context.actor(), asOf)),
                loaded -> onLoaded(() -> {
                    situation = Optional.of(loaded);
                    situation
                            .filter(candidate -> candidate.asOf().equals(selectedTime()))
                            .ifPresent(this::show);
                }),
                error -> onLoaded(() -> dashboard.orElseThrow().showError(error)));
    }

    private void onLoaded(Runnable render) {
        loading = false;
        if (isAttached()) {
            render.run();
            if (reloadPending) {
                reload();
            }
        }
    }

    private void show(CitySituation shown) {
        try {
            dashboard.orElseThrow().show(shown, location);
        } catch (EngineException error) {
            dashboard.orElseThrow().showError(error);
        }
    }
}
