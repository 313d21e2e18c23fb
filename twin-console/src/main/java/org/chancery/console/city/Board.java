package org.chancery.console.city;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.chancery.console.shell.Notice;
import org.chancery.engine.Alerts.Alert;

/** Lays out and updates the components of the city dashboard. */
class Board extends Div {

    private static final long serialVersionUID = 1;

    private final transient Room room;
    private final Head head;
    private final KeyFigures figures = new KeyFigures();
    private final Div trouble = Sight.box("city-trouble");
    private final Stage stage;
    private final Legend legend = new Legend();
    private final Listing table;
    private final Overview overview;
    private final Div body = Sight.box("city-body");
    private final TimeBar time;
    private final Paragraph news = new Paragraph();
    private transient Optional<Panel> panel = Optional.empty();
    private transient Optional<Set<String>> heard = Optional.empty();
    private String chosen = "";

    /** Moves the focus to the navigation target once it is rendered. */
    private transient Optional<Runnable> arrival = Optional.empty();

    Board(Room room, Supplier<CityAddress> address) {
        this.room = room;
        Words words = room.words();
        addClassName("city-board");
        head = new Head(words);
        stage = new Stage(address);
        table = new Listing(words, address);
        overview = new Overview(words);
        time = new TimeBar(words, address);
        news.setClassName("heard-only");
        news.getElement().setAttribute("role", "status");
        body.add(figures, stage, legend, table, overview, trouble);
        add(head, body, time, news);
        getElement().setAttribute("aria-busy", "true");
    }

    Room room() {
        return room;
    }

    /** Applies the layout that depends only on the URL, before the city data is loaded. */
    void lay(CityAddress address) {
        getElement().setAttribute("data-view", address.isWall() ? "wall" : address.isTable() ? "table" : "map");
        getElement().setAttribute("aria-busy", "true");
        if (address.isTable() != table.isVisible()) {
            arrival = address.isTable() ? Optional.of(table::focus) : Optional.empty();
        }
        table.setVisible(address.isTable());
        legend.setVisible(!address.isTable());
        if (!address.chosen().equals(chosen)) {
            chosen = address.chosen();
            panel.ifPresent(Component::removeFromParent);
            panel = Panel.of(room, address);
            panel.ifPresent(body::add);
            arrival = panel.map(shown -> shown::focus);
        }
        arrival = arrival.filter(any -> heard.isPresent()); // a newly loaded page is read from its heading
    }

    void show(Scene scene, CityAddress address) {
        Instant now = room.now().get();
        Sight sight = new Sight(scene, address, room.words());
        getElement().setAttribute("data-past", !scene.isLive());
        head.show(
                sight,
                room.twin().forecasts(room.actor()).source(),
                room.twin().intake(room.actor()),
                room.twin().brokenTables(room.actor()));
        figures.show(sight);
        overview.show(sight);
        time.show(sight, room.mirror().since().orElse(now), now);
        if (address.isTable()) {
            table.show(sight);
        } else {
            legend.show(sight);
        }
        announce(sight);
        Optional<String> subject = Optional.empty();
        try {
            subject = panel.flatMap(shown -> shown.show(sight));
        } finally {
            stage.show(sight, subject);
        }
        arrival.ifPresent(Runnable::run);
        arrival = Optional.empty();
        trouble.removeAll();
        getElement().removeAttribute("aria-busy");
    }

    /** Shows the error once, until loading succeeds again. */
    void fail(RuntimeException cause) {
        getElement().removeAttribute("aria-busy");
        if (trouble.getComponentCount() == 0) {
            Notice notice = room.notice(cause);
            notice.add(new Paragraph(room.words().t("city.trouble")));
            trouble.add(notice);
        }
    }

    /** Announces the most urgent new alert to screen readers. */
    private void announce(Sight sight) {
        Set<String> standing = sight.scene().alerts().stream().map(Alert::id).collect(Collectors.toSet());
        if (sight.scene().isLive()) {
            heard.flatMap(known -> sight.scene().alerts().stream()
                            .filter(alert -> !known.contains(alert.id()))
                            .findFirst())
                    .ifPresent(alert ->
                            news.setText(sight.t("city.news", room.words().rule(alert), sight.name(alert.subject()))));
            heard = Optional.of(standing);
        } else if (heard.isEmpty()) {
            heard = Optional.of(standing);
        }
    }
}
