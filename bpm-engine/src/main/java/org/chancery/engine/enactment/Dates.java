package org.chancery.engine.enactment;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.chancery.engine.Enactments;
import org.chancery.engine.Enactments.Rule;
import org.chancery.engine.Enactments.Terms;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.EngineException.InvalidInput.Problem;

/**
 * Converts a release's dates to instants.
 *
 * @param zone the office's time zone
 */
record Dates(ZoneId zone) {

    /** @param now used if the release is effective immediately */
    Instant due(Terms terms, Instant now) {
        return terms.effective().map(this::start).orElse(now);
    }

    /** Returns the migration time; empty if running cases stay on their version. */
    Optional<Instant> migration(Terms terms, Instant now) {
        return switch (terms.rule()) {
            case KEEP -> Optional.empty();
            case MIGRATE -> Optional.of(due(terms, now));
            case CUT_OVER -> terms.cutOver().map(this::start);
        };
    }

    /** Returns whether a date has passed. A release cannot apply to a period in which another version was used. */
    boolean havePassed(Terms terms, Instant now) {
        return Stream.concat(terms.effective().stream(), terms.cutOver().stream())
                .anyMatch(day -> !start(day).isAfter(now));
    }

    /** @throws InvalidInput if the dates cannot be proposed now */
    void require(Terms terms, Instant now) {
        LocalDate today = LocalDate.ofInstant(now, zone);
        if (terms.effective().filter(day -> !isSoonAfter(today, day)).isPresent()) {
            throw refused("effective", "enactment.effective-day");
        }
        LocalDate first = terms.effective().orElse(today);
        boolean fits = terms.rule() == Rule.CUT_OVER
                ? terms.cutOver().filter(day -> isSoonAfter(first, day)).isPresent()
                : terms.cutOver().isEmpty();
        if (!fits) {
            throw refused("cutOver", "enactment.cut-over-day");
        }
    }

    private static boolean isSoonAfter(LocalDate earlier, LocalDate day) {
        return day.isAfter(earlier) && !day.isAfter(earlier.plusDays(Enactments.FURTHEST_DAY));
    }

    private Instant start(LocalDate day) {
        return day.atStartOfDay(zone).toInstant();
    }

    private static InvalidInput refused(String field, String code) {
        return new InvalidInput(List.of(new Problem(field, code, Map.of("max", Enactments.FURTHEST_DAY))));
    }
}
