package org.chancery.features.city.planning;

import java.io.IOException;
import java.util.List;

/** Forecasts one network's traffic for the period of some turning counts. It changes no signal. A call takes minutes. */
public interface TrafficForecaster {

    /** Uses the SUMO that is installed on this machine. */
    Factory SUMO = network -> new TrafficPlanner(
            SumoInstallation.find().orElseThrow(() -> new PlanningException("no-sumo", "sumo")), network);

    interface Factory {

        TrafficForecaster create(SignalNetwork network) throws PlanningException;
    }

    /** What the signal controllers can do. */
    enum Controllers {
        FIXED_TIME,
        ACTUATED
    }

    /**
     * Generates safe plans, and forecasts each.
     *
     * @param obstructions those that the plans must cope with
     * @param diversions those that signs can show
     * @throws PlanningException if an approach has no count, or the model does not reproduce the counted traffic
     */
    TrafficForecast forecastPlans(
            TurningCounts counts, Controllers controllers, List<Obstruction> obstructions, List<Diversion> diversions)
            throws IOException;

    /**
     * Forecasts one alternative: the timings in use with an obstruction.
     *
     * @throws PlanningException also if nothing is counted on that edge, so that the model does not know its traffic
     */
    TrafficForecast forecastObstruction(TurningCounts counts, Obstruction obstruction) throws IOException;
}
