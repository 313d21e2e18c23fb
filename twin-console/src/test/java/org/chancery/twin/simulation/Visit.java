package org.chancery.twin.simulation;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.clock.SetClock;
import org.chancery.twin.Forecasts.Plan;
import org.chancery.twin.Quality;
import org.chancery.twin.Reading;
import org.chancery.twin.SimulatedCity.Setup;
import org.chancery.twin.TwinConfig;
import org.chancery.twin.Uplink.Report;
import org.chancery.twin.quality.Assessor;

/** A small simulated city with its own clock and the twin's quality assessment of its reports. */
final class Visit implements AutoCloseable {

    /** 08:00 local time. */
    static final Instant MORNING = Instant.parse("2027-01-04T00:00:00Z");

    final SetClock clock = new SetClock(MORNING);
    final Simulation town;

    /** The readings that a twin would not have trusted. */
    final List<Reading> doubted = new ArrayList<>();

    private final Assessor assessor;
    private final Map<String, Report> last = new HashMap<>();

    private Visit(Path folder, long seed, boolean congested, Optional<Sumo> sumo) {
        town = new Simulation(new Setup(seed, 300, congested, false), new TwinConfig(folder, clock), sumo);
        assessor = new Assessor(town.town());
    }

    static Visit simulated(Path folder, long seed, boolean congested) {
        return new Visit(folder, seed, congested, Optional.of(Sumo.installed().orElseThrow()));
    }

    static Visit recorded() {
        return new Visit(Path.of("unused"), 1, true, Optional.empty());
    }

    /** Advances the clock and runs one simulation step. */
    List<Report> after(Duration span) {
        clock.set(clock.instant().plus(span));
        List<Report> reports = town.step();
        List<Reading> readings = new ArrayList<>();
        for (Report report : reports) {
            last.put(report.device(), report);
            report.values()
                    .forEach((name, value) ->
                            readings.add(new Reading(report.device(), name, report.at(), value, 0, Quality.TRUSTED)));
        }
        assessor.assess(readings).stream()
                .filter(it -> it.quality() != Quality.TRUSTED)
                .forEach(doubted::add);
        return reports;
    }

    List<Report> seconds(int count) {
        List<Report> reports = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            reports.addAll(after(Duration.ofSeconds(1)));
        }
        return reports;
    }

    void apply(Plan plan) {
        Controls.of(plan).forEach((device, value) -> town.order(device, Controls.attribute(device), value));
    }

    Report last(String device) {
        return last.get(device);
    }

    double number(String device, String attribute) {
        return (Double) last(device).values().get(attribute);
    }

    @Override
    public void close() {
        town.close();
    }
}
