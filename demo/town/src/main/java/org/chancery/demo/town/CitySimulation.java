package org.chancery.demo.town;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.features.city.api.DeviceService;
import org.chancery.features.city.planning.TripStatistics;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceUplink.Report;
import org.chancery.features.city.twin.ReadingSource;
import org.chancery.features.city.twin.TrafficModelFiles;
import org.chancery.features.city.twin.TwinConfig;

/**
 * One simulated city. Its {@link DeviceSimulator} starts with the first step, and restarts with the next if SUMO fails.
 * Thread-safe.
 */
public final class CitySimulation implements AutoCloseable {

    /** The reporting period of a scenario's devices that declare none, in seconds. */
    private static final int DEFAULT_PERIOD = 60;

    volatile SimulationSetup setup;
    final Clock clock;

    private final Path directory;
    private final ZoneId zone;
    private final Optional<SumoLauncher> sumo;
    private final DeviceFaultInjector faults = new DeviceFaultInjector();
    private final List<CityEntity> entities;

    /** The twin's roads and traffic devices; see {@link TrafficLayout#select}. */
    private List<CityEntity> layout = List.of();

    private DeviceSimulator devices;
    private Optional<TrafficModelFiles> model = Optional.empty();
    private boolean closed;

    /** @param sumo empty to play the recording */
    CitySimulation(SimulationSetup setup, TwinConfig config, Optional<SumoLauncher> sumo) {
        this.setup = setup;
        this.directory = config.directory().resolve("simulation");
        this.clock = config.clock();
        this.zone = config.zone();
        this.sumo = sumo;
        this.entities = setup.scenario().isEmpty() ? CityGenerator.generate(setup.seed(), setup.sensors()) : List.of();
    }

    public static CitySimulation of(SimulationSetup setup, TwinConfig config) {
        return new CitySimulation(setup, config, SumoLauncher.find());
    }

    /** Returns the generated town; empty for a scenario. */
    List<CityEntity> entities() {
        return entities;
    }

    /** Returns the entities whose devices report: the town, or a scenario's traffic devices. */
    synchronized List<CityEntity> simulatedEntities() {
        return setup.scenario().isEmpty()
                ? entities
                : layout.stream()
                        .filter(entity -> TrafficLayout.DEVICE_TYPES.contains(entity.type())
                                && DeviceService.ID.matcher(entity.id()).matches())
                        .map(device -> CityGenerator.isDevice(device)
                                ? device
                                : device.withProperty(CityVocabulary.PERIOD, DEFAULT_PERIOD))
                        .toList();
    }

    /**
     * Takes over the city's detectors, signals and diversions. SUMO loads them at its start, so a change restarts it.
     *
     * @return whether it must be started again
     */
    synchronized boolean follow(CityState city) {
        List<CityEntity> current = sumo.isPresent() ? TrafficLayout.select(city) : layout;
        if (current.equals(layout)) {
            return false;
        }
        layout = current;
        stop();
        return true;
    }

    public ReadingSource source() {
        return sumo.isPresent() ? ReadingSource.SIMULATION : ReadingSource.RECORDING;
    }

    /** Starts the simulation unless it is already running. */
    synchronized void start(DeviceSimulator.InitialState initial) {
        if (devices != null) {
            return;
        }
        if (closed) {
            throw new IllegalStateException("This simulation was closed");
        }
        try {
            devices =
                    new DeviceSimulator(setup.seed(), simulatedEntities(), startTraffic(), faults, initial.createdAt());
            devices.resume(initial);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    private TrafficSource startTraffic() throws IOException {
        String options = setup.live() ? " --no-step-log" : " " + TripStatistics.OPTIONS;
        if (!setup.scenario().isEmpty()) {
            SumoLauncher launcher =
                    sumo.orElseThrow(() -> new IOException("a scenario needs SUMO (Debian: apt install sumo)"));
            return SumoTraffic.start(
                            SumoNetwork.ofScenario(launcher, directory, setup.scenario(), layout),
                            new ScenarioTrips(setup.seed()),
                            options)
                    .countOnly(setup.countsOnly());
        }
        return sumo.isEmpty()
                ? new RecordedTraffic()
                : SumoTraffic.start(
                        TownNetworkWriter.build(sumo.get(), directory, layout.isEmpty() ? entities : layout),
                        TrafficDemand.of(setup.seed(), setup.congested()),
                        options);
    }

    public synchronized List<Report> step() {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        start(new DeviceSimulator.InitialState(now, device -> Map.of()));
        try {
            return devices.step(now.atZone(zone));
        } catch (RuntimeException e) {
            stop();
            throw e;
        }
    }

    public Optional<String> applyCommand(String device, String attribute, String value) {
        Optional<String> offline = Optional.of("offline");
        try {
            return ifRunning(it -> it.applyCommand(device, attribute, value)).orElse(offline);
        } catch (UncheckedIOException e) {
            return offline; // the next step hits the same failure and reports it
        }
    }

    /** See {@link SimulatedCity#finish}. */
    synchronized TripStatistics finish() throws IOException {
        try {
            return ((SumoTraffic) devices.traffic).finish();
        } finally {
            stop();
        }
    }

    synchronized void restart(SimulationSetup next) {
        stop();
        setup = next;
    }

    /** Writes the town's network apart from the simulation's own copy, which changes with every start. */
    synchronized Optional<TrafficModelFiles> trafficModel() {
        if (model.isEmpty() && setup.scenario().isEmpty() && sumo.isPresent()) {
            try {
                Path written = TownNetworkWriter.build(sumo.get(), directory.resolve("model"), List.of())
                        .directory();
                model = Optional.of(
                        new TrafficModelFiles(List.of(written.resolve(TownNetworkWriter.NETWORK_FILE)), true));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return model;
    }

    public AutoCloseable inject(FaultInjection fault) {
        return faults.inject(fault);
    }

    boolean isReplayed(String device) {
        return faults.isActive(new FaultInjection.Replayed(device));
    }

    private synchronized <T> Optional<T> ifRunning(Function<DeviceSimulator, T> action) {
        return Optional.ofNullable(devices).map(action);
    }

    /** Stops the simulation until the next step. */
    synchronized void stop() {
        if (devices != null) {
            devices.traffic.close();
            devices = null;
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        stop();
    }
}
