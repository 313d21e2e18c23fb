package org.chancery.features.city.twin;

/** A running simulation that stands in for a real city's devices, and forecasts its traffic. Only a demo has one. */
public interface CitySimulator extends TrafficForecastService, AutoCloseable {

    /** Starts a simulator, once the twin accepts readings. The twin closes it. */
    interface Factory {

        CitySimulator start(TwinConfig config, TwinJournal journal, TwinReadModel readModel, IngestService ingest);
    }

    @Override
    void close();
}
