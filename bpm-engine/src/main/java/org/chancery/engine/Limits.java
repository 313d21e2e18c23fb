package org.chancery.engine;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a service holds its cases to. All of it is public: it stands in the record that starts a clock.
 *
 * @param office the department that answers for the time: its clerks may pause the clock, its supervisors extend it
 * @param promised what the office promises
 * @param statutory what the law demands
 * @param extension days, counted as the statutory ones, that may be added to these once; 0 if none may
 * @param warning working days, the last promised one included, on which a case is at risk; 1 or more
 * @param grounds on which the clock may be paused, each once, and for how long at most
 */
public record Limits(
        String office, Days promised, Days statutory, int extension, int warning, Map<Ground, Days> grounds) {

    /** Ten years: nothing is decided later, and whoever counts again need not count for ever. */
    public static final int MOST_DAYS = 3660;

    /** The process variable that holds the end of the promised limit. */
    public static final String PROMISED_DUE = "promisedDue";

    /** The process variable that holds the end of the statutory limit. */
    public static final String STATUTORY_DUE = "statutoryDue";

    public Limits {
        if (extension < 0 || extension + statutory.count() > MOST_DAYS || warning < 1) {
            throw new IllegalArgumentException("invalid policy: an extension of " + extension + " days, a warning of " + warning);
        }
        grounds = Collections.unmodifiableMap(new TreeMap<>(grounds));
    }

    /** One limit, promised as the law demands it, that nothing pauses or extends. */
    public static Limits of(String office, Days days) {
        return new Limits(office, days, days, 0, 1, Map.of());
    }

    /**
     * What an extension adds.
     *
     * @throws IllegalArgumentException if none is allowed
     */
    public Days added() {
        return new Days(extension, statutory.kind());
    }

    /** A period. The day on which it begins is not counted. */
    public record Days(int count, Kind kind) {

        public Days {
            if (count < 1 || count > MOST_DAYS) {
                throw new IllegalArgumentException("invalid period of " + count + " days");
            }
        }

        public static Days working(int count) {
            return new Days(count, Kind.WORKING);
        }
    }

    /** Which days are counted. */
    public enum Kind {
        WORKING,
        /** Every day; the period may end on a day off. */
        CALENDAR,
        /** Every day; from a day off the end goes on to the next working day. */
        ROLLED
    }

    /** Why a clock may stand still. Nothing else is a ground, and none tells anything about a person. */
    public enum Ground {
        /** The applicant was asked to supply or correct papers (补正). */
        SUPPLEMENT(false),
        /** The decision depends on that of another authority or a court. */
        PRIOR_DECISION(false),
        FORCE_MAJEURE(false),
        HEARING(true),
        /** A tender or an auction. */
        TENDER(true),
        /** An inspection on site, a test or a quarantine. */
        INSPECTION(true),
        APPRAISAL(true),
        EXPERT_REVIEW(true);

        private final boolean special;

        Ground(boolean special) {
            this.special = special;
        }

        /** Whether it is a special procedure, whose time the law does not count (行政许可法 Art 45). */
        public boolean isSpecialProcedure() {
            return special;
        }
    }
}
