package org.chancery.features.city.twin.workers;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.api.CityCaseService.Job;
import org.chancery.features.city.traffic.DailyPeriod;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;

/**
 * Typed access to a job's variables and properties. A missing required value fails the job with a message that names
 * it.
 */
record TwinJobContext(Job job) {

    String caseNumber() {
        return job.caseNumber();
    }

    String subject() {
        return requireText(CityCaseService.SUBJECT);
    }

    CityEntity requireSubjectEntity(CityState city) {
        return city.entity(subject())
                .orElseThrow(() -> new IllegalStateException("the subject of this case does not exist in the twin"));
    }

    /** Returns a variable as a string, which is empty if the variable is missing. */
    String text(String variable) {
        return Objects.toString(job.variables().get(variable), "");
    }

    String requireText(String variable) {
        if (text(variable).isEmpty()) {
            throw new IllegalStateException("the case has no variable " + variable);
        }
        return text(variable);
    }

    Optional<Number> number(String variable) {
        return job.variables().get(variable) instanceof Number number ? Optional.of(number) : Optional.empty();
    }

    /** Parses a variable such as {@code 2027-01-04T07:00+08:00}. */
    Instant time(String variable) {
        return OffsetDateTime.parse(requireText(variable)).toInstant();
    }

    /** Reads the variables {@code days}, {@code from} and {@code hours}; empty if the case has no {@code days}. */
    Optional<DailyPeriod> dailyPeriod() {
        return Optional.of(text("days"))
                .filter(days -> !days.isEmpty())
                .map(days -> DailyPeriod.parse(days, requireText("from"), requireText("hours")));
    }

    String property(String name) {
        return Optional.ofNullable(job.properties().get(name))
                .orElseThrow(() -> new IllegalStateException(job.element() + " lacks the property " + name));
    }

    /** Parses an ISO 8601 duration property, such as {@code PT5M}. */
    Duration duration(String property) {
        return Duration.parse(property(property));
    }

    /** Returns the name in both languages, since one variable serves all readers. */
    static String nameOf(CityEntity entity) {
        String name = Stream.of("zh-CN", "en").map(entity::name).distinct().collect(Collectors.joining(" / "));
        return name.substring(0, Math.min(name.length(), 200));
    }

    /** Rounds to one decimal, so that decisions use the same number that users see. */
    static double round(double value) {
        return Math.round(value * 10) / 10.0;
    }

    static Map<String, Object> effectVariables(String attribute, double before, double after) {
        return Map.of("effectOf", attribute, "effectBefore", round(before), "effectAfter", round(after));
    }
}
