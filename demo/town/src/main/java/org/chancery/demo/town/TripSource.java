package org.chancery.demo.town;

import java.util.List;
import java.util.Set;

/** The demand of a simulation. */
sealed interface TripSource permits TrafficDemand, ScenarioTrips {

    /** Returns the seed of SUMO's random numbers. */
    long departureSeed();

    /**
     * Advances SUMO by one second.
     *
     * @param active the vehicles of earlier departures that have not arrived
     * @return the departures that were due in this second
     */
    List<Departure> step(SumoLauncher.Session sumo, int second, Set<String> active);

    /** Returns the demand that a forecast assumes. */
    TripSource forForecast();
}
