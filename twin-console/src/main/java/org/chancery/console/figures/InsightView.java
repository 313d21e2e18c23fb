package org.chancery.console.figures;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import org.chancery.console.access.SignedIn;
import org.chancery.console.eventlog.EventLog.Format;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.ShardsLeftOut;
import org.chancery.engine.Actor;
import org.chancery.engine.CaseHistory.Step;
import org.chancery.engine.Engine;
import org.chancery.engine.Insights;
import org.chancery.engine.Insights.Analysis;
import org.chancery.engine.Insights.Bottleneck;
import org.chancery.engine.Insights.Selection;
import org.chancery.engine.Models.Version;
import org.chancery.engine.Shards;

/** Analyses a version's ended cases from the ledger: where they spent time and which paths they took. */
@Route("insights")
@RolesAllowed({"SUPERVISOR", "ANALYST", "PROCESS_OPERATOR", "AUDITOR"})
public class InsightView extends FiguresScreen {

    private static final long serialVersionUID = 1;

    private final transient Engine engine;
    private final transient ModelTexts texts;
    private final transient Clock clock;

    public InsightView(
            Engine engine,
            Shards shards,
            LiveChanges live,
            ModelTexts texts,
            OfficeTime time,
            Clock clock,
            Refusals refusals) {
        super("insight.title", time, refusals, new ShardsLeftOut(shards, live));
        this.engine = engine;
        this.texts = texts;
        this.clock = clock;
    }

    @Override
    void show() {
        Processes processes = new Processes(engine.models(), texts, getLocale());
        offerVersions(processes).ifPresent(this::show);
    }

    private void show(Version version) {
        Actor actor = SignedIn.actor();
        Insights insights = engine.workbench().insights();
        Range range = offerRanges(clock.instant());
        Selection selection = new Selection(version.key(), version.sha256(), range.period());
        counting.follow(
                progress -> {
                    long all = insights.count(actor, selection);
                    return insights.analyse(actor, selection, read -> progress.goesOn(read, all));
                },
                analysis -> analysis.variants().isEmpty() ? empty(t("insight.none")) : shown(version, range, analysis),
                counted(range.period()));
    }

    private Component shown(Version version, Range range, Analysis analysis) {
        String definition = version.definitionId();
        Function<Step, String> names = step -> texts.element(definition, step.element(), step.name(), getLocale());
        Div shown = new Div(tiles(analysis));
        if (!analysis.bottlenecks().isEmpty()) {
            shown.add(
                    new H2(t("insight.bottlenecks")),
                    hint(t("insight.bottlenecks.about")),
                    new BottleneckTable(analysis, names));
        }
        shown.add(new H2(t("insight.variants")), hint(t("insight.variants.about")));
        if (analysis.unsorted() > 0) {
            shown.add(hint(getTranslation("insight.unsorted", Analysis.MOST_VARIANTS, analysis.unsorted())));
        }
        shown.add(
                new VariantList(
                        analysis, engine.models().diagram(definition), texts.of(definition, getLocale()), names),
                new H2(t("insight.export")),
                hint(t("insight.export.about")));
        for (Format format : Format.values()) {
            Map<String, String> query = query(version, range);
            shown.add(download("events." + format.extension, t("insight.export." + format), query));
        }
        return shown;
    }

    private Tiles tiles(Analysis analysis) {
        long waiting = sum(analysis, Bottleneck::waiting);
        return new Tiles()
                .tile(
                        "plain",
                        "case",
                        t("insight.ended"),
                        amounts.count(analysis.durations().count()))
                .tile(
                        "plain",
                        "diagram",
                        t("insight.variants"),
                        amounts.count(analysis.variants().size()))
                .tile(
                        "plain",
                        "clock",
                        t("figures.median"),
                        amounts.time(analysis.durations().percentile(50)))
                .tile(
                        "plain",
                        "pause",
                        t("insight.unclaimed"),
                        amounts.share(waiting, waiting + sum(analysis, InsightView::onTasks)));
    }

    private static Duration onTasks(Bottleneck step) {
        return step.step().departments().isEmpty() ? Duration.ZERO : step.working();
    }

    private static long sum(Analysis analysis, Function<Bottleneck, Duration> time) {
        return analysis.bottlenecks().stream()
                .map(time)
                .mapToLong(Duration::toMillis)
                .sum();
    }
}
