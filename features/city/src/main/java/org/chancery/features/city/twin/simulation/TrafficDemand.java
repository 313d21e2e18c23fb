package org.chancery.features.city.twin.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.chancery.features.city.twin.simulation.SimulatedCity.TripType;

/**
 * Generates departures as a pure function of time, so the same trips occur under every intervention.
 *
 * @param departureSeed the seed for individual departures
 * @param peakFlow the vehicles per hour arriving at each end of the corridor in the rush hour
 */
record TrafficDemand(long departureSeed, double peakFlow) {

    /** The time simulated before the first report, so that the streets are not empty. */
    static final int WARM_UP_SECONDS = 300;

    /**
     * The length of a rush hour. One starts after the warm-up, and again in every cycle. Without intervention,
     * congestion clears about twenty minutes later.
     */
    static final int RUSH_SECONDS = 35 * 60;

    static final int CYCLE_SECONDS = 60 * 60;

    private static final int HEADWAY = 300;
    private static final int PAIRS = StreetGenerator.BUSES / 2;
    private static final double OFF_PEAK_FLOW = 650;
    private static final double NORTH_SOUTH_FLOW = 160;
    private static final double EAST_WEST_FLOW = 80;
    private static final double TURNING_SHARE = 0.2;
    private static final double SIGN_COMPLIANCE = 0.12;

    /** @param followsSigns whether the driver takes a signposted detour */
    record Departure(String vehicle, VehicleRoute route, TripType type, int second, boolean followsSigns) {}

    /**
     * Creates the demand. The normal programme carries about 1,780 vehicles an hour; an uncongested rush hour stays
     * below that.
     */
    static TrafficDemand of(long seed, boolean congested) {
        SplittableRandom random = new SplittableRandom(seed);
        return new TrafficDemand(random.nextLong(), (congested ? 2250 : 1400) * random.nextDouble(0.96, 1.04));
    }

    /** Returns the same volume with different trips, since a forecast knows only the demand level. */
    TrafficDemand forForecast() {
        return new TrafficDemand(~departureSeed, peakFlow);
    }

    List<Departure> departuresAt(int second) {
        SplittableRandom random = new SplittableRandom(departureSeed + second).split();
        List<Departure> departures = new ArrayList<>();
        for (int i = 0; i < VehicleRoute.ORIGINS.size(); i++) {
            RoadSegment origin = VehicleRoute.ORIGINS.get(i);
            List<VehicleRoute> routes = VehicleRoute.BY_ORIGIN.get(origin);
            if (origin.isEntry() && second % HEADWAY == 0) {
                departures.add(new Departure(busId(origin, second), routes.getFirst(), TripType.BUS, second, false));
            }
            if (random.nextDouble() * 3600 < hourlyFlow(origin, second)) {
                boolean turns = routes.size() > 1 && random.nextDouble() < TURNING_SHARE;
                VehicleRoute route = routes.get(turns ? random.nextInt(1, routes.size()) : 0);
                boolean follows = origin.isEntry() && random.nextDouble() < SIGN_COMPLIANCE;
                departures.add(new Departure(second + "." + i, route, route.tripType(), second, follows));
            }
        }
        return departures;
    }

    private double hourlyFlow(RoadSegment origin, int second) {
        if (origin.isEntry()) {
            return Math.floorMod(second - WARM_UP_SECONDS, CYCLE_SECONDS) < RUSH_SECONDS ? peakFlow : OFF_PEAK_FLOW;
        }
        return origin.isEastWest() ? EAST_WEST_FLOW : NORTH_SOUTH_FLOW;
    }

    private static String busId(RoadSegment origin, int second) {
        return "bus." + second + "." + origin.name();
    }

    /** Returns the bus that makes a trip. Buses leave in pairs, and each returns from the end where it arrived. */
    static int fleetIndex(Departure bus) {
        int turn = bus.second / HEADWAY;
        int end = bus.route.roads().getFirst().from().column() / RoadJunction.LAST;
        return turn % PAIRS * 2 + (turn / PAIRS + end) % 2;
    }

    /** Returns the junction where an idle bus waits for its next trip. */
    static RoadJunction terminus(int fleetIndex, int second) {
        int tripsMade = Math.floorDiv(second - 1 - fleetIndex / 2 * HEADWAY, PAIRS * HEADWAY) + 1;
        return new RoadJunction((fleetIndex + tripsMade) % 2 * RoadJunction.LAST, RoadJunction.MIDDLE);
    }
}
