package org.chancery.features.city.twin;

import java.time.Duration;
import java.util.List;

/** Runs what-if forecasts by forking the simulation from its current state, once per plan. Thread-safe. */
public interface TrafficForecastService {

    /** A traffic plan for a corridor. Each plan includes the measures of the previous one. */
    enum Plan {
        NONE,
        /** Signals run the {@code peak} programme. */
        A,
        /** Buses get {@code priority}. */
        B,
        /** Signs show {@code divert}. */
        C
    }

    /** Mean trip times in seconds, including the wait to enter: along the corridor, across it, by bus, and of all trips. */
    record Outcome(Plan plan, double corridor, double cross, double bus, double overall) {}

    /** The source of the twin's traffic data. */
    enum Source {
        /** Real devices; there is no model to fork. */
        DEVICES,
        SIMULATION,
        /** A recording is played back, since SUMO is not installed. */
        RECORDING
    }

    /** The implementation for a real city, which has no simulation model. */
    TrafficForecastService WITHOUT_MODEL = new TrafficForecastService() {
        @Override
        public Source source() {
            return Source.DEVICES;
        }

        @Override
        public List<Outcome> compare(String corridor, Duration horizon) {
            return List.of();
        }
    };

    Source source();

    /**
     * Simulates every plan, which takes several seconds.
     *
     * @return the outcomes in plan order; empty if no simulation is available
     */
    List<Outcome> compare(String corridor, Duration horizon);
}
