package org.chancery.demo.town;

import java.util.List;
import java.util.Map;

/** The demand of a simulation. */
sealed interface TripSource permits TrafficDemand, ScenarioTrips {

    /** Returns the seed of SUMO's random numbers. */
    long departureSeed();

    /**
     * Advances SUMO by one second.
     *
     * @param active the earlier departures that have not arrived, by vehicle
     * @return the departures that were due in this second, and those whose route has been fixed in it
     */
    List<Departure> step(SumoLauncher.Session sumo, int second, Map<String, Departure> active);

    /** Returns the seconds that are simulated before the first report. */
    int warmUpSeconds();
}
