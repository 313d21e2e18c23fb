package org.chancery.features.monitors.engine;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.node.EngineServices;
import org.chancery.engine.spi.model.DeploymentExtension;
import org.chancery.engine.spi.module.ModuleContext;
import org.chancery.engine.spi.module.ServiceExtension;
import org.chancery.engine.spi.scenario.ScenarioExtension;
import org.chancery.features.accounts.Book;
import org.chancery.features.accounts.BookService.Transfer;
import org.chancery.features.accounts.TransferListener;
import org.chancery.features.alerts.AlertSource;
import org.chancery.features.alerts.Audience;
import org.chancery.features.alerts.engine.AlertRepository;
import org.chancery.features.monitors.MonitorService;

/** Connects monitors to the engine, to books and to alerts. */
public final class MonitorsModule
        implements ServiceExtension, DeploymentExtension, ScenarioExtension, TransferListener, AlertSource {

    @Override
    public String id() {
        return "monitors";
    }

    @Override
    public Set<String> requiredFeatures() {
        return Set.of("accounts", "alerts", "registers");
    }

    @Override
    public void register(ModuleContext c) {
        ActiveMonitorCache monitors = new ActiveMonitorCache(c.models());
        MonitorRunner runner = new MonitorRunner(c, monitors);
        c.services().register(MonitorService.class, new DefaultMonitorService(c, monitors, runner));
        if (c.shard().isMain()) {
            c.leaderTasks().add(c.onPortal(runner::onLeaderTask));
            c.stopActions().add(runner::close);
        }
    }

    /** Returns a service of this shard, whose calls bypass the interceptors. */
    static <T> T local(ModuleContext context, Class<T> service) {
        return context.services().direct().service(service);
    }

    @Override
    public Set<String> declarationSuffixes() {
        return Set.of(Monitor.SUFFIX);
    }

    @Override
    public List<Finding> check(Connection connection, Pack pack) {
        List<Finding> findings = new ArrayList<>(validator(connection, pack).check());
        for (MonitorRepository.Deployed other : new MonitorRepository(connection).findAll()) {
            String file = other.name() + Monitor.SUFFIX;
            if (pack.files().texts().containsKey(file) && !pack.processes().contains(other.process())) {
                findings.add(new Finding(file, "", "monitor.owned", Map.of("name", other.process())));
            }
        }
        if (pack.files().manifest().isEmpty()) { // it names the process whose rights and texts a monitor uses
            pack.files()
                    .filterBySuffix(Monitor.SUFFIX)
                    .keySet()
                    .forEach(file -> findings.add(new Finding(file, "", "monitor.manifest", Map.of())));
        }
        return findings;
    }

    /** Replaces the pack's monitors, so today's passes and the passes over registers start again with the new rules. */
    @Override
    public void onDeployed(Connection connection, Pack pack) {
        MonitorRepository repository = new MonitorRepository(connection);
        repository.findAll().stream()
                .filter(deployed -> pack.processes().contains(deployed.process()))
                .forEach(deployed -> repository.delete(deployed.name()));
        validator(connection, pack)
                .parseAll()
                .forEach(monitor -> repository.insert(monitor, pack.files().hash()));
    }

    private static MonitorValidator validator(Connection connection, Pack pack) {
        return new MonitorValidator(
                connection, pack.files(), pack.processes().stream().findFirst().orElse(""));
    }

    @Override
    public void onPosted(Connection connection, Book book, List<Transfer> transfers) {
        new MonitorRepository(connection).enqueue(book.name(), transfers);
    }

    @Override
    public boolean serves(Audience audience) {
        return !audience.equals(Audience.CITY);
    }

    @Override
    public Optional<String> findOpenCase(CaseRequest request) {
        return new AlertRepository(request.connection())
                .findOpenCase(request.breach().service(), request.breach().caseSubject());
    }

    @Override
    public String openCase(CaseRequest request) {
        return new MonitorCaseStarter(request).start();
    }

    @Override
    public List<Sentence> sentences() {
        return MonitorSentences.ALL;
    }

    @Override
    public List<List<String>> matchedRules(EngineServices services) {
        return MonitorSentences.findMatchedRows(services.service(MonitorService.class));
    }

    @Override
    public List<String> messageBundles() {
        return List.of("org.chancery.features.monitors.messages");
    }
}
