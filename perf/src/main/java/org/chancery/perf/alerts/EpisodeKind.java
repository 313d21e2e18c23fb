package org.chancery.perf.alerts;

import java.util.Locale;

/**
 * The kinds of episode, with the alert that an operator would expect. Labels are independent of the rule tables: some
 * episodes deserve an alert but stay below the thresholds, and some harmless ones look like a breach.
 */
enum EpisodeKind {
    // Strength is the occupancy in per cent.
    JAM("congestion", Target.CORRIDOR, 4, 10, 60, 45, 85),
    MARGINAL_JAM("congestion", Target.CORRIDOR, 2, 8, 20, 30, 42),
    HEAVY_BUT_FLOWING("", Target.CORRIDOR, 2, 20, 40, 24, 32),
    PLATOON("", Target.CORRIDOR, 5, 0.5, 2, 50, 85),
    ALL_THREE_SPOOFED("", Target.CORRIDOR, 0.3, 15, 30, 70, 90),

    // Strength is the air quality index.
    SMOG("pollution", Target.DISTRICT, 1.5, 180, 480, 225, 380),
    MARGINAL_SMOG("pollution", Target.DISTRICT, 1, 150, 240, 201, 215),
    HAZE("", Target.DISTRICT, 1, 150, 300, 160, 196),
    PLUME("", Target.DISTRICT, 2, 5, 20, 230, 400),

    // Strength is the share of the time that a lamp is dark.
    LAMP_FAILS("lamp-dark", Target.LAMP_AT_NIGHT, 4, 120, 300, 1, 1),
    LAMP_FLICKERS("lamp-dark", Target.LAMP_AT_NIGHT, 1, 120, 300, 0.5, 0.9),
    LAMP_TRIPS("", Target.LAMP_AT_NIGHT, 4, 1, 10, 1, 1),
    LAMP_STAYS_ON("lamp-by-day", Target.LAMP_BY_DAY, 3, 120, 300, 0, 0),
    LAMP_IS_TESTED("", Target.LAMP_BY_DAY, 3, 5, 40, 0, 0),

    // Strength is kWh an hour.
    METER_TURNED_BACK("meter-backwards", Target.METER, 2, 60, 180, 1, 20),
    METER_CREEPS_BACK("meter-backwards", Target.METER, 1, 120, 300, 0.03, 0.2),
    METER_EXCHANGED("", Target.METER, 0.5, 2, 2, 0, 0),

    // Strength is the offset added to the true value; for a drift, per hour.
    DETECTOR_SPOOFED("spoofed", Target.ENTRY, 2, 15, 60, 45, 70),
    DETECTOR_NUDGED("spoofed", Target.ENTRY, 1, 15, 60, 8, 20),
    STATION_SPOOFED("spoofed", Target.STATION, 1, 30, 120, 150, 250),
    STATION_DRIFTS("drifting", Target.STATION, 1, 480, 720, 3, 10),
    DETECTOR_STUCK("stuck", Target.ENTRY, 1, 30, 120, 0, 0),
    STATION_STUCK("stuck", Target.STATION, 1, 180, 360, 0, 0),
    GARBAGE("impossible", Target.DETECTOR, 2, 5, 30, 150, 900),
    GLITCH("", Target.DETECTOR, 4, 1, 1, 150, 900),

    REPLAY("replayed", Target.ANY, 2, 1, 10, 0, 0),
    CLOCK_SET_WRONG("clock-shifted", Target.ANY, 2, 10, 120, 0, 0),
    CLOCK_SYNCS_LATE("", Target.ANY, 3, 1, 2, 0, 0),
    DEVICE_DIES("silent", Target.ANY, 4, 30, 240, 0, 0),
    DEVICE_REBOOTS("", Target.ANY, 8, 2, 20, 0, 0),
    OUTAGE(AlertScorecard.OUTAGE, Target.CITY, 0.4, 30, 60, 0, 0);

    enum Target {
        CITY,
        CORRIDOR,
        DISTRICT,
        LAMP_AT_NIGHT,
        LAMP_BY_DAY,
        METER,
        ENTRY,
        DETECTOR,
        STATION,
        ANY
    }

    /** The expected rule; empty if no alert is expected. */
    final String rule;

    final Target target;
    final double perDay;
    final double minMinutes;
    final double maxMinutes;
    final double minStrength;
    final double maxStrength;

    /**
     * @param minMinutes the minimum duration
     * @param maxMinutes the maximum duration
     */
    EpisodeKind(
            String rule,
            Target target,
            double perDay,
            double minMinutes,
            double maxMinutes,
            double minStrength,
            double maxStrength) {
        this.rule = rule;
        this.target = target;
        this.perDay = perDay;
        this.minMinutes = minMinutes;
        this.maxMinutes = maxMinutes;
        this.minStrength = minStrength;
        this.maxStrength = maxStrength;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
