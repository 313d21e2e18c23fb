package org.chancery.features.ratings;

import static org.chancery.engine.api.Permission.Check.OBJECT;
import static org.chancery.engine.api.Permission.Check.PUBLIC;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.AllowsAgents;
import org.chancery.engine.api.Command;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.Permission;
import org.chancery.engine.api.RouteByCase;
import org.chancery.engine.api.cases.CaseService;

/**
 * Manages applicants' ratings of how their cases were handled (好差评, 国办发〔2019〕51号; ADR 0037). A rating's record contains
 * the service and grade, and does not belong to the rated case. Only the applicant and the staff who follow it up can
 * see which case was rated. Ratings cannot be changed or deleted. Thread-safe.
 */
public interface RatingService {

    /**
     * Key of the process started by a negative rating. It has no start form. Its inputs are the variables {@code grade}
     * and {@code ratedService} (the service name) and the personal fields {@code comment} and {@code phone}. Its
     * outputs are {@code answeredInTime} and {@code excludedAs}, an {@link Exclusion} in lower case.
     */
    String FOLLOW_UP = "evl";

    /** Maximum length of a comment, in UTF-16 code units. */
    int MAX_COMMENT_LENGTH = 1000;

    /**
     * Rates an ended case. A negative rating opens a follow-up case in the same transaction; if that process is not
     * deployed, the rating still counts.
     *
     * @param comment for the follow-up staff; may be empty, and is not stored without a follow-up
     * @param phone a call-back number, treated like the comment
     * @throws EngineException.NotFound unless the user is the case's applicant
     * @throws EngineException.NotPermitted if the case has not ended or is itself a follow-up
     * @throws EngineException.AlreadyDone if it was already rated
     */
    @Permission(OBJECT)
    @Command(value = "ratings.rate", executor = Command.Executor.ORIGIN)
    @AllowsAgents
    void rate(Actor actor, @RouteByCase String caseNumber, Grade grade, String comment, String phone);

    /** Returns whether the user may {@link #rate} the case. Always false unless they are the applicant. */
    @Permission(OBJECT)
    @AllowsAgents
    boolean canRate(Actor actor, @RouteByCase String caseNumber);

    /** Returns the applicant's own rating of a case; empty for other users. */
    @Permission(OBJECT)
    @AllowsAgents
    Optional<Rating> find(Actor actor, @RouteByCase String caseNumber);

    /**
     * Returns the case that a follow-up is about, while an open follow-up task is available to the user. Empty for
     * other users and for cases that are not follow-ups. Also empty if the user or their department worked on the rated
     * case; they cannot access the follow-up's page or tasks either. The query leaves no trace in the rated case.
     */
    @Permission(OBJECT)
    Optional<RatedCase> findRatedCase(Actor actor, @RouteByCase String followUp);

    /**
     * Returns the exact, current totals by service. Never show them to the public, because one rating changes them;
     * pages show {@code PublicCaseService.publishedTotals}.
     *
     * @throws EngineException.NotCurrent if a shard is unavailable; partial totals are never returned
     */
    @Permission(PUBLIC)
    List<Totals> totals();

    enum Grade {
        VERY_SATISFIED,
        SATISFIED,
        FAIRLY_SATISFIED,
        DISSATISFIED,
        VERY_DISSATISFIED;

        /** Returns whether this is a negative rating (差评). */
        public boolean isNegative() {
            return compareTo(DISSATISFIED) >= 0;
        }
    }

    /** The reason a negative rating does not count against the office. */
    enum Exclusion {
        MISTAKEN,
        MALICIOUS
    }

    /** @param fields the entered and decided values, excluding personal fields */
    record RatedCase(CaseService.Summary summary, String definitionId, List<CaseService.Field> fields) {}

    /** @param followUp the number of the follow-up case */
    record Rating(Grade grade, Instant at, Optional<String> followUp, Optional<Exclusion> excluded) {}

    /**
     * @param grades counts of all ratings, including excluded ones; unused grades are omitted
     * @param inTime ended follow-ups whose call-back was recorded within the time limit
     * @param late all other ended follow-ups
     */
    record Totals(String service, Map<Grade, Long> grades, Map<Exclusion, Long> excluded, long inTime, long late) {

        public long total() {
            return grades.values().stream().mapToLong(Long::longValue).sum();
        }

        /** Returns the number of negative ratings whose follow-up has not ended or never started. */
        public long open() {
            return grades.keySet().stream()
                            .filter(Grade::isNegative)
                            .mapToLong(grades::get)
                            .sum()
                    - inTime
                    - late;
        }

        /** Returns the sum of these and other totals for the same service. */
        public Totals plus(Totals other) {
            return new Totals(
                    service,
                    sum(grades, other.grades),
                    sum(excluded, other.excluded),
                    inTime + other.inTime,
                    late + other.late);
        }

        private static <K> Map<K, Long> sum(Map<K, Long> one, Map<K, Long> other) {
            Map<K, Long> sum = new HashMap<>(one);
            other.forEach((key, count) -> sum.merge(key, count, Long::sum));
            return Map.copyOf(sum);
        }
    }
}
