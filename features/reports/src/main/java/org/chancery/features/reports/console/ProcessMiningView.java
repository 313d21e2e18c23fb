package org.chancery.features.reports.console;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.MetricTiles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.UnavailableShardsBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.model.ModelService.Version;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.features.reports.api.CaseHistory.Step;
import org.chancery.features.reports.api.ProcessMiningService;
import org.chancery.features.reports.api.ProcessMiningService.Analysis;
import org.chancery.features.reports.api.ProcessMiningService.Bottleneck;
import org.chancery.features.reports.api.ProcessMiningService.Selection;
import org.chancery.features.reports.eventlog.EventLogExport.Format;

/** Analyses a version's ended cases from the ledger: where they spent time and which paths they took. */
@Route("insights")
@RolesAllowed({"SUPERVISOR", "ANALYST", "PROCESS_OPERATOR", "AUDITOR"})
public class ProcessMiningView extends AbstractReportView {

    private final transient Engine engine;
    private final transient ModelTextCache texts;
    private final transient Clock clock;

    public ProcessMiningView(
            Engine engine,
            ShardRegistry shards,
            UiChangeBroadcaster live,
            ModelTextCache texts,
            DateTimeFormats time,
            Clock clock,
            ErrorMessages errors) {
        super("insight.title", time, errors, new UnavailableShardsBanner(shards, live));
        this.engine = engine;
        this.texts = texts;
        this.clock = clock;
    }

    @Override
    void render() {
        ProcessVersionCatalogue catalogue = new ProcessVersionCatalogue(engine.models(), texts, getLocale());
        addVersionFilter(catalogue).ifPresent(this::renderVersion);
    }

    private void renderVersion(Version version) {
        Actor actor = CurrentUser.actor();
        ProcessMiningService mining = engine.service(ProcessMiningService.class);
        ReportRange range = addRangeFilter(clock.instant());
        Selection selection = new Selection(version.key(), version.sha256(), range.period());
        report.loadWithProgress(
                progress -> {
                    long total = mining.count(actor, selection);
                    return mining.analyse(actor, selection, read -> progress.onProgress(read, total));
                },
                analysis -> analysis.variants().isEmpty()
                        ? Widgets.emptyState(t("insight.none"))
                        : reportContent(version, range, analysis),
                periodMessage(range.period()));
    }

    private Component reportContent(Version version, ReportRange range, Analysis analysis) {
        String definition = version.definitionId();
        Function<Step, String> names = step -> texts.elementName(definition, step.element(), step.name(), getLocale());
        Div content = new Div(tiles(analysis));
        if (!analysis.bottlenecks().isEmpty()) {
            content.add(
                    new H2(t("insight.bottlenecks")),
                    Widgets.hint(t("insight.bottlenecks.about")),
                    new BottleneckTable(analysis, names));
        }
        content.add(new H2(t("insight.variants")), Widgets.hint(t("insight.variants.about")));
        if (analysis.unclassified() > 0) {
            content.add(
                    Widgets.hint(getTranslation("insight.unsorted", Analysis.MAX_VARIANTS, analysis.unclassified())));
        }
        content.add(
                new ProcessVariantList(
                        analysis, engine.models().diagram(definition), texts.get(definition, getLocale()), names),
                new H2(t("insight.export")),
                Widgets.hint(t("insight.export.about")));
        for (Format format : Format.values()) {
            Map<String, String> query = exportParameters(version, range);
            content.add(downloadLink("events." + format.extension, t("insight.export." + format), query));
        }
        return content;
    }

    private MetricTiles tiles(Analysis analysis) {
        long waiting = sum(analysis, Bottleneck::waiting);
        return new MetricTiles()
                .addTile(
                        "plain",
                        "case",
                        t("insight.ended"),
                        formatter.count(analysis.durations().count()))
                .addTile(
                        "plain",
                        "diagram",
                        t("insight.variants"),
                        formatter.count(analysis.variants().size()))
                .addTile(
                        "plain",
                        "clock",
                        t("figures.median"),
                        formatter.duration(analysis.durations().percentile(50)))
                .addTile(
                        "plain",
                        "pause",
                        t("insight.unclaimed"),
                        formatter.percentage(waiting, waiting + sum(analysis, ProcessMiningView::taskWorkingTime)));
    }

    private static Duration taskWorkingTime(Bottleneck step) {
        return step.step().departments().isEmpty() ? Duration.ZERO : step.working();
    }

    private static long sum(Analysis analysis, Function<Bottleneck, Duration> time) {
        return analysis.bottlenecks().stream()
                .map(time)
                .mapToLong(Duration::toMillis)
                .sum();
    }
}
