package org.chancery.demo.town;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.console.ManuallySetClock;
import org.chancery.features.city.twin.DeviceUplink.Report;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinConfig;
import org.chancery.features.city.twin.quality.ReadingQualityAssessor;

/** A small simulated city with its own clock and the twin's quality assessment of its reports. */
final class CitySimulationFixture implements AutoCloseable {

    /** 08:00 local time. */
    static final Instant MORNING = Instant.parse("2027-01-04T00:00:00Z");

    final ManuallySetClock clock = new ManuallySetClock(MORNING);
    final CitySimulation simulation;

    /** The readings that a twin would not have trusted. */
    final List<SensorReading> untrusted = new ArrayList<>();

    private final ReadingQualityAssessor assessor;
    private final Map<String, Report> last = new HashMap<>();

    private CitySimulationFixture(Path directory, long seed, boolean congested, Optional<SumoLauncher> sumo) {
        simulation = new CitySimulation(
                new SimulationSetup(seed, 300, congested, false), new TwinConfig(directory, clock), sumo);
        assessor = new ReadingQualityAssessor(simulation.entities());
    }

    static CitySimulationFixture simulated(Path directory, long seed, boolean congested) {
        return new CitySimulationFixture(
                directory, seed, congested, Optional.of(SumoLauncher.find().orElseThrow()));
    }

    static CitySimulationFixture recorded() {
        return new CitySimulationFixture(Path.of("unused"), 1, true, Optional.empty());
    }

    /** Advances the clock and runs one simulation step. */
    List<Report> stepAfter(Duration span) {
        clock.set(clock.instant().plus(span));
        List<Report> reports = simulation.step();
        List<SensorReading> readings = new ArrayList<>();
        for (Report report : reports) {
            last.put(report.device(), report);
            report.values()
                    .forEach((name, value) -> readings.add(
                            new SensorReading(report.device(), name, report.at(), value, 0, ReadingQuality.TRUSTED)));
        }
        assessor.assess(readings).stream()
                .filter(it -> it.quality() != ReadingQuality.TRUSTED)
                .forEach(untrusted::add);
        return reports;
    }

    List<Report> runSeconds(int count) {
        List<Report> reports = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            reports.addAll(stepAfter(Duration.ofSeconds(1)));
        }
        return reports;
    }

    Report lastReport(String device) {
        return last.get(device);
    }

    double lastValue(String device, String attribute) {
        return (Double) lastReport(device).values().get(attribute);
    }

    @Override
    public void close() {
        simulation.close();
    }
}
