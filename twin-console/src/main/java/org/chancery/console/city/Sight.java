package org.chancery.console.city;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.component.html.UnorderedList;
import java.time.Instant;
import java.util.stream.Stream;
import org.chancery.console.city.CityAddress.Part;
import org.chancery.engine.Alerts;
import org.chancery.engine.Alerts.Alert;
import org.chancery.engine.Dispatch.CityCase;

/** The data from which the city view is rendered, with factories for shared elements. */
record Sight(Scene scene, CityAddress address, Words words) {

    Survey survey() {
        return scene.survey();
    }

    String t(String key, Object... parameters) {
        return words.t(key, parameters);
    }

    String name(String id) {
        return words.name(survey(), id);
    }

    String clock(Instant at) {
        return words.clock(at, scene.moment());
    }

    static Span span(String className, String text) {
        Span span = new Span(text);
        span.setClassName(className);
        return span;
    }

    static Div box(String className, Component... content) {
        Div box = new Div(content);
        box.setClassName(className);
        return box;
    }

    static Paragraph hint(String text) {
        Paragraph hint = new Paragraph(text);
        hint.setClassName("hint");
        return hint;
    }

    static UnorderedList list(Stream<? extends Component> items) {
        UnorderedList list = new UnorderedList(items.map(ListItem::new).toArray(ListItem[]::new));
        list.setClassName("city-list");
        return list;
    }

    static Anchor to(CityAddress address, String text) {
        return new Anchor(address.href(), text);
    }

    Anchor toEntity(String id) {
        return to(address.choosing(Part.ENTITY, id), name(id));
    }

    Anchor toCase(String number) {
        Anchor link = to(address.choosing(Part.CASE, number), number);
        link.setClassName("case-number");
        return link;
    }

    /** Returns the grade's map marker and label. */
    Span grade(Layer layer, Grade grade) {
        Span mark = span("city-grade", words.grade(layer, grade));
        mark.getElement().setAttribute("data-layer", layer.key()).setAttribute("data-grade", grade.digit());
        return mark;
    }

    /** Returns an empty element if the grade would only repeat the type. */
    Span grade(Spot spot) {
        Layer layer = Layer.of(spot.type());
        boolean tells = layer != Layer.PARCELS
                && (spot.grade() != Grade.PLAIN || spot.entity().isPersonal());
        return tells ? grade(layer, spot.grade()) : new Span();
    }

    Span priority(Alert alert) {
        Span mark = span("city-priority", t("city.priority", alert.priority()));
        mark.getElement().setAttribute("data-tone", tone(alert));
        return mark;
    }

    /** Returns the alert's style. Alerts that are being handled are muted. */
    static String tone(Alert alert) {
        return alert.state() != Alerts.State.RAISED ? "quiet" : alert.priority() <= 2 ? "urgent" : "usual";
    }

    String state(Alert alert) {
        return words.code("city.alert.", alert.state());
    }

    /** Shows why the alert needs the user's attention; empty if it does not. */
    Span call(Alert alert) {
        return scene.call(alert)
                .map(why -> urging("bell", t("city.call." + why.what(), words.person(why.by()))))
                .orElseGet(Span::new);
    }

    /** Shows the due time of the case's step; empty if the step has none of its own. */
    Span due(CityCase open) {
        return open.due()
                .map(due -> open.isOverdue(scene.moment())
                        ? urging("late", t("due.since", words.minute(due, scene.moment())))
                        : span("hint", t("due.by", words.minute(due, scene.moment()))))
                .orElseGet(Span::new);
    }

    private static Span urging(String icon, String text) {
        Span mark = span("city-bad", text);
        mark.getElement().setAttribute("data-icon", icon);
        return mark;
    }

    Anchor line(Alert alert) {
        return line(
                Part.ALERT,
                alert.id(),
                priority(alert),
                words.rule(alert),
                name(alert.subject()),
                clock(alert.raised()) + " · " + state(alert),
                call(alert));
    }

    Anchor line(CityCase open) {
        Span mark = new Span();
        mark.getElement().setAttribute("data-icon", "case");
        return line(
                Part.CASE,
                open.number(),
                mark,
                name(open.subject()),
                words.service(open),
                words.steps(open),
                due(open));
    }

    private Anchor line(Part kind, String id, Span mark, String title, String second, String third, Span last) {
        Anchor line = new Anchor(
                address.choosing(kind, id).href(),
                mark,
                box("city-line-text", span("city-line-title", title), new Span(second), span("hint", third), last));
        line.setClassName("city-line");
        line.getElement().setAttribute("data-" + kind.key(), id).setAttribute(Patched.KEY, id);
        return line;
    }
}
