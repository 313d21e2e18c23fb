package org.chancery.engine.workbench;

import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.bundle.FieldValidator;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.workbench.ModelCheckService;
import org.chancery.engine.api.workbench.ScenarioService;
import org.chancery.engine.sandbox.SandboxEngine;
import org.chancery.engine.scenario.WitnessedScenarioRunner;
import org.chancery.ledger.Ledger;

/** Checks and tests a service's files without a node, in an in-memory engine. Not thread-safe. */
public final class OfflineWorkbench implements AutoCloseable {

    private static final Actor ANALYST = new Actor("analyst", "office", Set.of(Actor.Role.ANALYST), Set.of());

    private final EngineConfig config;
    private final List<ModelFiles> others;
    private final SandboxEngine engine;

    /** Creates an empty engine without a calendar, in which the obligations of a public service do not apply. */
    public OfflineWorkbench(Clock clock) {
        this(clock, List.of(), Map.of(), List.of());
    }

    /**
     * @param bundles provide the calendar and the handlers, but are not deployed
     * @param others the services to deploy first; invalid ones are skipped
     */
    public OfflineWorkbench(
            Clock clock, List<ServiceBundle> bundles, Map<String, FieldValidator> checks, List<ModelFiles> others) {
        this.config = new EngineConfig("check", new EngineConfig.Database.Memory(), clock, bundles, checks, false);
        this.others = List.copyOf(others);
        this.engine = new SandboxEngine(config, SandboxEngineBootstrap::new, others);
    }

    public ModelCheckService.Result check(ModelFiles files) {
        ModelCheckService checks = engine.services().services().service(ModelCheckService.class);
        ModelCheckService.Result first = checks.check(ANALYST, files);
        List<Finding> approvals = engine.resolve(first.errors()); // only a node knows whether they have been given
        if (approvals.isEmpty()) {
            return first;
        }
        ModelCheckService.Result rest = checks.check(ANALYST, files);
        return new ModelCheckService.Result(
                rest.errors(),
                Stream.concat(approvals.stream(), rest.warnings().stream()).toList(),
                rest.exceptions(),
                rest.publications());
    }

    /**
     * Runs the scenarios. One also fails if a witness would report a deviation or could not check a step.
     *
     * @throws EngineException.ModelRefused if the files cannot be deployed
     */
    public ScenarioService.Report test(ModelFiles files, Locale locale, Consumer<ScenarioService.Result> progress) {
        return new WitnessedScenarioRunner(engine, others, config.businessCalendar(), locale).run(files, progress);
    }

    /** Returns the sandbox's ledger. It holds the records of the scenario that ran last. */
    public Ledger ledger() {
        return engine.ledger();
    }

    @Override
    public void close() {
        engine.close();
    }
}
