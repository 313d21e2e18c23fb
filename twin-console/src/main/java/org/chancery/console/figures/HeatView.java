package org.chancery.console.figures;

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
import org.chancery.console.access.SignedIn;
import org.chancery.console.diagram.Diagram;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.ShardsLeftOut;
import org.chancery.engine.Actor;
import org.chancery.engine.Engine;
import org.chancery.engine.Models.Version;
import org.chancery.engine.Shards;
import org.chancery.engine.Statistics;
import org.chancery.engine.Statistics.Period;
import org.chancery.engine.Statistics.Step;

/** Shows step statistics on a process version's diagram: duration against target, frequency and current load. */
@Route("heatmap")
@RolesAllowed({"SUPERVISOR", "ANALYST", "PROCESS_OPERATOR", "AUDITOR"})
public class HeatView extends FiguresScreen {

    private static final long serialVersionUID = 1;

    private final transient Engine engine;
    private final transient ModelTexts texts;
    private final transient Clock clock;

    public HeatView(
            Engine engine,
            Shards shards,
            LiveChanges live,
            ModelTexts texts,
            OfficeTime time,
            Clock clock,
            Refusals refusals) {
        super("figures.heat.title", time, refusals, new ShardsLeftOut(shards, live));
        this.engine = engine;
        this.texts = texts;
        this.clock = clock;
    }

    @Override
    void show() {
        Processes processes = new Processes(engine.models(), texts, getLocale());
        offerVersions(processes).ifPresent(version -> show(processes, version));
    }

    private void show(Processes processes, Version version) {
        Actor actor = SignedIn.actor();
        Heat heat = offerHeats(actor);
        Optional<Version> other = heat == Heat.DURATION ? offerOthers(processes, version) : Optional.empty();
        Range range = heat == Heat.NOW
                ? Range.of(Window.MINUTES.code, clock.instant(), time.zone())
                : offerRanges(clock.instant());
        Period period = range.period();
        Statistics statistics = engine.workplace().statistics();
        counting.show(
                () -> Stream.concat(Stream.of(version), other.stream())
                        .map(one -> statistics.steps(actor, one.key(), one.sha256(), period))
                        .toList(),
                counted -> {
                    Div shown = new Div();
                    other.ifPresent(one -> shown.add(new VersionsTable(
                            side(processes, one, counted.getLast()), side(processes, version, counted.getFirst()))));
                    shown.add(figures(version, heat, range, counted.getFirst()));
                    return shown;
                },
                heat == Heat.NOW
                        ? t("figures.counted.now", time.second(period.until(), getLocale()))
                        : counted(period));
    }

    /** Adds the comparison filter and returns the selected version, if any. */
    private Optional<Version> offerOthers(Processes processes, Version version) {
        Map<String, String> others = new LinkedHashMap<>(Map.of("", t("figures.against.none")));
        others.putAll(processes.versions(version.key()));
        others.remove(version.sha256());
        String chosen = others.containsKey(chosen("against")) ? chosen("against") : "";
        if (others.size() > 1) {
            offer("against", others, chosen);
        }
        return processes.exactly(version.key(), chosen);
    }

    private VersionsTable.Side side(Processes processes, Version version, List<Step> steps) {
        return new VersionsTable.Side(
                processes.versions(version.key()).get(version.sha256()),
                steps,
                step -> texts.element(version.definitionId(), step.element(), step.name(), getLocale()));
    }

    private Heat offerHeats(Actor actor) {
        Heat chosen = Heat.of(chosen("show")).orElse(actor.is(Actor.Role.PROCESS_OPERATOR) ? Heat.NOW : Heat.DURATION);
        Map<String, String> all = new LinkedHashMap<>();
        Stream.of(Heat.values()).forEach(heat -> all.put(heat.code(), t("figures.show." + heat)));
        offer("show", all, chosen.code());
        return chosen;
    }

    private Component figures(Version version, Heat heat, Range range, List<Step> steps) {
        if (steps.isEmpty()) {
            return empty(t("figures.no-steps"));
        }
        String definition = version.definitionId();
        Set<String> marked =
                heat.marks(steps, amounts).stream().map(Diagram.Mark::element).collect(Collectors.toSet());
        Div figures = new Div();
        if (marked.isEmpty()) {
            figures.add(empty(t(heat == Heat.NOW ? "figures.none-waits" : "figures.no-runs")));
        }
        String xml = engine.models().diagram(definition);
        if (xml.contains("BPMNShape")) { // an executable model may have no diagram
            figures.add(new HeatMap(xml, texts.of(definition, getLocale()), heat, steps));
        }
        List<Step> listed = steps.stream()
                .filter(step -> marked.contains(step.element())
                        || heat == Heat.DURATION && step.target().isPresent())
                .toList();
        if (!listed.isEmpty()) {
            figures.add(
                    new H2(t("figures.steps.table")),
                    hint(t("figures.about." + heat)),
                    new StepTable(
                            listed, heat, step -> texts.element(definition, step.element(), step.name(), getLocale())));
        }
        figures.add(download("steps", query(version, range)));
        return figures;
    }
}
