package org.chancery.features.city.twin.node;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.city.api.CityServices;
import org.chancery.features.city.planning.TrafficForecaster;
import org.chancery.features.city.traffic.TrafficForecastService;
import org.chancery.features.city.twin.AlertEvidence;
import org.chancery.features.city.twin.CaseArtifact;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CitySimulator;
import org.chancery.features.city.twin.DigitalTwin;
import org.chancery.features.city.twin.HttpIngestService;
import org.chancery.features.city.twin.IngestConfig;
import org.chancery.features.city.twin.IngestService;
import org.chancery.features.city.twin.NgsiService;
import org.chancery.features.city.twin.ReadingSource;
import org.chancery.features.city.twin.SparqlService;
import org.chancery.features.city.twin.TwinConfig;
import org.chancery.features.city.twin.TwinJournal;
import org.chancery.features.city.twin.TwinReadModel;
import org.chancery.features.city.twin.alerting.AlertRuleEngine;
import org.chancery.features.city.twin.ingest.GatewayMapping;
import org.chancery.features.city.twin.ingest.IngestPipeline;
import org.chancery.features.city.twin.ngsi.NgsiContextBroker;
import org.chancery.features.city.twin.projection.TwinJournalReplica;
import org.chancery.features.city.twin.rdf.JenaKnowledgeGraph;
import org.chancery.features.city.twin.register.RegisterImporter;
import org.chancery.features.city.twin.workers.CaseArtifactResolver;
import org.chancery.features.city.twin.workers.CityJobHandlers;
import org.chancery.features.city.twin.workers.TwinJobHandler;
import org.chancery.features.city.twin.workers.TwinJobWorker;
import org.chancery.features.city.twin.workers.TwinReadHandler;
import org.chancery.features.registers.RegisterService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Assembles the twin on one node. Components are closed in reverse order, each before its dependencies. */
public final class TwinNode implements DigitalTwin, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TwinNode.class);

    private final Deque<AutoCloseable> components = new ArrayDeque<>();
    private final TwinJournalReplica replica;
    private final JenaKnowledgeGraph graph;
    private final IngestPipeline ingest;
    private final Optional<CitySimulator> simulator;
    private final TrafficForecastService forecasts;
    private final AlertRuleEngine ruleEngine;
    private final NgsiService ngsi;
    private final HttpIngestService httpIngest;
    private final CaseArtifactResolver artifacts;

    /**
     * Starts the twin, creating the journal's side ledger if needed. If a component fails to start, all are closed.
     *
     * @throws IngestConfig.InvalidSettingsException if the broker cannot start with these settings
     */
    public static TwinNode start(TwinConfig config, Engine engine) {
        return start(config, engine, TrafficForecaster.SUMO);
    }

    /** Starts the twin with another way to forecast traffic. */
    public static TwinNode start(TwinConfig config, Engine engine, TrafficForecaster.Factory forecasters) {
        return new TwinNode(config, engine, forecasters);
    }

    private TwinNode(TwinConfig config, Engine engine, TrafficForecaster.Factory forecasters) {
        CityServices services = CityServices.of(engine);
        RegisterService registers = engine.service(RegisterService.class);
        try {
            replica = register(TwinJournalReplica.start(
                    config,
                    engine.ledger().sideLedgers(),
                    services.households(),
                    () -> engine.ledgers().add(Actor.TWIN, TwinJournal.LEDGER)));
            register(new DomainLoader(services.cityCases()::domainFiles, replica::useDomains));
            TwinReadModel unfiltered = replica.readModel();
            artifacts = new CaseArtifactResolver(engine, unfiltered);
            graph = register(new JenaKnowledgeGraph(replica, readModel(Actor.TWIN)));
            register(RegisterImporter.start(
                    services.cityCases()::grants,
                    (name, after) -> registers.changes(Actor.TWIN, name, after),
                    replica,
                    unfiltered));
            ingest = register(startIngest(config, services, replica));
            httpIngest = forwardToLeader(engine, ingest.httpEndpoint());
            simulator = startSimulation(config);
            forecasts = register(new TrafficForecastService(
                    () -> config.trafficModel().or(() -> simulator().flatMap(CitySimulator::trafficModel)),
                    forecasters,
                    replica,
                    unfiltered,
                    config.clock(),
                    config.zone()));
            ruleEngine = register(new AlertRuleEngine(config, engine, replica, unfiltered, graph));
            register(new TwinJobWorker(engine, replica, createHandlers(config, services)));
            ngsi = register(new NgsiContextBroker(
                    replica,
                    replica::readModel,
                    this::validate,
                    Optional.of(engine),
                    config.notificationPolicy(),
                    config.clock()));
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private static IngestPipeline startIngest(TwinConfig config, CityServices services, TwinJournalReplica replica) {
        try {
            return IngestPipeline.open(
                    config.ingest(),
                    config.directory(),
                    services.devices(),
                    replica,
                    replica.readModel(),
                    config.clock());
        } catch (IllegalStateException e) {
            throw new IngestConfig.InvalidSettingsException(e);
        }
    }

    private static HttpIngestService forwardToLeader(Engine engine, HttpIngestService local) {
        if (engine.ledger().messaging().isEmpty()) {
            return local;
        }
        engine.register(HttpIngestService.class, shard -> local);
        return engine.service(HttpIngestService.class);
    }

    private List<String> validate(CityEntity entity) {
        return GatewayMapping.validate(entity).map(List::of).orElseGet(() -> graph.validate(entity));
    }

    private Optional<CitySimulator> startSimulation(TwinConfig config) {
        return config.simulation()
                .map(factory -> register(factory.start(config, replica, replica.readModel(), ingest)));
    }

    private List<TwinJobHandler> createHandlers(TwinConfig config, CityServices services) {
        TwinReadModel unfiltered = replica.readModel();
        List<TwinJobHandler> handlers = new ArrayList<>(List.of(new TwinReadHandler(replica::requireCurrentReadModel)));
        handlers.addAll(
                new CityJobHandlers(replica, unfiltered, graph, ingest, forecasts, config.clock(), config.zone())
                        .createAll(services));
        return handlers;
    }

    public TrafficForecastService forecasts() {
        return forecasts;
    }

    public TwinJournal journal() {
        return replica;
    }

    /** Returns the simulation, or empty for a real city. */
    public Optional<CitySimulator> simulator() {
        return simulator;
    }

    public IngestService ingest() {
        return ingest;
    }

    @Override
    public TwinReadModel readModel(Actor actor) {
        return replica.readModel(actor, AlertEvidence.COLLECTION::equals);
    }

    @Override
    public CityDomains domains() {
        return replica.readModel().now().domains();
    }

    @Override
    public SparqlService sparql(Actor actor) {
        readModel(actor);
        return graph.sparql();
    }

    @Override
    public List<CaseArtifact> artifacts(Actor actor, String caseNumber) {
        return artifacts.resolve(actor, caseNumber);
    }

    @Override
    public NgsiService ngsi() {
        return ngsi;
    }

    @Override
    public HttpIngestService httpIngest() {
        return httpIngest;
    }

    @Override
    public IngestService.Status ingestStatus(Actor actor) {
        CityServices.requireReadAccess(actor);
        return ingest.status();
    }

    @Override
    public ReadingSource source() {
        return simulator.map(CitySimulator::source).orElse(ReadingSource.DEVICES);
    }

    @Override
    public Map<String, String> ruleTableErrors(Actor actor) {
        CityServices.requireReadAccess(actor);
        return ruleEngine.tableErrors();
    }

    private <T extends AutoCloseable> T register(T component) {
        components.push(component);
        return component;
    }

    @Override
    public void close() {
        while (!components.isEmpty()) {
            try {
                components.pop().close();
            } catch (Exception e) {
                LOG.warn("Failed to close a twin component", e);
            }
        }
    }
}
