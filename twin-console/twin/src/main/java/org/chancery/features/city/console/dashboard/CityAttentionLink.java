package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.features.city.api.CityServices;

/**
 * Shows city operators, on every view, the number of alerts needing their attention plus cases with an overdue step.
 * Hidden at zero. A burst of alerts causes a single update.
 */
public class CityAttentionLink extends Div {

    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(3);

    private final transient CityServices services;
    private final transient InstantSource clock;
    private final Anchor link = new Anchor("city", "");

    public CityAttentionLink(CityServices services, InstantSource clock, UiChangeBroadcaster live) {
        this.services = services;
        this.clock = clock;
        link.setId("city-calls");
        link.addClassName("status-chip");
        link.getElement().setAttribute("data-icon", "bell");
        link.setVisible(false);
        getElement().setAttribute("role", "alert");
        add(link);
        refresh();
        live.poll(REFRESH_INTERVAL, this, this::refresh);
    }

    private void refresh() {
        try {
            List<String> urls = pendingUrls(CurrentUser.actor());
            String text = getTranslation("city.calls", urls.size());
            if (!text.equals(link.getText())) { // otherwise screen readers would announce it again
                link.setText(text);
            }
            link.setHref(urls.size() == 1 ? urls.getFirst() : "city");
            link.setVisible(!urls.isEmpty());
        } catch (EngineException unavailable) {
            return; // the page header reports the outage; retain the last count
        }
    }

    private List<String> pendingUrls(Actor operator) {
        return Stream.concat(
                        services.alerts().callouts(operator).stream().map(call -> "city?alert=" + call.alert()),
                        services.cityCases().cases(operator, Optional.empty()).stream()
                                .filter(open -> open.isOverdue(clock.instant()))
                                .map(open -> "city?case=" + open.number()))
                .toList();
    }
}
