package org.chancery.console.figures;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.UI;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.Nav;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.RouterLink;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Screen;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.Models.Version;
import org.chancery.engine.Statistics.Period;

/** Base class for report views: rows of filters, all stored in the URL, above the resulting statistics. */
abstract class FiguresScreen extends Screen implements BeforeEnterObserver {

    private static final long serialVersionUID = 1;

    final transient OfficeTime time;
    final transient Amounts amounts = new Amounts(getLocale());
    final Counting counting;

    /** True if the engine limits this user to their own departments. */
    final boolean confined =
            Stream.of(Role.ANALYST, Role.PROCESS_OPERATOR, Role.AUDITOR).noneMatch(SignedIn.actor()::is);

    private final Div choices = new Div();
    private QueryParameters address = QueryParameters.empty();
    private boolean entered;

    /** @param above the component between the title and the filters */
    FiguresScreen(String titleKey, OfficeTime time, Refusals refusals, Component above) {
        super(titleKey);
        this.time = time;
        this.counting = new Counting(refusals);
        addClassNames("wide", "figures");
        choices.addClassName("figure-choices");
        choices.getElement().setAttribute("data-key", "filters");
        Paragraph own = hint(t("figures.own"));
        own.setVisible(confined);
        add(new H1(t(titleKey)), own, above, choices, counting);
    }

    /** Adds the filters and starts loading the statistics. */
    abstract void show();

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        QueryParameters before = address;
        address = event.getLocation().getQueryParameters();
        choices.removeAll();
        show();
        if (entered) { // restore focus, since the focused link was redrawn
            Stream.of("service", "model", "window", "show", "against")
                    .filter(name -> !before.getParameters(name).equals(address.getParameters(name)))
                    .findFirst()
                    .ifPresent(name -> getElement()
                            .executeJs("this.querySelector(`[data-choice=${$0}] [aria-current]`)?.focus()", name));
        }
        entered = true;
    }

    String chosen(String name) {
        return address.getSingleParameter(name).orElse("");
    }

    /** Adds the service and version filters. If nothing is deployed, shows a message and returns empty. */
    Optional<Version> offerVersions(Processes processes) {
        Optional<Version> nearest = processes.nearest(chosen("service"), chosen("model"));
        nearest.ifPresentOrElse(
                version -> {
                    offer("service", processes.titles(), version.key());
                    offer("model", processes.versions(version.key()), version.sha256());
                },
                () -> counting.show(() -> "figures.no-models", key -> empty(t(key)), ""));
        return nearest;
    }

    Window offerWindows() {
        Window chosen = Window.of(chosen("window"));
        offer("window", windows(), chosen.code);
        return chosen;
    }

    /** Adds the period filter, with the preset windows and a custom date range. */
    Range offerRanges(Instant now) {
        Range range = Range.of(chosen("window"), now, time.zone());
        Map<String, String> all = windows();
        String days = time.date(range.period().from()) + ".."
                + time.date(range.period().until().minusMillis(1));
        all.put(days, t("figures.window.days"));
        offer("window", all, range.code());
        if (range.code().equals(days)) {
            choices.add(new DaysForm(
                    range, time, other -> UI.getCurrent().navigate(getClass(), with("window", other.code()))));
        }
        return range;
    }

    private Map<String, String> windows() {
        Map<String, String> all = new LinkedHashMap<>();
        Stream.of(Window.values()).forEach(window -> all.put(window.code, t("figures.window." + window)));
        return all;
    }

    /** @param options labels by value, in display order */
    void offer(String name, Map<String, String> options, String chosen) {
        Span label = new Span(t("figures.choice." + name));
        label.setId("choice-" + name);
        Div links = new Div();
        options.forEach((value, words) -> {
            RouterLink link = new RouterLink(words, getClass());
            link.setQueryParameters(with(name, value));
            if (value.equals(chosen)) {
                link.getElement().setAttribute("aria-current", "true");
            }
            links.add(link);
        });
        Nav row = new Nav(label, links);
        row.getElement().setAttribute("aria-labelledby", "choice-" + name).setAttribute("data-choice", name);
        choices.add(row);
    }

    /** Returns the current URL parameters with one value changed. */
    private QueryParameters with(String name, String value) {
        Map<String, String> all = new HashMap<>();
        address.getParameters().keySet().forEach(other -> all.put(other, chosen(other)));
        all.put(name, value);
        all.values().removeIf(String::isEmpty);
        return QueryParameters.simple(all);
    }

    String counted(Period period) {
        return t("figures.counted", time.minute(period.from(), getLocale()), time.second(period.until(), getLocale()));
    }

    /** Returns the query parameters of an export for this version and range. */
    Map<String, String> query(Version version, Range range) {
        return Map.of(
                "service", version.key(),
                "model", version.sha256(),
                "window", range.code(),
                "language", getLocale().getLanguage());
    }

    Paragraph download(String table, Map<String, String> query) {
        return download(table + ".csv", t("figures.csv." + table), query);
    }

    Paragraph download(String file, String words, Map<String, String> query) {
        Anchor link = new Anchor(
                "exports/" + file + "?" + QueryParameters.simple(query).getQueryString(), words);
        link.setRouterIgnore(true);
        link.getElement().setAttribute("download", true).setAttribute("data-icon", "download");
        return new Paragraph(link);
    }

    Div empty(String text) {
        Div empty = new Div(new Paragraph(text));
        empty.addClassName("empty");
        return empty;
    }

    static Paragraph hint(String text) {
        Paragraph hint = new Paragraph(text);
        hint.addClassName("hint");
        return hint;
    }
}
