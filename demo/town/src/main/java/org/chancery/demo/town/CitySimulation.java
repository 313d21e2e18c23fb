package org.chancery.demo.town;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.demo.town.SimulatedCity.Trip;
import org.chancery.features.city.api.DeviceService;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceUplink.Report;
import org.chancery.features.city.twin.TrafficForecastService;
import org.chancery.features.city.twin.TwinConfig;

/**
 * One simulated city. Its {@link DeviceSimulator} starts with the first step, and restarts with the next if SUMO fails.
 * Thread-safe.
 */
public final class CitySimulation implements AutoCloseable {

    /** The reporting period of a scenario's devices that declare none, in seconds. */
    private static final int DEFAULT_PERIOD = 60;

    final SimulationSetup setup;
    final Clock clock;

    private final Path directory;
    private final ZoneId zone;
    private final Optional<SumoLauncher> sumo;
    private final DeviceFaultInjector faults = new DeviceFaultInjector();
    private final TrafficForecaster forecaster = new TrafficForecaster();
    private final List<CityEntity> entities;

    /** The twin's roads and traffic devices; see {@link TrafficLayout#select}. */
    private List<CityEntity> layout = List.of();

    private DeviceSimulator devices;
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
     * Takes over the city's corridors, signal plans and diversions. SUMO loads them at its start, so a change restarts it.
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

    public TrafficForecastService.Source source() {
        return sumo.isPresent() ? TrafficForecastService.Source.SIMULATION : TrafficForecastService.Source.RECORDING;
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

    private TrafficModel startTraffic() throws IOException {
        if (!setup.scenario().isEmpty()) {
            SumoLauncher launcher =
                    sumo.orElseThrow(() -> new IOException("a scenario needs SUMO (Debian: apt install sumo)"));
            return SumoTraffic.start(
                    SumoNetwork.ofScenario(launcher, directory, setup.scenario(), layout),
                    new ScenarioTrips(setup.seed()));
        }
        return sumo.isEmpty()
                ? new RecordedTraffic()
                : SumoTraffic.start(
                        TownNetworkWriter.build(sumo.get(), directory, layout.isEmpty() ? entities : layout),
                        TrafficDemand.of(setup.seed(), setup.congested()));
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

    public List<Trip> trips(String corridor) {
        return ifRunning(it -> it.traffic.trips(corridor)).orElse(List.of());
    }

    public AutoCloseable inject(FaultInjection fault) {
        return faults.inject(fault);
    }

    boolean isReplayed(String device) {
        return faults.isActive(new FaultInjection.Replayed(device));
    }

    /** Compares the plans. The simulation is blocked only while its state is saved. */
    public List<TrafficForecastService.Outcome> compare(String corridor, Duration horizon) {
        return forecaster.compare(
                file -> ifRunning(it -> it.traffic.save(file)).flatMap(saved -> saved), corridor, horizon);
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
        forecaster.close();
        stop();
    }
}
