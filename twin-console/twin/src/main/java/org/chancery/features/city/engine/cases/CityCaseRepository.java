package org.chancery.features.city.engine.cases;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseHistoryReader.OpenActivity;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.record.RecordDigests;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.api.CityCaseService.CityCase;
import org.chancery.features.city.api.CityCaseService.Effect;
import org.chancery.features.city.api.CityCaseService.Value;

/** Queries the engine's history for cases that have the twin in place of an applicant. */
record CityCaseRepository(Connection connection) {

    private static final String TWIN = Actor.TWIN.personId();

    /** Each case is read from the ledger, and not every service measures an effect. */
    private static final int MAX_CASES_FOR_EFFECTS = 1_000;

    /** Hashes an idempotency key for {@code CH_CASE}. Applicants' keys are hashed differently. */
    static String hashKey(String key) {
        return RecordDigests.hash(("ex officio\n" + key).getBytes(StandardCharsets.UTF_8));
    }

    Optional<String> findNumber(String key) {
        return EngineTransaction.of(connection)
                .cases()
                .findByIdempotencyKey(hashKey(key))
                .map(CaseEntity::number);
    }

    /** @param moment empty for now */
    List<CityCase> findOpenAt(Optional<Instant> moment) {
        String order = " order by STARTED_AT_ desc, NUMBER_";
        List<String> numbers = moment.map(at -> EngineTransaction.of(connection)
                        .projection()
                        .query(projection -> Jdbc.strings(
                                projection,
                                "select NUMBER_ from CH_CASE where APPLICANT_ = ? and STARTED_AT_ <= ? and (ENDED_AT_ is null or ENDED_AT_ > ?)"
                                        + order,
                                TWIN,
                                at,
                                at)))
                .orElseGet(() -> Jdbc.strings(
                        connection,
                        "select NUMBER_ from CH_CASE where APPLICANT_ = ? and ENDED_AT_ is null" + order,
                        TWIN));
        return summaries(numbers)
                .flatMap(file -> toCityCase(file, moment).stream())
                .toList();
    }

    private Stream<CaseEntity> summaries(List<String> numbers) {
        return numbers.stream()
                .flatMap(number -> EngineTransaction.of(connection).cases().findSummary(number).stream());
    }

    private Optional<CityCase> toCityCase(CaseEntity file, Optional<Instant> moment) {
        List<OpenActivity> activities =
                EngineTransaction.of(connection).history().findOpenActivities(file, moment);
        return Optional.ofNullable(EngineTransaction.of(connection)
                        .history()
                        .findTextVariables(file.rootId())
                        .get(CityCaseService.SUBJECT))
                .map(subject -> new CityCase(
                        file.number(),
                        file.service(),
                        file.definitionId(),
                        subject,
                        file.startedAt(),
                        tokens(activities),
                        activities.stream()
                                .flatMap(activity -> activity.due().stream())
                                .min(Comparator.naturalOrder())));
    }

    /** Returns the elements of the active instances that have no children. */
    private static List<String> tokens(List<OpenActivity> activities) {
        Set<String> enclosing = activities.stream().map(OpenActivity::parent).collect(Collectors.toSet());
        return activities.stream()
                .filter(activity -> !enclosing.contains(activity.id()))
                .map(activity -> activity.element().replace("#multiInstanceBody", ""))
                .distinct()
                .sorted()
                .toList();
    }

    List<Value> findValueHistory(String number, String variable) {
        return summaries(List.of(number))
                .filter(CaseEntity::isOpenedByTwin)
                .flatMap(file ->
                        EngineTransaction.of(connection)
                                .history()
                                .findValues(file.rootId(), variable)
                                .entrySet()
                                .stream())
                .map(value -> new Value(value.getKey(), value.getValue()))
                .toList();
    }

    /** Returns the effects of the latest ended cases, newest first. */
    List<Effect> findEffects(int limit, Map<String, Optional<Effect>> cache) {
        List<String> numbers = EngineTransaction.of(connection)
                .projection()
                .query(projection -> Jdbc.strings(
                        projection,
                        "select NUMBER_ from CH_CASE where APPLICANT_ = ? and ENDED_AT_ is not null order by ENDED_AT_ desc, NUMBER_ limit ?",
                        TWIN,
                        MAX_CASES_FOR_EFFECTS));
        return numbers.stream()
                .flatMap(number -> cache
                        .computeIfAbsent(
                                number,
                                key -> EngineTransaction.of(connection)
                                        .cases()
                                        .findSummary(key)
                                        .flatMap(this::toEffect))
                        .stream())
                .limit(limit)
                .toList();
    }

    private Optional<Effect> toEffect(CaseEntity file) {
        Map<String, Object> values = EngineTransaction.of(connection).history().findVariables(file.rootId());
        if (values.get(CityCaseService.SUBJECT) instanceof String subject
                && values.get("effectOf") instanceof String what
                && !what.isEmpty()
                && values.get("effectBefore") instanceof Number before
                && values.get("effectAfter") instanceof Number after) {
            return Optional.of(new Effect(
                    file.number(),
                    file.service(),
                    subject,
                    what,
                    before.doubleValue(),
                    after.doubleValue(),
                    values.get("effectWithout") instanceof Number forecast
                            ? Optional.of(forecast.doubleValue())
                            : Optional.empty(),
                    file.endedAt().orElseThrow(),
                    EngineTransaction.of(connection)
                            .leaves()
                            .findByCase(file.number())
                            .getLast()));
        }
        return Optional.empty();
    }
}
