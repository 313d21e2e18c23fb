package org.chancery.demo.town;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.DeviceUplink;
import org.chancery.features.city.twin.DeviceUplink.Report;
import org.chancery.features.city.twin.IngestService;
import org.chancery.features.city.twin.ReadingSource;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinJournal;
import org.chancery.features.city.twin.TwinReadModel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the simulation on the journal's leader. It pauses without a quorum and stops only when another node takes over.
 * Otherwise every election would clear the jam, which would be measured as the effect of a case. Thread-safe.
 */
public final class SimulationRunner implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SimulationRunner.class);

    /** The actor recorded in the ledger for enrolling the simulated devices. */
    private static final Actor INSTALLER = new Actor("simulation", "city", Set.of(Actor.Role.ADMINISTRATOR), Set.of());

    private static final String COLLECTION = "simulation";
    private static final String CREATED_AT_KEY = "founded";
    private static final String SETUP_KEY = "town";
    private static final String SCENARIO = "scenario";
    private static final String HOST_KEY = "host";

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MAX_BACKOFF = Duration.ofMinutes(5);

    private final CitySimulation simulation;
    private final TwinJournal journal;
    private final TwinReadModel readModel;
    private final IngestService ingest;
    private final String host = UUID.randomUUID().toString();
    private final CountDownLatch closeSignal = new CountDownLatch(1);
    private final AtomicReference<DeviceUplink> uplink = new AtomicReference<>();
    private boolean published;

    private SimulationRunner(
            CitySimulation simulation, TwinJournal journal, TwinReadModel readModel, IngestService ingest) {
        this.simulation = simulation;
        this.journal = journal;
        this.readModel = readModel;
        this.ingest = ingest;
    }

    public static SimulationRunner start(
            CitySimulation simulation, TwinJournal journal, TwinReadModel readModel, IngestService ingest) {
        SimulationRunner runner = new SimulationRunner(simulation, journal, readModel, ingest);
        if (simulation.setup.live()) {
            if (simulation.source() == ReadingSource.RECORDING) {
                LOG.info("SUMO is not installed, so the city's traffic is a recording that commands cannot change."
                        + " To simulate it, install SUMO (Debian: apt install sumo) and restart");
            }
            DaemonThreads.named("city").start(runner::runRealTime);
        }
        return runner;
    }

    public List<Report> step() {
        return steps(1, () -> {});
    }

    /** @param tick runs before each step */
    public synchronized List<Report> steps(int count, Runnable tick) {
        if (published
                && !isClosed()
                && !readModel.document(COLLECTION, HOST_KEY).equals(Optional.of(host))) {
            stop();
        }
        if (isClosed() || !journal.isWritable()) {
            return List.of();
        }
        if (!published) {
            publishEntities();
            published = true;
        }
        Instant createdAt =
                Instant.parse(readModel.document(COLLECTION, CREATED_AT_KEY).orElseThrow());
        if (simulation.follow(readModel.now())) {
            disconnect(); // the devices may have changed
        }
        simulation.start(new DeviceSimulator.InitialState(createdAt, readModel.now()::reported));
        DeviceUplink connection = Optional.ofNullable(uplink.get()).orElseGet(this::connect);
        List<Report> reports = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            tick.run();
            reports.addAll(simulation.step());
        }
        if (!reports.isEmpty()) {
            connection.report(reports);
            connection.replay(reports.stream()
                    .map(Report::device)
                    .filter(simulation::isReplayed)
                    .toList());
        }
        return reports;
    }

    /** Stores the town, replacing one with a different seed or size. It is stored once, so that users' edits remain. */
    private void publishEntities() {
        CityState known = readModel.now();
        List<TwinEvent> events =
                new ArrayList<>(List.of(new TwinEvent.DocumentStored(COLLECTION, HOST_KEY, Optional.of(host))));
        String setupId =
                simulation.entities().isEmpty() ? SCENARIO : simulation.setup.seed() + " " + simulation.setup.sensors();
        Optional<String> before = readModel.document(COLLECTION, SETUP_KEY);
        if (before.isEmpty()) {
            events.add(new TwinEvent.DocumentStored(
                    COLLECTION,
                    CREATED_AT_KEY,
                    Optional.of(simulation.clock.instant().toString())));
        }
        if (!before.equals(Optional.of(setupId))) {
            before.filter(previousSetup -> !previousSetup.equals(SCENARIO))
                    .ifPresent(previousSetup -> events.addAll(removeObsolete(previousSetup)));
            simulation.entities().stream()
                    .filter(entity -> !known.entity(entity.id()).equals(Optional.of(entity)))
                    .forEach(entity -> events.add(new TwinEvent.EntityUpserted(entity)));
            // Last, because a large town takes several entries.
            events.add(new TwinEvent.DocumentStored(COLLECTION, SETUP_KEY, Optional.of(setupId)));
        }
        journal.append(events);
    }

    private List<TwinEvent.EntityRemoved> removeObsolete(String previousSetup) {
        String[] fields = previousSetup.split(" ");
        Set<String> retained =
                simulation.entities().stream().map(CityEntity::id).collect(Collectors.toSet());
        return CityGenerator.generate(Long.parseLong(fields[0]), Integer.parseInt(fields[1])).stream()
                .map(CityEntity::id)
                .filter(id -> !retained.contains(id))
                .map(TwinEvent.EntityRemoved::new)
                .toList();
    }

    private DeviceUplink connect() {
        List<String> devices = simulation.simulatedEntities().stream()
                .filter(CityGenerator::isDevice)
                .map(CityEntity::id)
                .toList();
        DeviceUplink connection = ingest.connectGateway(INSTALLER, "simulation", devices, simulation.clock);
        uplink.set(connection);
        connection.onCommand(simulation::applyCommand);
        return connection;
    }

    /** Steps once a second. Time lost to backpressure is not made up afterwards. */
    private void runRealTime() {
        Duration pause = SECOND;
        while (!isClosed()) {
            long start = System.nanoTime();
            try {
                step();
                pause = SECOND;
            } catch (EngineException.NoQuorum e) {
                LOG.debug("The simulated city is waiting for a quorum", e);
            } catch (RuntimeException e) {
                pause = pause.multipliedBy(2).compareTo(MAX_BACKOFF) < 0 ? pause.multipliedBy(2) : MAX_BACKOFF;
                if (!isClosed()) {
                    LOG.warn(
                            "The simulated city has stopped: {}. Its readings are kept; restarting in {} s",
                            e.getMessage(),
                            pause.toSeconds());
                }
            }
            try {
                closeSignal.await(pause.toNanos() - (System.nanoTime() - start), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private synchronized void stop() {
        disconnect();
        simulation.stop();
        published = false;
    }

    private void disconnect() {
        Optional.ofNullable(uplink.getAndSet(null)).ifPresent(DeviceUplink::close);
    }

    private boolean isClosed() {
        return closeSignal.getCount() == 0;
    }

    /**
     * Stops without interrupting a step, which would close the files it is using. Disconnecting releases a blocked
     * step.
     */
    @Override
    public void close() {
        closeSignal.countDown();
        disconnect();
        stop();
    }
}
