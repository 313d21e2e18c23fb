package org.chancery.features.monitors.engine;

import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.PackManifest;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.monitors.MonitorService;
import org.chancery.features.monitors.MonitorService.AlertSummary;
import org.chancery.features.monitors.MonitorService.Backtest;
import org.chancery.features.monitors.MonitorService.Evidence;

/** Implements {@link MonitorService} on the main shard. */
final class DefaultMonitorService implements MonitorService {

    private final ModuleContext context;
    private final ActiveMonitorCache monitors;
    private final MonitorRunner runner;
    private final Semaphore backtests = new Semaphore(1);

    DefaultMonitorService(ModuleContext context, ActiveMonitorCache monitors, MonitorRunner runner) {
        this.context = context;
        this.monitors = monitors;
        this.runner = runner;
    }

    @Override
    public boolean hasMonitors(Actor actor) {
        return read(MonitorRepository::findAll).stream()
                .anyMatch(monitor -> monitor.audience().isReadableBy(actor));
    }

    @Override
    public List<Evidence> evidence(Actor actor, String alert) {
        MonitorsModule.local(context, AlertService.class).get(actor, alert); // checks the user's access
        List<Evidence> evidence = read(repository -> repository.findEvidence(alert));
        if (evidence.isEmpty()) {
            throw new NotFound("alert", alert);
        }
        return evidence;
    }

    @Override
    public List<AlertSummary> listAlerts(Actor auditor, String after) {
        AlertService alerts = MonitorsModule.local(context, AlertService.class);
        return read(repository -> repository.findAlerts(after).stream()
                .map(id -> {
                    List<Evidence> evidence = repository.findEvidence(id);
                    return new AlertSummary(
                            alerts.get(auditor, id),
                            evidence.getFirst().monitor(),
                            evidence.getFirst().subject(),
                            evidence.stream()
                                    .flatMap(one -> one.transfers().stream())
                                    .distinct()
                                    .toList());
                })
                .toList());
    }

    @Override
    public boolean isUpToDate(Actor auditor) {
        return read(repository -> repository.findQueued().isEmpty()
                && runner.evaluateNextPages(repository.connection()).isEmpty());
    }

    @Override
    public void repeatDailyPasses(Actor clerk) {
        context.transactions().execute(clerk, connection -> {
            MonitorRepository repository = new MonitorRepository(connection);
            repository.findAll().stream()
                    .filter(deployed -> deployed.audience().includes(clerk)
                            && monitors.get(connection, deployed).watch() instanceof Monitor.Daily)
                    .forEach(deployed -> {
                        if (!repository.moveCursor(deployed, "")) {
                            throw new EngineException.NotCurrent(null);
                        }
                    });
        });
    }

    @Override
    public Backtest backtest(Actor analyst, ModelFiles draft) {
        String process = draft.manifest().map(PackManifest::process).orElse("");
        MonitorValidator.require(backtests.tryAcquire(), "monitor.backtest-busy", process);
        try {
            return read(repository -> new MonitorBacktest(
                            context,
                            repository.findAll().stream()
                                    .filter(deployed -> deployed.process().equals(process))
                                    .map(deployed -> monitors.get(repository.connection(), deployed))
                                    .toList(),
                            new MonitorValidator(repository.connection(), draft, process).parseAll()))
                    .run();
        } finally {
            backtests.release();
        }
    }

    private <T> T read(Function<MonitorRepository, T> query) {
        return context.transactions().run(connection -> query.apply(new MonitorRepository(connection)));
    }
}
