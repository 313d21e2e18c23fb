package org.chancery.twin.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.chancery.twin.SimulatedCity.Way;

/**
 * Generates departures as a pure function of time, so the same trips occur under every intervention.
 *
 * @param draw the seed for individual departures
 * @param rush the vehicles per hour arriving at each end of the corridor in the rush hour
 */
record Demand(long draw, double rush) {

    /** The time simulated before the first report, so that the streets are not empty. */
    static final int WARM_UP = 300;

    /** The length of a rush hour. One starts after the warm-up, and again in every cycle. */
    static final int RUSH = 35 * 60;

    static final int ROUND = 60 * 60;

    private static final int HEADWAY = 300;
    private static final int PAIRS = Streets.BUSES / 2;
    private static final double CALM = 650;
    private static final double NORTH_SOUTH = 160;
    private static final double EAST_WEST = 80;
    private static final double TURNING = 0.2;
    private static final double HEEDING_SIGNS = 0.12;

    /** @param heedsSigns whether the driver takes a signposted detour */
    record Departure(String vehicle, Route route, Way way, int second, boolean heedsSigns) {}

    /**
     * Creates the demand. The normal programme carries about 1,780 vehicles an hour; an uncongested rush hour stays
     * below that.
     */
    static Demand of(long seed, boolean congested) {
        SplittableRandom random = new SplittableRandom(seed);
        return new Demand(random.nextLong(), (congested ? 2250 : 1400) * random.nextDouble(0.96, 1.04));
    }

    /** Returns the same volume with different trips, since a forecast knows only the demand level. */
    Demand expected() {
        return new Demand(~draw, rush);
    }

    List<Departure> at(int second) {
        SplittableRandom random = new SplittableRandom(draw + second).split();
        List<Departure> departures = new ArrayList<>();
        for (int i = 0; i < Route.GATES.size(); i++) {
            Road gate = Route.GATES.get(i);
            List<Route> routes = Route.FROM.get(gate);
            if (gate.isEntry() && second % HEADWAY == 0) {
                departures.add(new Departure(bus(gate, second), routes.getFirst(), Way.BUS, second, false));
            }
            if (random.nextDouble() * 3600 < hourly(gate, second)) {
                boolean turns = routes.size() > 1 && random.nextDouble() < TURNING;
                Route route = routes.get(turns ? random.nextInt(1, routes.size()) : 0);
                boolean heeds = gate.isEntry() && random.nextDouble() < HEEDING_SIGNS;
                departures.add(new Departure(second + "." + i, route, route.way(), second, heeds));
            }
        }
        return departures;
    }

    private double hourly(Road gate, int second) {
        if (gate.isEntry()) {
            return Math.floorMod(second - WARM_UP, ROUND) < RUSH ? rush : CALM;
        }
        return gate.runsEastWest() ? EAST_WEST : NORTH_SOUTH;
    }

    private static String bus(Road gate, int second) {
        return "bus." + second + "." + gate.name();
    }

    /** Returns the bus that makes a trip. Buses leave in pairs, and each returns from the end where it arrived. */
    static int fleetIndex(Departure bus) {
        int turn = bus.second / HEADWAY;
        int end = bus.route.roads().getFirst().from().column() / Junction.LAST;
        return turn % PAIRS * 2 + (turn / PAIRS + end) % 2;
    }

    /** Returns the junction where an idle bus waits for its next trip. */
    static Junction terminus(int fleetIndex, int second) {
        int made = Math.floorDiv(second - 1 - fleetIndex / 2 * HEADWAY, PAIRS * HEADWAY) + 1;
        return new Junction((fleetIndex + made) % 2 * Junction.LAST, Junction.MIDDLE);
    }
}
