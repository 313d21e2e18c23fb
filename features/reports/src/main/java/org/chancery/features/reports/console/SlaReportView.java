package org.chancery.features.reports.console;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MetricTiles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.UnavailableShardsBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.features.reports.api.StatisticsService;
import org.chancery.features.reports.api.StatisticsService.ClosedCases;
import org.chancery.features.reports.api.StatisticsService.OpenCases;
import org.chancery.features.reports.api.StatisticsService.Period;

/** Reports deadline compliance for open cases and for those closed in a period, by service and over time. */
@Route("statistics")
@RolesAllowed({"SUPERVISOR", "ANALYST", "PROCESS_OPERATOR", "AUDITOR"})
public class SlaReportView extends AbstractReportView {

    private final transient Engine engine;
    private final transient ModelTextCache texts;
    private final transient Clock clock;
    private final transient Actor actor = CurrentUser.actor();
    private transient Map<String, String> titles;

    public SlaReportView(
            Engine engine,
            ShardRegistry shards,
            UiChangeBroadcaster live,
            ModelTextCache texts,
            DateTimeFormats time,
            Clock clock,
            ErrorMessages errors) {
        super("figures.title", time, errors, new UnavailableShardsBanner(shards, live));
        this.engine = engine;
        this.texts = texts;
        this.clock = clock;
    }

    @Override
    void render() {
        titles = new ProcessVersionCatalogue(engine.models(), texts, getLocale()).titles();
        String service = titles.containsKey(parameter("service")) ? parameter("service") : "";
        Map<String, String> services = new LinkedHashMap<>(Map.of("", t("figures.all")));
        services.putAll(titles);
        addServiceFilter(services, service);
        ReportWindow window = addWindowFilter();
        List<Period> slots = window.slots(clock.instant(), time.zone());
        report.load(
                () -> SlaReport.load(engine.service(StatisticsService.class), actor, slots),
                data -> new Div(openSection(data, service), closedSection(data, service, window)),
                periodMessage(
                        new Period(slots.getFirst().from(), slots.getLast().until())));
    }

    private Component openSection(SlaReport data, String service) {
        Div section = new Div(new H2(t("figures.open")));
        section.setId("open");
        OpenCases all = data.open(service);
        if (all.total() == 0) {
            section.add(Widgets.emptyState(t("figures.open.none")));
            return section;
        }
        section.add(new MetricTiles()
                .addTile("within", "check", t("figures.open.on-time"), formatter.count(all.onTime()))
                .addTile(
                        "sometimes",
                        "warning",
                        t("figures.open.at-risk"),
                        formatter.count(all.atRisk()),
                        deadlineListUrl("at-risk", service))
                .addTile(
                        "over",
                        "late",
                        t("figures.open.late"),
                        formatter.count(all.late()),
                        deadlineListUrl("late", service))
                .addTile("plain", "pause", t("figures.open.paused"), formatter.count(all.paused()))
                .addTile("plain", "clock", t("figures.without-limit"), formatter.count(all.withoutLimit())));
        if (service.isEmpty()) {
            DataTable rows = table(
                    t("figures.by-service.open"),
                    "choice.service open.on-time open.at-risk open.late open.paused without-limit");
            data.open()
                    .forEach(one -> addRow(
                            rows,
                            title(one.service()),
                            Stream.of(one.onTime(), one.atRisk(), one.late(), one.paused(), one.withoutLimit())
                                    .map(formatter::count)));
            section.add(rows);
        }
        section.add(downloadLink("open", Map.of()));
        return section;
    }

    private Component closedSection(SlaReport data, String service, ReportWindow window) {
        Div section = new Div(new H2(t("figures.closed")));
        section.setId("closed");
        ClosedCases all = data.closed(service);
        if (all.durations().count() == 0) {
            section.add(Widgets.emptyState(t("figures.closed.none")));
            return section;
        }
        section.add(
                Widgets.hint(t("figures.closed.about")),
                new MetricTiles()
                        .addTile("often-1", "check", t("figures.closed.in-time"), formatter.count(all.inTime()))
                        .addTile(
                                "over",
                                "late",
                                t("figures.closed.late"),
                                formatter.count(all.late()),
                                deadlineListUrl("closed-late", service))
                        .addTile("plain", "chart", t("figures.closed.share"), onTimeShare(all))
                        .addTile("plain", "clock", t("figures.median"), percentile(all, 50))
                        .addTile("plain", "clock", t("figures.p90"), percentile(all, 90)));
        section.add(trend(data, service, window));
        DataTable rows = closedTable(t("figures.by-service.closed"), "choice.service");
        data.closedServices().stream()
                .filter(one -> service.isEmpty() || one.equals(service))
                .forEach(one -> addRow(rows, title(one), data.closed(one)));
        section.add(rows, downloadLink("closed", Map.of("window", window.code)));
        return section;
    }

    private Component trend(SlaReport data, String service, ReportWindow window) {
        DataTable rows = closedTable(t("figures.over-time"), "from");
        List<ClosedCasesChart.Column> columns = data.slots().stream()
                .map(slot -> new ClosedCasesChart.Column(
                        window.label(slot.period(), time.zone(), getLocale()), slot.closed(service)))
                .toList();
        columns.reversed().forEach(column -> addRow(rows, column.name(), column.closed()));
        HtmlContainer summary = new HtmlContainer("summary");
        summary.setText(t("figures.over-time"));
        return new Div(new ClosedCasesChart(columns), new HtmlContainer("details", summary, rows));
    }

    /** The deadline lists cover a supervisor's cases in all services, so they match the counts only in that scope. */
    private Optional<String> deadlineListUrl(String category, String service) {
        return Optional.of("deadlines?list=" + category).filter(url -> departmentScoped && service.isEmpty());
    }

    private DataTable closedTable(String caption, String first) {
        return table(caption, first + " closed.in-time closed.late without-limit closed.share median p90 p99 longest");
    }

    private void addRow(DataTable rows, String name, ClosedCases closed) {
        Stream<String> counts =
                Stream.of(closed.inTime(), closed.late(), closed.withoutLimit()).map(formatter::count);
        Stream<String> times = Stream.of(50, 90, 99, 100).map(percent -> percentile(closed, percent));
        addRow(rows, name, Stream.concat(Stream.concat(counts, Stream.of(onTimeShare(closed))), times));
    }

    private static void addRow(DataTable rows, String name, Stream<String> cells) {
        rows.addRow(Stream.concat(Stream.of(name), cells).map(Span::new).toArray(Component[]::new));
    }

    /** @param columns space-separated message key suffixes */
    private DataTable table(String caption, String columns) {
        return new StatisticsTable(
                caption,
                Stream.of(columns.split(" ")).map(key -> t("figures." + key)).toList());
    }

    private String onTimeShare(ClosedCases closed) {
        return formatter.percentage(closed.inTime(), closed.inTime() + closed.late());
    }

    private String percentile(ClosedCases closed, int percent) {
        return formatter.duration(closed.durations().percentile(percent));
    }

    private String title(String service) {
        return titles.getOrDefault(service, service);
    }
}
