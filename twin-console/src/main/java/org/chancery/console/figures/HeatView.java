package org.chancery.console.figures;

import org.chancery.console.diagram.Diagram;
import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.LiveChanges;
import org.chancery.console.shell.ModelTexts;
import org.chancery.console.shell.OfficeTime;
import org.chancery.console.shell.Refusals;
import org.chancery.console.shell.ShardsLeftOut;
import org.chancery.engine.Actor;
import org.chancery.engine.Engine;
import org.chancery.engine.Models.Version;
import org.chancery.engine.Shards;
import org.chancery.engine.Statistics.Period;
import org.chancery.engine.Statistics.Step;

/** The steps of one version of a process on its diagram: how long against their targets, how often, and what waits. */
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
        processes
                .nearest(chosen("service"), chosen("model"))
                .ifPresentOrElse(
                        version -> show(processes, version),
                        () -> counting.show(() -> "figures.no-models", key -> empty(t(key)), ""));
    }

    private void show(Processes processes, Version version) {
        Actor actor = SignedIn.actor();
        offer("service", processes.titles(), version.key());
        offer("model", processes.versions(version.key()), version.sha256());
        Heat heat = offerHeats(actor);
        Window window = heat == Heat.NOW ? Window.MINUTES : offerWindows();
        Period period = window.period(clock.instant(), time.zone());
        counting.show(
                () -> engine.workplace().statistics().steps(actor, version.key(), version.sha256(), period),
                steps -> figures(version, heat, window, steps),
                heat == Heat.NOW
                        ? t("figures.counted.now", time.second(period.until(), getLocale()))
                        : counted(period));
    }

    private Heat offerHeats(Actor actor) {
        Heat chosen = Heat.of(chosen("show")).orElse(actor.is(Actor.Role.PROCESS_OPERATOR) ? Heat.NOW : Heat.DURATION);
        Map<String, String> all = new LinkedHashMap<>();
        Stream.of(Heat.values()).forEach(heat -> all.put(heat.code(), t("figures.show." + heat)));
        offer("show", all, chosen.code());
        return chosen;
    }

    private Component figures(Version version, Heat heat, Window window, List<Step> steps) {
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
        if (xml.contains("BPMNShape")) { // a model need not be drawn to be run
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
        figures.add(download(
                "steps",
                Map.of(
                        "service", version.key(),
                        "model", version.sha256(),
                        "window", window.code,
                        "language", getLocale().getLanguage())));
        return figures;
    }
}
