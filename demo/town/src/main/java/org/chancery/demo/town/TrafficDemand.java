package org.chancery.demo.town;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.chancery.demo.town.TraciClient.Command;
import org.chancery.demo.town.TraciClient.Domain;

/**
 * Generates the town's departures as a pure function of time, so the same trips occur under every intervention.
 *
 * @param departureSeed the seed for individual departures
 * @param peakFlow the vehicles per hour arriving at each end of the corridor in the rush hour
 */
record TrafficDemand(long departureSeed, double peakFlow) implements TripSource {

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

    /**
     * Creates the demand. The normal programme carries about 1,780 vehicles an hour; an uncongested rush hour stays
     * below that.
     */
    static TrafficDemand of(long seed, boolean congested) {
        SplittableRandom random = new SplittableRandom(seed);
        return new TrafficDemand(random.nextLong(), (congested ? 2250 : 1400) * random.nextDouble(0.96, 1.04));
    }

    @Override
    public int warmUpSeconds() {
        return WARM_UP_SECONDS;
    }

    @Override
    public List<Departure> step(SumoLauncher.Session sumo, int second, Map<String, Departure> active) {
        List<Command> commands = new ArrayList<>();
        SplittableRandom random = new SplittableRandom(departureSeed + second).split();
        List<Departure> departures = new ArrayList<>();
        for (int i = 0; i < VehicleRoute.ORIGINS.size(); i++) {
            RoadSegment origin = VehicleRoute.ORIGINS.get(i);
            List<VehicleRoute> routes = VehicleRoute.BY_ORIGIN.get(origin);
            if (origin.isEntry() && second % HEADWAY == 0) {
                departures.add(
                        new Departure(busId(origin, second), routes.getFirst().edges(), true, second, false));
                commands.add(addVehicle(departures.getLast(), routes.getFirst()));
            }
            if (random.nextDouble() * 3600 < hourlyFlow(origin, second)) {
                boolean turns = routes.size() > 1 && random.nextDouble() < TURNING_SHARE;
                VehicleRoute route = routes.get(turns ? random.nextInt(1, routes.size()) : 0);
                boolean follows = origin.isEntry() && random.nextDouble() < Departure.SIGN_COMPLIANCE;
                departures.add(new Departure(second + "." + i, route.edges(), false, second, follows));
                commands.add(addVehicle(departures.getLast(), route));
            }
        }
        commands.add(TraciClient.STEP);
        sumo.send(commands);
        return departures;
    }

    private static Command addVehicle(Departure trip, VehicleRoute route) {
        String type = trip.bus() ? "bus" : "car";
        String lane = trip.bus() ? "first" : "free";
        return Domain.VEHICLE.set(
                TraciClient.ADD,
                trip.vehicle(),
                List.of(route.name(), type, "now", lane, "base", "max", "current", "max", "current", "", "", "", 0, 0));
    }

    /** Returns the junction at which a trip enters the town. */
    static RoadJunction origin(Departure trip) {
        return VehicleRoute.ORIGINS.stream()
                .filter(road -> road.name().equals(trip.route().getFirst()))
                .findFirst()
                .orElseThrow()
                .from();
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
        int turn = bus.second() / HEADWAY;
        int end = origin(bus).column() / RoadJunction.LAST;
        return turn % PAIRS * 2 + (turn / PAIRS + end) % 2;
    }

    /** Returns the junction where an idle bus waits for its next trip. */
    static RoadJunction terminus(int fleetIndex, int second) {
        int tripsMade = Math.floorDiv(second - 1 - fleetIndex / 2 * HEADWAY, PAIRS * HEADWAY) + 1;
        return new RoadJunction((fleetIndex + tripsMade) % 2 * RoadJunction.LAST, RoadJunction.MIDDLE);
    }
}
