package org.chancery.console.figures;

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
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.Rows;
import org.chancery.console.shell.ShardsLeftOut;
import org.chancery.engine.Actor;
import org.chancery.engine.Engine;
import org.chancery.engine.Shards;
import org.chancery.engine.Statistics.Closed;
import org.chancery.engine.Statistics.Open;
import org.chancery.engine.Statistics.Period;

/** Reports deadline compliance for open cases and for those closed in a period, by service and over time. */
@Route("figures")
@RolesAllowed({"SUPERVISOR", "ANALYST", "PROCESS_OPERATOR", "AUDITOR"})
public class LevelsView extends FiguresScreen {

    private static final long serialVersionUID = 1;

    private final transient Engine engine;
    private final transient ModelTexts texts;
    private final transient Clock clock;
    private final transient Actor actor = SignedIn.actor();
    private transient Map<String, String> titles;

    public LevelsView(
            Engine engine,
            Shards shards,
            LiveChanges live,
            ModelTexts texts,
            OfficeTime time,
            Clock clock,
            Refusals refusals) {
        super("figures.title", time, refusals, new ShardsLeftOut(shards, live));
        this.engine = engine;
        this.texts = texts;
        this.clock = clock;
    }

    @Override
    void show() {
        titles = new Processes(engine.models(), texts, getLocale()).titles();
        String service = titles.containsKey(chosen("service")) ? chosen("service") : "";
        Map<String, String> services = new LinkedHashMap<>(Map.of("", t("figures.all")));
        services.putAll(titles);
        offer("service", services, service);
        Window window = offerWindows();
        List<Period> slots = window.slots(clock.instant(), time.zone());
        counting.show(
                () -> Levels.count(engine.workplace().statistics(), actor, slots),
                levels -> new Div(open(levels, service), closed(levels, service, window)),
                counted(new Period(slots.getFirst().from(), slots.getLast().until())));
    }

    private Component open(Levels levels, String service) {
        Div part = new Div(new H2(t("figures.open")));
        part.setId("open");
        Open all = levels.open(service);
        if (all.all() == 0) {
            part.add(empty(t("figures.open.none")));
            return part;
        }
        part.add(new Tiles()
                .tile("within", "check", t("figures.open.on-time"), amounts.count(all.onTime()))
                .tile(
                        "sometimes",
                        "warning",
                        t("figures.open.at-risk"),
                        amounts.count(all.atRisk()),
                        list("at-risk", service))
                .tile("over", "late", t("figures.open.late"), amounts.count(all.late()), list("late", service))
                .tile("plain", "pause", t("figures.open.paused"), amounts.count(all.paused()))
                .tile("plain", "clock", t("figures.without-limit"), amounts.count(all.withoutLimit())));
        if (service.isEmpty()) {
            Rows rows = table(
                    t("figures.by-service.open"),
                    "choice.service open.on-time open.at-risk open.late open.paused without-limit");
            levels.open()
                    .forEach(one -> row(
                            rows,
                            title(one.service()),
                            Stream.of(one.onTime(), one.atRisk(), one.late(), one.paused(), one.withoutLimit())
                                    .map(amounts::count)));
            part.add(rows);
        }
        part.add(download("open", Map.of()));
        return part;
    }

    private Component closed(Levels levels, String service, Window window) {
        Div part = new Div(new H2(t("figures.closed")));
        part.setId("closed");
        Closed all = levels.closed(service);
        if (all.durations().count() == 0) {
            part.add(empty(t("figures.closed.none")));
            return part;
        }
        part.add(
                hint(t("figures.closed.about")),
                new Tiles()
                        .tile("often-1", "check", t("figures.closed.in-time"), amounts.count(all.inTime()))
                        .tile(
                                "over",
                                "late",
                                t("figures.closed.late"),
                                amounts.count(all.late()),
                                list("closed-late", service))
                        .tile("plain", "chart", t("figures.closed.share"), share(all))
                        .tile("plain", "clock", t("figures.median"), percentile(all, 50))
                        .tile("plain", "clock", t("figures.p90"), percentile(all, 90)));
        part.add(overTime(levels, service, window));
        Rows rows = closedTable(t("figures.by-service.closed"), "choice.service");
        levels.closedServices().stream()
                .filter(one -> service.isEmpty() || one.equals(service))
                .forEach(one -> row(rows, title(one), levels.closed(one)));
        part.add(rows, download("closed", Map.of("window", window.code)));
        return part;
    }

    private Component overTime(Levels levels, String service, Window window) {
        Rows rows = closedTable(t("figures.over-time"), "from");
        List<SlotChart.Column> columns = levels.slots().stream()
                .map(slot -> new SlotChart.Column(
                        window.name(slot.period(), time.zone(), getLocale()), slot.closed(service)))
                .toList();
        columns.reversed().forEach(column -> row(rows, column.name(), column.closed()));
        HtmlContainer summary = new HtmlContainer("summary");
        summary.setText(t("figures.over-time"));
        return new Div(new SlotChart(columns), new HtmlContainer("details", summary, rows));
    }

    /** The deadline lists cover a supervisor's cases in all services, so they match the counts only in that scope. */
    private Optional<String> list(String watch, String service) {
        return Optional.of("deadlines?list=" + watch).filter(address -> confined && service.isEmpty());
    }

    private Rows closedTable(String caption, String first) {
        return table(caption, first + " closed.in-time closed.late without-limit closed.share median p90 p99 longest");
    }

    private void row(Rows rows, String name, Closed closed) {
        Stream<String> counts =
                Stream.of(closed.inTime(), closed.late(), closed.withoutLimit()).map(amounts::count);
        Stream<String> times = Stream.of(50, 90, 99, 100).map(percent -> percentile(closed, percent));
        row(rows, name, Stream.concat(Stream.concat(counts, Stream.of(share(closed))), times));
    }

    private static void row(Rows rows, String name, Stream<String> cells) {
        rows.row(Stream.concat(Stream.of(name), cells).map(Span::new).toArray(Component[]::new));
    }

    /** @param columns space-separated message key suffixes */
    private Rows table(String caption, String columns) {
        return new AmountRows(
                caption,
                Stream.of(columns.split(" ")).map(key -> t("figures." + key)).toList());
    }

    private String share(Closed closed) {
        return amounts.share(closed.inTime(), closed.inTime() + closed.late());
    }

    private String percentile(Closed closed, int percent) {
        return amounts.time(closed.durations().percentile(percent));
    }

    private String title(String service) {
        return titles.getOrDefault(service, service);
    }
}
