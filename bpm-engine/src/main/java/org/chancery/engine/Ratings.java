package org.chancery.engine;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What applicants think of how their cases were handled (好差评, 国办发〔2019〕51号; ADR 0037). The record of a rating
 * tells service and grade, and is no record of the rated case; which case it was, only its applicant is told, and
 * who follows it up. Nothing changes or removes a rating. Thread-safe.
 */
public interface Ratings {

    /**
     * Key of the process that a bad rating starts. It has no start form. It is given the variables {@code grade} and
     * {@code ratedService} (its name) and the personal fields {@code comment} and {@code phone}; at its end it is asked
     * for {@code answeredInTime} and for {@code excludedAs}, an {@link Exclusion} in lower case.
     */
    String FOLLOW_UP = "evl";

    /** In UTF-16 units. */
    int LONGEST_COMMENT = 1000;

    /**
     * Rates a case that has ended. A bad rating opens its follow-up in the same transaction; where that process is not in
     * force, it is counted all the same.
     *
     * @param comment for those who follow up, may be empty; not kept of a rating that has no follow-up
     * @param phone under which they may call, likewise
     * @throws EngineException.NotFound unless the case is this person's own
     * @throws EngineException.NotPermitted if it has not ended, or is a follow-up itself
     * @throws EngineException.AlreadyDone if it was rated
     */
    @Changes
    void rate(Actor actor, String caseNumber, Grade grade, String comment, String phone);

    /** Whether {@link #rate} is open to this person; false for all but the applicant, whatever was rated. */
    boolean mayRate(Actor actor, String caseNumber);

    /** This person's own rating of a case; empty for all others. */
    Optional<Rating> of(Actor actor, String caseNumber);

    /**
     * The case that a follow-up is about, while an open task of the follow-up falls to this person. Empty for all others,
     * for any other case, and for whoever worked on the rated case or belongs to a department that did: they are refused
     * the follow-up's page and tasks too. Asking leaves no trace in the rated case.
     */
    Optional<Subject> subject(Actor actor, String followUp);

    /**
     * For everybody: what the public transitions {@code rated} and {@code rating-settled} add up to, by service.
     *
     * @throws EngineException.NotCurrent if a shard cannot be asked: a part is never given for the whole
     */
    List<Count> counts();

    enum Grade {
        VERY_SATISFIED,
        SATISFIED,
        FAIRLY_SATISFIED,
        DISSATISFIED,
        VERY_DISSATISFIED;

        /** 差评. */
        public boolean isBad() {
            return compareTo(DISSATISFIED) >= 0;
        }
    }

    /** Why a bad rating is not held against the office. */
    enum Exclusion {
        MISTAKEN,
        MALICIOUS
    }

    /** @param fields what the applicant entered and what was decided; none that is personal */
    record Subject(Cases.Summary summary, String definitionId, List<Cases.Field> fields) {}

    /** @param followUp number of the case that it opened */
    record Rating(Grade grade, Instant at, Optional<String> followUp, Optional<Exclusion> excluded) {}

    /**
     * @param grades every rating, the excluded ones too; a grade that nobody gave is left out
     * @param inTime follow-ups that have ended, and whose call-back was recorded within their limit
     * @param late all others that have ended
     */
    record Count(String service, Map<Grade, Long> grades, Map<Exclusion, Long> excluded, long inTime, long late) {

        public long all() {
            return grades.values().stream().mapToLong(Long::longValue).sum();
        }

        /** Bad ratings whose follow-up has not ended, or never began. */
        public long open() {
            return grades.keySet().stream()
                            .filter(Grade::isBad)
                            .mapToLong(grades::get)
                            .sum()
                    - inTime
                    - late;
        }

        /** With another one of the same service. */
        public Count plus(Count other) {
            return new Count(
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
