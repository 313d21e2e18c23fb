package org.chancery.console.shell;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.access.SignedIn;
import org.chancery.engine.Actor;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.EngineException;

/**
 * Shows city operators, on every view, the number of alerts needing their attention plus cases with an overdue step.
 * Hidden at zero. A burst of alerts causes a single update.
 */
class CallLink extends Div {

    private static final long serialVersionUID = 1;
    private static final Duration PACE = Duration.ofSeconds(3);

    private final transient ControlRoom room;
    private final transient InstantSource clock;
    private final Anchor link = new Anchor("city", "");

    CallLink(ControlRoom room, InstantSource clock, LiveChanges live) {
        this.room = room;
        this.clock = clock;
        link.setId("city-calls");
        link.addClassName("status-chip");
        link.getElement().setAttribute("data-icon", "bell");
        link.setVisible(false);
        getElement().setAttribute("role", "alert");
        add(link);
        show();
        live.every(PACE, this, this::show);
    }

    private void show() {
        try {
            List<String> addresses = calling(SignedIn.actor());
            String text = getTranslation("city.calls", addresses.size());
            if (!text.equals(link.getText())) { // otherwise screen readers would announce it again
                link.setText(text);
            }
            link.setHref(addresses.size() == 1 ? addresses.getFirst() : "city");
            link.setVisible(!addresses.isEmpty());
        } catch (EngineException cannotTell) {
            return; // the page header reports the outage; retain the last count
        }
    }

    private List<String> calling(Actor operator) {
        return Stream.concat(
                        room.alerts().calls(operator).stream().map(call -> "city?alert=" + call.alert()),
                        room.dispatch().cases(operator, Optional.empty()).stream()
                                .filter(open -> open.isOverdue(clock.instant()))
                                .map(open -> "city?case=" + open.number()))
                .toList();
    }
}
