package org.chancery.twin;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.chancery.twin.simulation.Presence;
import org.chancery.twin.simulation.Simulation;

/**
 * A running simulation of the {@link SyntheticCity} (ADR 0051). On the journal's leader, its devices report and receive
 * commands through an {@link Uplink}, like real ones. A rush hour starts immediately and repeats hourly. The first smog
 * arrives two hours after the city's entities were first stored. Thread-safe.
 */
public final class SimulatedCity implements Forecasts, AutoCloseable {

    /** The length of a rush hour. Without intervention, congestion clears about twenty minutes later. */
    public static final Duration RUSH = Simulation.RUSH;

    /**
     * @param seed determines the city, the trips and the weather
     * @param sensors see {@link SyntheticCity#entities}
     * @param congested whether rush-hour demand exceeds the capacity of the normal signal programme
     * @param live whether the simulation runs in real time; otherwise the caller must call {@link #step}
     */
    public record Setup(long seed, int sensors, boolean congested, boolean live) {}

    public enum Way {
        /** By car, from one end of the corridor to the other, including via the detour. */
        CORRIDOR,
        /** By car, from one edge of the city to another, crossing the corridor. */
        CROSS,
        BUS,
        ELSEWHERE
    }

    /**
     * @param setOut relative to the first step; negative for trips already under way then
     * @param seconds the duration, including the wait to enter the city. For an unfinished trip, a lower bound: the
     *     elapsed time plus the remaining roads at their speed limit
     */
    public record Trip(Way way, Duration setOut, double seconds, boolean finished) {

        /** Returns the mean duration of the trips of this type, or 0 if there are none. */
        public static double mean(List<Trip> trips, Way way) {
            return trips.stream()
                    .filter(trip -> trip.way == way)
                    .mapToDouble(Trip::seconds)
                    .average()
                    .orElse(0);
        }
    }

    private final Simulation simulation;
    private final Optional<Presence> presence;

    private SimulatedCity(Simulation simulation, Optional<Presence> presence) {
        this.simulation = simulation;
        this.presence = presence;
    }

    /**
     * Creates a simulation without a twin, for example as a baseline. It advances only through {@link #step}.
     *
     * @param folder the directory for SUMO's files; must not be shared with another simulation
     */
    public static SimulatedCity alone(Setup setup, Path folder, Clock clock) {
        return new SimulatedCity(Simulation.of(setup, new TwinConfig(folder, clock)), Optional.empty());
    }

    static SimulatedCity start(Setup setup, TwinConfig config, Journal journal, Mirror mirror, Intake intake) {
        Simulation simulation = Simulation.of(setup, config);
        return new SimulatedCity(simulation, Optional.of(Presence.start(simulation, journal, mirror, intake)));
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
    public List<Uplink.Report> step() {
        return presence.map(Presence::step).orElseGet(simulation::step);
    }

    /**
     * Runs several {@link #step}s and sends their reports together, because one commit per step would be the
     * bottleneck.
     *
     * @param tick advances the clock by one second
     * @throws java.util.NoSuchElementException if the simulation is {@link #alone}
     */
    public void steps(int count, Runnable tick) {
        presence.orElseThrow().steps(count, tick);
    }

    /** Applies a command directly to a device, as if received over MQTT; see {@link Uplink.Actuator}. */
    public Optional<String> order(String device, String attribute, String value) {
        return simulation.order(device, attribute, value);
    }

    /** Returns the active trips and the last 50,000 finished since SUMO started; empty for a recording. */
    public List<Trip> trips() {
        return simulation.trips();
    }

    /** Injects a fault from the next step until the handle is closed. */
    public AutoCloseable suffer(Mischief mischief) {
        return simulation.suffer(mischief);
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
        return corridor.equals(SyntheticCity.CORRIDOR) ? simulation.compare(horizon) : List.of();
    }

    @Override
    public void close() {
        presence.ifPresent(Presence::close);
        simulation.close();
    }
}
