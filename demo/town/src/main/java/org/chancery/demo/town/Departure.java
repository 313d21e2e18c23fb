package org.chancery.demo.town;

import java.util.List;

/**
 * A trip that has become due, although its vehicle may still wait to enter.
 *
 * @param route its SUMO edges
 * @param followsSigns whether the driver would take a signposted diversion
 */
record Departure(String vehicle, List<String> route, boolean bus, int second, boolean followsSigns) {

    /** The share of car drivers who follow a sign. */
    static final double SIGN_COMPLIANCE = 0.12;
}
