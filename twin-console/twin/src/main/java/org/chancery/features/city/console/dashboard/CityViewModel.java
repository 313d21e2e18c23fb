package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.shell.Widgets;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.alerts.AlertService.Alert;
import org.chancery.features.city.api.CityCaseService.CityCase;
import org.chancery.features.city.console.dashboard.CityViewLocation.Param;
import org.chancery.features.city.twin.CityDomain;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.features.city.twin.CityVocabulary;

/** The data from which the city view is rendered, with factories for shared elements. */
record CityViewModel(CitySituation situation, CityViewLocation location, CityFormatter formatter) {

    CityMapSnapshot snapshot() {
        return situation.snapshot();
    }

    CityDomains domains() {
        return snapshot().domains();
    }

    /** Returns the declared layout that the video wall shows, if any. */
    Optional<CityDomain.Wall> wall() {
        return Optional.ofNullable(domains().all().walls().get(location.get(Param.WALL)))
                .filter(_ -> location.isWall());
    }

    /** Returns the layers that are shown; at least one. */
    List<String> layers() {
        List<String> chosen = MapLayer.parse(
                domains(), wall().map(wall -> String.join(",", wall.layers())).orElse(location.get(Param.LAYER)));
        return chosen.isEmpty() ? List.of(MapLayer.TRAFFIC) : chosen;
    }

    CityDomain.Layer layer(String key) {
        return domains().layer(key).orElseThrow();
    }

    /** Returns this location with the layer of a type, unless that is already shown. */
    CityViewLocation showing(String type) {
        String layer = snapshot().layerOf(type);
        return layer.equals(MapLayer.BASE) || layers().contains(layer) ? location : location.withLayer(layer);
    }

    String t(String key, Object... parameters) {
        return formatter.t(key, parameters);
    }

    String name(String id) {
        return formatter.name(snapshot(), id);
    }

    String formatTime(Instant at) {
        return formatter.shortTime(at, situation.time());
    }

    static UnorderedList list(Stream<? extends Component> items) {
        UnorderedList list = new UnorderedList(items.map(ListItem::new).toArray(ListItem[]::new));
        list.setClassName("city-list");
        return list;
    }

    static Anchor link(CityViewLocation location, String text) {
        return new Anchor(location.href(), text);
    }

    Anchor entityLink(String id) {
        return link(location.withSelection(Param.ENTITY, id), name(id));
    }

    /** Returns a link that also opens the entity's layer, followed by its type and district. */
    Div placeEntry(MapFeature feature) {
        return placeEntry(
                showing(feature.type()).withSelection(Param.ENTITY, feature.id()),
                feature,
                formatter.type(feature.type()));
    }

    Div placeEntry(CityViewLocation target, MapFeature feature, String kind) {
        Anchor link = link(target, formatter.name(feature));
        link.getElement().setAttribute(DiffingContainer.KEY, feature.id());
        boolean inDistrict = !feature.district().isEmpty() && !feature.hasType(CityVocabulary.DISTRICT);
        return Widgets.box(
                "city-line-text",
                link,
                Widgets.span("hint", inDistrict ? kind + " · " + name(feature.district()) : kind));
    }

    Anchor caseLink(String number) {
        Anchor link = link(location.withSelection(Param.CASE, number), number);
        link.setClassName("case-number");
        return link;
    }

    /** Returns the grade's map marker and label. */
    Span gradeBadge(String layer, ConditionGrade grade) {
        Span badge = Widgets.span("city-grade", formatter.grade(layer, grade));
        badge.getElement().setAttribute("data-layer", layer).setAttribute("data-grade", grade.digit());
        badge.getElement()
                .setAttribute(
                        "data-neutral",
                        domains()
                                .layer(layer)
                                .filter(CityDomain.Layer::neutralColours)
                                .isPresent());
        return badge;
    }

    /** Returns an empty element if the grade would only repeat the type. */
    Span gradeBadge(MapFeature feature) {
        String layer = snapshot().layerOf(feature.type());
        boolean informative =
                domains().type(feature.type()).flatMap(CityDomain.Type::grade).isEmpty()
                        && (feature.grade() != ConditionGrade.PLAIN
                                || feature.entity().isPersonal());
        return informative ? gradeBadge(layer, feature.grade()) : new Span();
    }

    Span priorityBadge(Alert alert) {
        Span badge = Widgets.span("city-priority", t("city.priority", alert.priority()));
        badge.getElement().setAttribute("data-tone", tone(alert));
        return badge;
    }

    /** Returns the alert's style. Alerts that are being handled are muted. */
    static String tone(Alert alert) {
        return alert.state() != AlertService.State.RAISED ? "quiet" : alert.priority() <= 2 ? "urgent" : "usual";
    }

    String stateLabel(Alert alert) {
        String state = formatter.label("city.alert.", alert.state());
        if (alert.nextCase().isEmpty()) {
            return state;
        }
        // "Acknowledged" would suggest that somebody is still working on it.
        String ended = t("city.alert.case-ended");
        return alert.state() == AlertService.State.ACKNOWLEDGED ? ended : state + " · " + ended;
    }

    /** Shows why the alert needs the user's attention; empty if it does not. */
    Span attentionBadge(Alert alert) {
        return situation
                .attentionRequest(alert)
                .map(cause -> warningBadge("bell", t("city.call." + cause.transition(), formatter.person(cause.by()))))
                .orElseGet(Span::new);
    }

    /** Shows the due time of the case's step; empty if the step has none of its own. */
    Span dueLabel(CityCase cityCase) {
        return cityCase.due()
                .map(due -> cityCase.isOverdue(situation.time())
                        ? warningBadge("late", t("due.since", formatter.shortMinute(due, situation.time())))
                        : Widgets.span("hint", t("due.by", formatter.shortMinute(due, situation.time()))))
                .orElseGet(Span::new);
    }

    private static Span warningBadge(String icon, String text) {
        Span badge = Widgets.span("city-bad", text);
        badge.getElement().setAttribute("data-icon", icon);
        return badge;
    }

    Anchor listEntry(Alert alert) {
        return listEntry(
                Param.ALERT,
                alert.id(),
                priorityBadge(alert),
                formatter.rule(alert),
                name(alert.subject()),
                formatTime(alert.raised()) + " · " + stateLabel(alert),
                attentionBadge(alert));
    }

    Anchor listEntry(CityCase cityCase) {
        Span badge = new Span();
        badge.getElement().setAttribute("data-icon", "case");
        return listEntry(
                Param.CASE,
                cityCase.number(),
                badge,
                name(cityCase.subject()),
                formatter.service(cityCase),
                formatter.currentSteps(cityCase),
                dueLabel(cityCase));
    }

    private Anchor listEntry(Param kind, String id, Span badge, String title, String second, String third, Span last) {
        Anchor line = new Anchor(
                location.withSelection(kind, id).href(),
                badge,
                Widgets.box(
                        "city-line-text",
                        Widgets.span("city-line-title", title),
                        new Span(second),
                        Widgets.span("hint", third),
                        last));
        line.setClassName("city-line");
        line.getElement().setAttribute("data-" + kind.key(), id).setAttribute(DiffingContainer.KEY, id);
        return line;
    }
}
