package org.chancery.engine.api.sla;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The time limits for a service's cases. All values are public and stored in the record that starts a clock.
 *
 * @param office the responsible department; its clerks may pause the clock and its supervisors may extend it
 * @param promised the limit promised by the office
 * @param statutory the limit required by law
 * @param extension days of the statutory kind that may be added to that limit once; 0 for none
 * @param warning the number of working days, up to and including the last promised day, on which a case is at risk; 1
 *     or more
 * @param grounds the maximum pause for each permitted reason; each may be used once
 */
public record SlaPolicy(
        String office, Days promised, Days statutory, int extension, int warning, Map<PauseReason, Days> grounds) {

    /** Ten years: longer than any real limit, and a bound on the work needed to verify a deadline. */
    public static final int MAX_DAYS = 3660;

    /** The process variable that holds the end of the promised limit. */
    public static final String PROMISED_DUE = "promisedDue";

    /** The process variable that holds the end of the statutory limit. */
    public static final String STATUTORY_DUE = "statutoryDue";

    public SlaPolicy {
        if (extension < 0 || extension + statutory.count() > MAX_DAYS || warning < 1) {
            throw new IllegalArgumentException(
                    "invalid policy: an extension of " + extension + " days, a warning of " + warning);
        }
        grounds = Collections.unmodifiableMap(new TreeMap<>(grounds));
    }

    /** Creates a policy with equal promised and statutory limits, and no pauses or extension. */
    public static SlaPolicy of(String office, Days days) {
        return new SlaPolicy(office, days, days, 0, 1, Map.of());
    }

    /**
     * Returns the period that an extension adds.
     *
     * @throws IllegalArgumentException if no extension is allowed
     */
    public Days extensionDays() {
        return new Days(extension, statutory.kind());
    }

    /** A period in days. Its start day is not counted. */
    public record Days(int count, Kind kind) {

        public Days {
            if (count < 1 || count > MAX_DAYS) {
                throw new IllegalArgumentException("invalid period of " + count + " days");
            }
        }

        public static Days working(int count) {
            return new Days(count, Kind.WORKING);
        }
    }

    /** Determines which days count. */
    public enum Kind {
        WORKING,
        /** Calendar days; the period may end on a non-working day. */
        CALENDAR,
        /** Calendar days; an end on a non-working day moves to the next working day. */
        ROLLED
    }

    /** The only permitted reasons for pausing a clock. None of them reveals personal data. */
    public enum PauseReason {
        /** The applicant was asked to supply or correct documents (补正). */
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

        PauseReason(boolean special) {
            this.special = special;
        }

        /** Returns whether this is a special procedure, whose time is excluded by law (行政许可法 Art 45). */
        public boolean isSpecialProcedure() {
            return special;
        }
    }
}
