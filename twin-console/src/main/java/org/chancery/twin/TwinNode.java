package org.chancery.twin;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.Engine;
import org.chancery.twin.ingest.Reception;
import org.chancery.twin.ngsi.Broker;
import org.chancery.twin.rdf.CityGraph;
import org.chancery.twin.register.Registrar;
import org.chancery.twin.rules.Watch;
import org.chancery.twin.state.Replica;
import org.chancery.twin.work.CityTopics;
import org.chancery.twin.work.Exhibits;
import org.chancery.twin.work.ReadTheTwin;
import org.chancery.twin.work.Topic;
import org.chancery.twin.work.Worker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Assembles the twin on one node. Components are closed in reverse order, each before its dependencies. */
public final class TwinNode implements Twin, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TwinNode.class);

    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private final Replica replica;
    private final CityGraph graph;
    private final Reception reception;
    private final Optional<SimulatedCity> simulated;
    private final Watch watch;
    private final Ngsi ngsi;
    private final Exhibits exhibits;

    /**
     * Starts the twin, creating the journal's side ledger if needed. If a component fails to start, all are closed.
     *
     * @throws IntakeConfig.Unusable if the broker cannot start with these settings
     */
    public static TwinNode start(TwinConfig config, Engine engine) {
        return new TwinNode(config, engine);
    }

    private TwinNode(TwinConfig config, Engine engine) {
        ControlRoom room = engine.controlRoom();
        try {
            replica = own(Replica.start(
                    config,
                    engine.ledger().sides(),
                    room.households(),
                    () -> engine.ledgers().add(ControlRoom.TWIN, Journal.LEDGER)));
            Mirror whole = replica.mirror();
            exhibits = new Exhibits(engine, whole);
            graph = own(new CityGraph(replica, mirror(ControlRoom.TWIN)));
            own(Registrar.start(room.dispatch()::grants, replica, whole));
            reception = own(listen(config, room, replica));
            simulated = simulate(config);
            watch = own(new Watch(config, engine, replica, whole, graph));
            own(new Worker(engine, replica, topics(config, room)));
            ngsi = own(new Broker(
                    replica,
                    replica::mirror,
                    graph::violations,
                    engine.ledger().members(),
                    config.audience(),
                    config.clock()));
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    private static Reception listen(TwinConfig config, ControlRoom room, Replica replica) {
        try {
            return Reception.open(
                    config.intake(), config.folder(), room.devices(), replica, replica.mirror(), config.clock());
        } catch (IllegalStateException settings) {
            throw new IntakeConfig.Unusable(settings);
        }
    }

    private Optional<SimulatedCity> simulate(TwinConfig config) {
        return config.simulation()
                .map(setup -> own(SimulatedCity.start(setup, config, replica, replica.mirror(), reception)));
    }

    private List<Topic> topics(TwinConfig config, ControlRoom room) {
        Mirror whole = replica.mirror();
        List<Topic> topics = new ArrayList<>(List.of(new ReadTheTwin(replica::current)));
        topics.addAll(new CityTopics(replica, whole, graph, reception, forecasts(), config.clock()).all(room));
        return topics;
    }

    private Forecasts forecasts() {
        return simulated.map(Forecasts.class::cast).orElse(Forecasts.WITHOUT_MODEL);
    }

    public Journal journal() {
        return replica;
    }

    /** Returns the simulation, or empty for a real city. */
    public Optional<SimulatedCity> simulated() {
        return simulated;
    }

    public Intake intake() {
        return reception;
    }

    @Override
    public Mirror mirror(Actor actor) {
        return replica.mirror(actor, Evidence.SHELF::equals);
    }

    @Override
    public Sparql sparql(Actor actor) {
        mirror(actor);
        return graph.sparql();
    }

    @Override
    public List<Exhibit> exhibits(Actor actor, String caseNumber) {
        return exhibits.of(actor, caseNumber);
    }

    @Override
    public Ngsi ngsi() {
        return ngsi;
    }

    @Override
    public Intake.Standing intake(Actor actor) {
        ControlRoom.mayWatch(actor);
        return reception.standing();
    }

    @Override
    public Forecasts forecasts(Actor actor) {
        ControlRoom.mayWatch(actor);
        return forecasts();
    }

    @Override
    public Map<String, String> brokenTables(Actor actor) {
        ControlRoom.mayWatch(actor);
        return watch.troubles();
    }

    @Override
    public AutoCloseable onChange(Runnable listener) {
        return replica.follow(events -> listener.run());
    }

    private <T extends AutoCloseable> T own(T part) {
        parts.push(part);
        return part;
    }

    @Override
    public void close() {
        while (!parts.isEmpty()) {
            try {
                parts.pop().close();
            } catch (Exception e) {
                LOG.warn("Failed to close a twin component", e);
            }
        }
    }
}
