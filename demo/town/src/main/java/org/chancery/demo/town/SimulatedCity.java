package org.chancery.demo.town;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.chancery.features.city.twin.CitySimulator;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.DeviceUplink;
import org.chancery.features.city.twin.IngestService;
import org.chancery.features.city.twin.TwinConfig;
import org.chancery.features.city.twin.TwinJournal;
import org.chancery.features.city.twin.TwinReadModel;

/**
 * A running simulation of the {@link SyntheticCity}, or of a SUMO scenario (ADR 0051).
 * On the journal's leader, its devices report and receive
 * commands through an {@link DeviceUplink}, like real ones. In the town, a rush hour starts immediately and repeats hourly. The
 * first smog arrives two hours after the city's entities were first stored. Thread-safe.
 */
public final class SimulatedCity implements CitySimulator {

    public enum TripType {
        /** By car, along two or more roads of the corridor, or diverted from them. */
        CORRIDOR,
        /** By car, through one of the corridor's signals in any other way. */
        CROSS,
        /** By bus, along or across the corridor. */
        BUS,
        ELSEWHERE
    }

    /**
     * @param departure relative to the first step; negative for trips already under way then
     * @param seconds the duration, including the wait to enter the city. For an unfinished trip, a lower bound: the
     *     elapsed time plus the remaining roads at their speed limit
     */
    public record Trip(TripType type, Duration departure, double seconds, boolean finished) {

        /** Returns the mean duration of the trips of this type, or 0 if there are none. */
        public static double meanSeconds(List<Trip> trips, TripType type) {
            return meanSeconds(trips.stream().filter(trip -> trip.type == type).toList());
        }

        public static double meanSeconds(List<Trip> trips) {
            return trips.stream().mapToDouble(Trip::seconds).average().orElse(0);
        }
    }

    private final CitySimulation simulation;
    private final Optional<SimulationRunner> runner;

    private SimulatedCity(CitySimulation simulation, Optional<SimulationRunner> runner) {
        this.simulation = simulation;
        this.runner = runner;
    }

    /**
     * Creates a simulation without a twin, for example as a baseline. It advances only through {@link #step}.
     *
     * @param directory the directory for SUMO's files; must not be shared with another simulation
     */
    public static SimulatedCity standalone(SimulationSetup setup, Path directory, Clock clock) {
        return new SimulatedCity(CitySimulation.of(setup, new TwinConfig(directory, clock)), Optional.empty());
    }

    /** Gives a {@link #standalone} simulation the corridors and devices of a twin. */
    public void follow(CityState city) {
        simulation.follow(city);
    }

    static SimulatedCity start(
            SimulationSetup setup,
            TwinConfig config,
            TwinJournal journal,
            TwinReadModel readModel,
            IngestService ingest) {
        CitySimulation simulation = CitySimulation.of(setup, config);
        return new SimulatedCity(
                simulation, Optional.of(SimulationRunner.start(simulation, journal, readModel, ingest)));
    }

    /**
     * Advances traffic by one second without sleeping; advance the clock by one second first. Devices report if they
     * are due or have received a command since the last step. The first step stores the entities, enrols the devices,
     * starts SUMO and makes all devices report. Air, lamps and meters depend only on the clock, which may therefore
     * jump by hours.
     *
     * @return the reports sent to the broker; empty on a follower
     * @throws java.io.UncheckedIOException if SUMO fails; the next step restarts it with a new rush hour
     */
    public List<DeviceUplink.Report> step() {
        return runner.map(SimulationRunner::step).orElseGet(simulation::step);
    }

    /**
     * Runs several {@link #step}s and sends their reports together, because one commit per step would be the
     * bottleneck.
     *
     * @param tick advances the clock by one second
     * @throws java.util.NoSuchElementException if the simulation is {@link #standalone}
     */
    public void steps(int count, Runnable tick) {
        runner.orElseThrow().steps(count, tick);
    }

    /** Returns the active trips and the last 50,000 finished since SUMO started; empty for a recording. */
    public List<Trip> trips(String corridor) {
        return simulation.trips(corridor);
    }

    /** Injects a fault from the next step until the handle is closed. */
    public AutoCloseable inject(FaultInjection fault) {
        return simulation.inject(fault);
    }

    @Override
    public Source source() {
        return simulation.source();
    }

    /**
     * Compares the plans. Each replaces all current measures on the corridor, so {@code NONE} also ends an active plan.
     * The forks know the demand level, but not the individual future trips. The horizon is clamped to between 1 and 30
     * minutes. The result is empty on a follower.
     */
    @Override
    public List<Outcome> compare(String corridor, Duration horizon) {
        return simulation.compare(corridor, horizon);
    }

    @Override
    public void close() {
        runner.ifPresent(SimulationRunner::close);
        simulation.close();
    }
}
