package org.chancery.twin.simulation;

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
import org.chancery.twin.Entity;
import org.chancery.twin.Forecasts;
import org.chancery.twin.Mischief;
import org.chancery.twin.SimulatedCity.Setup;
import org.chancery.twin.SimulatedCity.Trip;
import org.chancery.twin.TwinConfig;
import org.chancery.twin.Uplink.Report;

/**
 * One simulated city. Its {@link Life} starts with the first step, and restarts with the next if SUMO fails.
 * Thread-safe.
 */
public final class Simulation implements AutoCloseable {

    public static final Duration RUSH = Duration.ofSeconds(Demand.RUSH);

    final Setup setup;
    final Clock clock;

    private final Path folder;
    private final ZoneId zone;
    private final Optional<Sumo> sumo;
    private final Tampering tampering = new Tampering();
    private final WhatIf whatIf = new WhatIf();
    private final List<Entity> town;
    private Life life;
    private boolean closed;

    /** @param sumo empty to play the recording */
    Simulation(Setup setup, TwinConfig config, Optional<Sumo> sumo) {
        this.setup = setup;
        this.folder = config.folder().resolve("simulation");
        this.clock = config.clock();
        this.zone = config.zone();
        this.sumo = sumo;
        this.town = Town.entities(setup.seed(), setup.sensors());
    }

    public static Simulation of(Setup setup, TwinConfig config) {
        return new Simulation(setup, config, Sumo.installed());
    }

    List<Entity> town() {
        return town;
    }

    public Forecasts.Source source() {
        return sumo.isPresent() ? Forecasts.Source.SIMULATION : Forecasts.Source.RECORDING;
    }

    /** Starts the simulation unless it is already running. */
    synchronized void begin(Life.Past past) {
        if (life != null) {
            return;
        }
        if (closed) {
            throw new IllegalStateException("This simulation was closed");
        }
        try {
            Traffic traffic = sumo.isEmpty()
                    ? new Recording()
                    : SumoTraffic.start(Network.build(sumo.get(), folder), Demand.of(setup.seed(), setup.congested()));
            life = new Life(setup.seed(), town, traffic, tampering, past.founded());
            life.resume(past);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    public synchronized List<Report> step() {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        begin(new Life.Past(now, device -> Map.of()));
        try {
            return life.step(now.atZone(zone));
        } catch (RuntimeException e) {
            end();
            throw e;
        }
    }

    public Optional<String> order(String device, String attribute, String value) {
        Optional<String> offline = Optional.of("offline");
        try {
            return alive(it -> it.order(device, attribute, value)).orElse(offline);
        } catch (UncheckedIOException e) {
            return offline; // the next step hits the same failure and reports it
        }
    }

    public List<Trip> trips() {
        return alive(it -> it.traffic.trips()).orElse(List.of());
    }

    public AutoCloseable suffer(Mischief mischief) {
        return tampering.begin(mischief);
    }

    boolean isReplayed(String device) {
        return tampering.has(new Mischief.Replayed(device));
    }

    /** Compares the plans. The simulation is blocked only while its state is saved. */
    public List<Forecasts.Outcome> compare(Duration horizon) {
        return whatIf.compare(file -> alive(it -> it.traffic.save(file)).flatMap(saved -> saved), horizon);
    }

    private synchronized <T> Optional<T> alive(Function<Life, T> act) {
        return Optional.ofNullable(life).map(act);
    }

    /** Stops the simulation until the next step. */
    synchronized void end() {
        if (life != null) {
            life.traffic.close();
            life = null;
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        whatIf.close();
        end();
    }
}
