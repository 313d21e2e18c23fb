package org.chancery.demo.town;

import java.nio.file.Path;
import java.util.List;
import org.chancery.features.city.twin.CitySimulator;
import org.chancery.features.city.twin.IngestService;
import org.chancery.features.city.twin.TwinConfig;
import org.chancery.features.city.twin.TwinJournal;
import org.chancery.features.city.twin.TwinReadModel;

/**
 * The parameters of a simulated city.
 *
 * @param seed determines the city, the trips and the weather
 * @param sensors the number of devices
 * @param congested whether rush-hour demand exceeds the capacity of the normal signal programme
 * @param live whether the simulation runs in real time; otherwise the caller must call {@link #step}
 * @param scenario SUMO files whose traffic runs on the imported roads; empty for the generated town
 * @param countsOnly whether detectors report nothing but turning counts
 */
public record SimulationSetup(
        long seed, int sensors, boolean congested, boolean live, List<Path> scenario, boolean countsOnly)
        implements CitySimulator.Factory {

    public SimulationSetup(long seed, int sensors, boolean congested, boolean live) {
        this(seed, sensors, congested, live, List.of(), false);
    }

    @Override
    public SimulatedCity start(TwinConfig config, TwinJournal journal, TwinReadModel readModel, IngestService ingest) {
        return SimulatedCity.start(this, config, journal, readModel, ingest);
    }
}
