package org.chancery.console.city;

import static org.chancery.console.city.Sight.span;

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
import org.chancery.console.city.CityAddress.Part;
import org.chancery.twin.Forecasts;
import org.chancery.twin.Intake;

/** The header above the map: data source, data quality warnings, and layer and view selection. */
class Head extends Div {

    private static final long serialVersionUID = 1;

    /** Most devices report once a minute. */
    private static final Duration STALE = Duration.ofMinutes(2);

    private final Patched source = new Patched("city-source");
    private final Patched choices = new Patched("city-choices");
    private final Patched warnings = new Patched("city-warnings");

    Head(Words words) {
        addClassName("city-head");
        warnings.getElement().setAttribute("role", "status");
        choices.getElement().setAttribute("data-key", "filters");
        add(new H1(words.t("city.title")), source, choices, warnings);
    }

    /** @param broken the unusable rule decisions, each with the reason */
    void show(Sight sight, Forecasts.Source from, Intake.Standing intake, Map<String, String> broken) {
        source.show(
                span(
                        from == Forecasts.Source.DEVICES ? "tag" : "tag city-unreal",
                        sight.words().code("city.source.", from)),
                span("city-clock", sight.words().second(sight.scene().moment())));
        choices.show(layers(sight), views(sight));
        warnings.show(
                warnings(sight, intake, broken).stream().map(Paragraph::new).toList());
    }

    /** A warning's text must not change while it applies, or screen readers would repeat it. */
    private static List<String> warnings(Sight sight, Intake.Standing intake, Map<String, String> broken) {
        Scene scene = sight.scene();
        Survey.Totals totals = sight.survey().totals();
        List<String> said = new ArrayList<>();
        scene.past().ifPresent(at -> said.add(sight.t("city.past", sight.words().second(at))));
        if (sight.survey().spots().findAny().isEmpty()) {
            said.add(sight.t(scene.isLive() ? "city.empty" : "city.empty.then"));
        } else if (totals.devices() > 0 && totals.newest().isEmpty()) {
            said.add(sight.t("city.unheard"));
        }
        totals.newest()
                .filter(newest -> newest.plus(STALE).isBefore(scene.moment()))
                .ifPresent(newest -> said.add(sight.t("city.stale", sight.clock(newest))));
        if (scene.isLive() && intake.room() > 0 && intake.waiting() * 4 >= intake.room() * 3) {
            said.add(sight.t("city.held-back"));
        }
        broken.forEach((decision, why) -> said.add(sight.t("alert.table-broken", decision, why)));
        return said;
    }

    private static Nav layers(Sight sight) {
        CityAddress address = sight.address();
        Nav nav = chips(sight.t("city.layers"));
        Stream.of(Layer.values())
                .filter(layer -> layer != Layer.BASE)
                .forEach(layer -> nav.add(chip(
                        layer.key(),
                        address.on(layer),
                        sight.t("city.layer." + layer.key()),
                        layer == address.layer())));
        return nav;
    }

    private static Nav views(Sight sight) {
        CityAddress address = sight.address();
        Nav nav = chips(sight.t("city.views"));
        if (address.isWall()) {
            nav.add(chip("leave", address.without(Part.VIEW), sight.t("city.view.leave"), false));
            return nav;
        }
        boolean flat = address.get(Part.MAP).equals("2d");
        CityAddress map = address.table().without(Part.VIEW);
        Anchor table = chip("table", address.table(), sight.t("city.view.table"), address.isTable());
        if (!address.isTable()) {
            table.getElement().setAttribute("data-key", "search"); // the search field is in the table view
        }
        nav.add(
                chip("3d", map.without(Part.MAP), sight.t("city.view.tilted"), !address.isTable() && !flat),
                chip("2d", map.with(Part.MAP, "2d"), sight.t("city.view.flat"), !address.isTable() && flat),
                table,
                chip("wall", map.unchosen().with(Part.VIEW, "wall"), sight.t("city.view.wall"), false));
        return nav;
    }

    private static Nav chips(String label) {
        Nav nav = new Nav();
        nav.setClassName("chips");
        nav.setAriaLabel(label);
        return nav;
    }

    private static Anchor chip(String id, CityAddress to, String text, boolean current) {
        Anchor chip = Sight.to(to, text);
        chip.setId("city-to-" + id);
        if (current) {
            chip.getElement().setAttribute("aria-current", "true");
        }
        return chip;
    }
}
