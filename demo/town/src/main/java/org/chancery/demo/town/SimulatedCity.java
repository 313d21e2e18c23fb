package org.chancery.demo.town;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.chancery.features.city.planning.TripStatistics;
import org.chancery.features.city.twin.CitySimulator;
import org.chancery.features.city.twin.DeviceUplink;
import org.chancery.features.city.twin.IngestService;
import org.chancery.features.city.twin.ReadingSource;
import org.chancery.features.city.twin.TrafficModelFiles;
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

    /** Ends SUMO, and returns all its trips. Only for a simulation that is not live. The next step starts it again. */
    public TripStatistics finish() throws IOException {
        return simulation.finish();
    }

    /** Begins a scenario anew with the next step, with another seed or other trips. */
    public void restart(SimulationSetup setup) {
        simulation.restart(setup);
    }

    /** Injects a fault from the next step until the handle is closed. */
    public AutoCloseable inject(FaultInjection fault) {
        return simulation.inject(fault);
    }

    @Override
    public ReadingSource source() {
        return simulation.source();
    }

    @Override
    public Optional<TrafficModelFiles> trafficModel() {
        return simulation.trafficModel();
    }

    @Override
    public void close() {
        runner.ifPresent(SimulationRunner::close);
        simulation.close();
    }
}
