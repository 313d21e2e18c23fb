package org.chancery.features.reports.console;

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
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.HtmlSelect;
import org.chancery.console.shell.StatisticsFormatter;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.model.ModelService.Version;
import org.chancery.features.reports.api.StatisticsService.Period;

/** Base class for report views: rows of filters, all stored in the URL, above the resulting statistics. */
abstract class AbstractReportView extends AbstractConsoleView implements BeforeEnterObserver {

    final transient DateTimeFormats time;
    final transient StatisticsFormatter formatter = new StatisticsFormatter(getLocale());
    final AsyncReportPanel report;

    /** True if the engine limits this user to their own departments. */
    final boolean departmentScoped = !CurrentUser.actor().hasAnyRole(Role.ANALYST, Role.PROCESS_OPERATOR, Role.AUDITOR);

    private final Div filters = Widgets.box("figure-choices");
    private QueryParameters parameters = QueryParameters.empty();
    private boolean entered;

    /** @param above the component between the title and the filters */
    AbstractReportView(String titleKey, DateTimeFormats time, ErrorMessages errors, Component above) {
        super(titleKey);
        this.time = time;
        this.report = new AsyncReportPanel(errors);
        addClassNames("wide", "figures");
        filters.getElement().setAttribute("data-key", "filters");
        Paragraph scopeHint = Widgets.hint(t("figures.own"));
        scopeHint.setVisible(departmentScoped);
        add(new H1(t(titleKey)), scopeHint, above, filters, report);
    }

    /** Adds the filters and starts loading the statistics. */
    abstract void render();

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        QueryParameters before = parameters;
        parameters = event.getLocation().getQueryParameters();
        filters.removeAll();
        render();
        if (entered) { // restore focus, since the focused control was redrawn
            Stream.of("service", "model", "window", "show", "against")
                    .filter(name -> !before.getParameters(name).equals(parameters.getParameters(name)))
                    .findFirst()
                    .ifPresent(name -> getElement()
                            .executeJs(
                                    "this.querySelector(`[data-choice=${$0}] :is(select, [aria-current])`)?.focus()",
                                    name));
        }
        entered = true;
    }

    String parameter(String name) {
        return parameters.getSingleParameter(name).orElse("");
    }

    /** Adds the service and version filters. If nothing is deployed, shows a message and returns empty. */
    Optional<Version> addVersionFilter(ProcessVersionCatalogue catalogue) {
        Optional<Version> nearest = catalogue.findOrDefault(
                parameter("service"), parameter("model"), CurrentUser.actor().groups());
        nearest.ifPresentOrElse(
                version -> {
                    addServiceFilter(catalogue.titles(), version.key());
                    addFilter("model", catalogue.versions(version.key()), version.sha256());
                },
                () -> report.load(() -> "figures.no-models", key -> Widgets.emptyState(t(key)), ""));
        return nearest;
    }

    ReportWindow addWindowFilter() {
        ReportWindow selected = ReportWindow.fromCode(parameter("window"));
        addFilter("window", windowOptions(), selected.code);
        return selected;
    }

    /** Adds the period filter, with the preset windows and a custom date range. */
    ReportRange addRangeFilter(Instant now) {
        ReportRange range = ReportRange.parse(parameter("window"), now, time.zone());
        Map<String, String> all = windowOptions();
        String days = time.toLocalDate(range.period().from()) + ".."
                + time.toLocalDate(range.period().until().minusMillis(1));
        all.put(days, t("figures.window.days"));
        addFilter("window", all, range.code());
        if (range.code().equals(days)) {
            filters.add(new DateRangeForm(
                    range, time, other -> UI.getCurrent().navigate(getClass(), withParameter("window", other.code()))));
        }
        return range;
    }

    private Map<String, String> windowOptions() {
        Map<String, String> all = new LinkedHashMap<>();
        Stream.of(ReportWindow.values()).forEach(window -> all.put(window.code, t("figures.window." + window)));
        return all;
    }

    /** @param options labels by value, in display order */
    void addFilter(String name, Map<String, String> options, String selected) {
        Div links = new Div();
        options.forEach((value, caption) -> {
            RouterLink link = new RouterLink(caption, getClass());
            link.setQueryParameters(withParameter(name, value));
            if (value.equals(selected)) {
                link.getElement().setAttribute("aria-current", "true");
            }
            links.add(link);
        });
        addFilterRow(name, links);
    }

    /** Adds a drop-down list, because an office has too many services for a row of links. */
    void addServiceFilter(Map<String, String> services, String selected) {
        HtmlSelect select = new HtmlSelect(services, selected);
        select.getElement().setAttribute("aria-labelledby", "choice-service");
        select.getElement()
                .addPropertyChangeListener(
                        "value",
                        change -> UI.getCurrent().navigate(getClass(), withParameter("service", select.value())));
        addFilterRow("service", Widgets.box("ground-field", select));
    }

    private void addFilterRow(String name, Div controls) {
        Span label = new Span(t("figures.choice." + name));
        label.setId("choice-" + name);
        Nav row = new Nav(label, controls);
        row.getElement().setAttribute("aria-labelledby", "choice-" + name).setAttribute("data-choice", name);
        filters.add(row);
    }

    /** Returns the current URL parameters with one value changed. */
    private QueryParameters withParameter(String name, String value) {
        Map<String, String> all = new HashMap<>();
        parameters.getParameters().keySet().forEach(other -> all.put(other, parameter(other)));
        all.put(name, value);
        all.values().removeIf(String::isEmpty);
        return QueryParameters.simple(all);
    }

    String periodMessage(Period period) {
        return t(
                "figures.counted",
                time.dateTime(period.from(), getLocale()),
                time.dateTimeWithSeconds(period.until(), getLocale()));
    }

    /** Returns the query parameters of an export for this version and range. */
    Map<String, String> exportParameters(Version version, ReportRange range) {
        return Map.of(
                "service", version.key(),
                "model", version.sha256(),
                "window", range.code(),
                "language", getLocale().getLanguage());
    }

    Paragraph downloadLink(String table, Map<String, String> query) {
        return downloadLink(table + ".csv", t("figures.csv." + table), query);
    }

    Paragraph downloadLink(String file, String caption, Map<String, String> query) {
        Anchor link = new Anchor(
                "exports/" + file + "?" + QueryParameters.simple(query).getQueryString(), caption);
        link.setRouterIgnore(true);
        link.getElement().setAttribute("download", true).setAttribute("data-icon", "download");
        return new Paragraph(link);
    }
}
