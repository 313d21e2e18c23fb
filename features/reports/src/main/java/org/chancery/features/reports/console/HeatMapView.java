package org.chancery.features.reports.console;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.diagram.BpmnViewer;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.UnavailableShardsBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.model.ModelService.Version;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.features.reports.api.StatisticsService;
import org.chancery.features.reports.api.StatisticsService.Period;
import org.chancery.features.reports.api.StatisticsService.Step;

/** Shows step statistics on a process version's diagram: duration against target, frequency and current load. */
@Route("heatmap")
@RolesAllowed({"SUPERVISOR", "ANALYST", "PROCESS_OPERATOR", "AUDITOR"})
public class HeatMapView extends AbstractReportView {

    private final transient Engine engine;
    private final transient ModelTextCache texts;
    private final transient Clock clock;

    public HeatMapView(
            Engine engine,
            ShardRegistry shards,
            UiChangeBroadcaster live,
            ModelTextCache texts,
            DateTimeFormats time,
            Clock clock,
            ErrorMessages errors) {
        super("figures.heat.title", time, errors, new UnavailableShardsBanner(shards, live));
        this.engine = engine;
        this.texts = texts;
        this.clock = clock;
    }

    @Override
    void render() {
        ProcessVersionCatalogue catalogue = new ProcessVersionCatalogue(engine.models(), texts, getLocale());
        addVersionFilter(catalogue).ifPresent(version -> renderVersion(catalogue, version));
    }

    private void renderVersion(ProcessVersionCatalogue catalogue, Version version) {
        Actor actor = CurrentUser.actor();
        HeatMapMode mode = addModeFilter(actor);
        Optional<Version> other =
                mode == HeatMapMode.DURATION ? addComparisonFilter(catalogue, version) : Optional.empty();
        ReportRange range = mode == HeatMapMode.NOW
                ? ReportRange.parse(ReportWindow.MINUTES.code, clock.instant(), time.zone())
                : addRangeFilter(clock.instant());
        Period period = range.period();
        StatisticsService statistics = engine.service(StatisticsService.class);
        report.load(
                () -> Stream.concat(Stream.of(version), other.stream())
                        .map(one -> statistics.steps(actor, one.key(), one.sha256(), period))
                        .toList(),
                results -> {
                    Div shown = new Div();
                    other.ifPresent(one -> shown.add(new VersionComparisonTable(
                            side(catalogue, one, results.getLast()), side(catalogue, version, results.getFirst()))));
                    shown.add(reportContent(version, mode, range, results.getFirst()));
                    return shown;
                },
                mode == HeatMapMode.NOW
                        ? t("figures.counted.now", time.dateTimeWithSeconds(period.until(), getLocale()))
                        : periodMessage(period));
    }

    /** Adds the comparison filter and returns the selected version, if any. */
    private Optional<Version> addComparisonFilter(ProcessVersionCatalogue catalogue, Version version) {
        Map<String, String> others = new LinkedHashMap<>(Map.of("", t("figures.against.none")));
        others.putAll(catalogue.versions(version.key()));
        others.remove(version.sha256());
        String selected = others.containsKey(parameter("against")) ? parameter("against") : "";
        if (others.size() > 1) {
            addFilter("against", others, selected);
        }
        return catalogue.find(version.key(), selected);
    }

    private VersionComparisonTable.Side side(ProcessVersionCatalogue catalogue, Version version, List<Step> steps) {
        return new VersionComparisonTable.Side(
                catalogue.versions(version.key()).get(version.sha256()),
                steps,
                step -> texts.elementName(version.definitionId(), step.element(), step.name(), getLocale()));
    }

    private HeatMapMode addModeFilter(Actor actor) {
        HeatMapMode selected = HeatMapMode.fromCode(parameter("show"))
                .orElse(actor.hasRole(Actor.Role.PROCESS_OPERATOR) ? HeatMapMode.NOW : HeatMapMode.DURATION);
        Map<String, String> all = new LinkedHashMap<>();
        Stream.of(HeatMapMode.values()).forEach(mode -> all.put(mode.code(), t("figures.show." + mode)));
        addFilter("show", all, selected.code());
        return selected;
    }

    private Component reportContent(Version version, HeatMapMode mode, ReportRange range, List<Step> steps) {
        if (steps.isEmpty()) {
            return Widgets.emptyState(t("figures.no-steps"));
        }
        String definition = version.definitionId();
        Set<String> marked = mode.highlights(steps, formatter).stream()
                .map(BpmnViewer.Highlight::element)
                .collect(Collectors.toSet());
        Div content = new Div();
        if (marked.isEmpty()) {
            content.add(Widgets.emptyState(t(mode == HeatMapMode.NOW ? "figures.none-waits" : "figures.no-runs")));
        }
        String xml = engine.models().diagram(definition);
        if (xml.contains("BPMNShape")) { // an executable model may have no diagram
            content.add(new HeatMapPanel(xml, texts.get(definition, getLocale()), mode, steps));
        }
        List<Step> listed = steps.stream()
                .filter(step -> marked.contains(step.element())
                        || mode == HeatMapMode.DURATION && step.target().isPresent())
                .toList();
        if (!listed.isEmpty()) {
            content.add(
                    new H2(t("figures.steps.table")),
                    Widgets.hint(t("figures.about." + mode)),
                    new StepStatisticsTable(
                            listed,
                            mode,
                            step -> texts.elementName(definition, step.element(), step.name(), getLocale())));
        }
        content.add(downloadLink("steps", exportParameters(version, range)));
        return content;
    }
}
