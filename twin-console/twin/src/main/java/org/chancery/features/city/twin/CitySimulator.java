package org.chancery.features.city.twin;

import java.util.Optional;

/** A running simulation that stands in for a real city's devices. Only a demo has one. */
public interface CitySimulator extends AutoCloseable {

    /** Starts a simulator, once the twin accepts readings. The twin closes it. */
    interface Factory {

        CitySimulator start(TwinConfig config, TwinJournal journal, TwinReadModel readModel, IngestService ingest);
    }

    ReadingSource source();

    /** Returns the network of an invented town, which no office can configure; empty for any other city. */
    Optional<TrafficModelFiles> trafficModel();

    @Override
    void close();
}
