package org.chancery.engine.release;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.workbench.ReleaseService;
import org.chancery.engine.api.workbench.ReleaseService.MigrationPolicy;
import org.chancery.engine.api.workbench.ReleaseService.Terms;

/**
 * Converts a release's dates to instants.
 *
 * @param zone the office's time zone
 */
record ReleaseDates(ZoneId zone) {

    /** @param now used if the release is effective immediately */
    Instant effectiveAt(Terms terms, Instant now) {
        return terms.effective().map(this::startOfDay).orElse(now);
    }

    /** Returns the migration time; empty if running cases stay on their version. */
    Optional<Instant> migrationAt(Terms terms, Instant now) {
        return switch (terms.rule()) {
            case KEEP -> Optional.empty();
            case MIGRATE -> Optional.of(effectiveAt(terms, now));
            case CUT_OVER -> terms.cutOver().map(this::startOfDay);
        };
    }

    /** Returns whether a date has passed. A release cannot apply to a period in which another version was used. */
    boolean havePassed(Terms terms, Instant now) {
        return Stream.concat(terms.effective().stream(), terms.cutOver().stream())
                .anyMatch(day -> !startOfDay(day).isAfter(now));
    }

    /** @throws InvalidInput if the dates cannot be proposed now */
    void validate(Terms terms, Instant now) {
        LocalDate today = LocalDate.ofInstant(now, zone);
        if (terms.effective().filter(day -> !isWithinRangeAfter(today, day)).isPresent()) {
            throw invalid("effective", "release.effective-day");
        }
        LocalDate first = terms.effective().orElse(today);
        boolean valid = terms.rule() == MigrationPolicy.CUT_OVER
                ? terms.cutOver().filter(day -> isWithinRangeAfter(first, day)).isPresent()
                : terms.cutOver().isEmpty();
        if (!valid) {
            throw invalid("cutOver", "release.cut-over-day");
        }
    }

    private static boolean isWithinRangeAfter(LocalDate earlier, LocalDate day) {
        return day.isAfter(earlier) && !day.isAfter(earlier.plusDays(ReleaseService.MAX_DAYS_AHEAD));
    }

    private Instant startOfDay(LocalDate day) {
        return day.atStartOfDay(zone).toInstant();
    }

    private static InvalidInput invalid(String field, String code) {
        return new InvalidInput(field, code, Map.of("max", ReleaseService.MAX_DAYS_AHEAD));
    }
}
