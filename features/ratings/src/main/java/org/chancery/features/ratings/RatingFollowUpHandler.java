package org.chancery.features.ratings;

import java.security.SecureRandom;
import java.sql.Connection;
import java.time.Clock;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.Actor;
import org.chancery.engine.CaseService;
import org.chancery.engine.EngineException;
import org.chancery.engine.model.DefaultModelService;
import org.chancery.engine.persistence.CaseEntity;
import org.chancery.engine.persistence.CaseEventRecorder;
import org.chancery.engine.persistence.CaseKeyProvider;
import org.chancery.engine.persistence.CaseNumberGenerator;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.PersonalFieldRepository;
import org.chancery.engine.shard.ShardContext;
import org.chancery.engine.shard.ShardIdScheme;
import org.chancery.features.ratings.RatingService.Exclusion;
import org.chancery.features.ratings.RatingService.Grade;
import org.chancery.ledger.SubjectKeyStore;
import org.operaton.bpm.engine.RuntimeService;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.repository.ProcessDefinition;

/** Manages the follow-up cases for poor ratings. They contain only the service and grade of the rated case. */
final class RatingFollowUpHandler {

    private static final int KEY_BYTES = 32;

    private final SecureRandom random = new SecureRandom();
    private final RuntimeService runtime;
    private final DefaultModelService models;
    private final SubjectKeyStore keys;
    private final CaseNumberGenerator numbers;
    private final Clock clock;

    RatingFollowUpHandler(
            RuntimeService runtime, DefaultModelService models, SubjectKeyStore keys, ShardContext shard, Clock clock) {
        this.runtime = runtime;
        this.models = models;
        this.keys = keys;
        this.numbers = new CaseNumberGenerator(clock, ShardIdScheme.caseNumberSuffix(shard.name()));
        this.clock = clock;
    }

    /** Returns empty if the process is missing or suspended, which must not prevent the rating from being counted. */
    Optional<ProcessDefinition> findActiveDefinition() {
        try {
            return Optional.of(models.requireLatestActive(RatingService.FOLLOW_UP));
        } catch (EngineException.NotFound none) {
            return Optional.empty();
        }
    }

    /** @param personal the personal values by field; if there are any, the rater's subject key must exist */
    CaseEntity start(
            Connection connection,
            ProcessDefinition process,
            Actor rater,
            CaseEntity rated,
            Grade grade,
            Map<String, String> personal) {
        CaseRepository cases = new CaseRepository(connection);
        String number =
                numbers.next(process.getKey(), taken -> cases.findSummary(taken).isPresent());
        cases.insert(newCase(process, rater, number));
        Map<String, String> commitments = new TreeMap<>();
        personal.forEach((field, value) -> {
            byte[] key = new CaseKeyProvider(keys)
                    .requireExisting(List.of(rater.personId()))
                    .get(rater.personId());
            commitments.put(
                    field,
                    new PersonalFieldRepository(connection, keys).put(number, field, rater.personId(), key, value));
        });
        Map<String, Object> variables = Map.of(
                "applicant", rater.personId(),
                "caseNumber", number,
                "organisation", rater.organisation(),
                "grade", grade.name(),
                "ratedService", models.texts(rated.definitionId(), "zh-CN").getOrDefault("title", rated.service()));
        String root = runtime.startProcessInstanceById(process.getId(), number, variables)
                .getProcessInstanceId();
        new CaseEventRecorder(connection, root).recordEntered(commitments);
        return cases.findByNumber(number).orElseThrow();
    }

    /** Uses a random key, because pseudonyms derive from it and must not be linkable to the rated case. */
    private CaseEntity newCase(ProcessDefinition process, Actor rater, String number) {
        byte[] key = new byte[KEY_BYTES];
        random.nextBytes(key);
        return new CaseEntity(
                number,
                "",
                process.getKey(),
                process.getId(),
                "",
                rater.personId(),
                rater.organisation(),
                CaseService.Status.OPEN,
                clock.instant(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                HexFormat.of().formatHex(key),
                "");
    }

    /** Counts the outcome if the ended case is a follow-up. A cancelled follow-up does not exclude the rating. */
    static void onCaseEnded(Connection connection, CaseEntity file, ExecutionEntity instance) {
        if (!file.service().equals(RatingService.FOLLOW_UP)) {
            return;
        }
        RatingRepository ratings = new RatingRepository(connection);
        ratings.findByFollowUp(file.number()).ifPresent(rated -> {
            boolean completed = instance.getDeleteReason() == null;
            boolean inTime = completed && Boolean.TRUE.equals(instance.getVariable("answeredInTime"));
            Optional<Exclusion> excluded = Stream.of(Exclusion.values())
                    .filter(reason -> completed
                            && reason.name().toLowerCase(Locale.ROOT).equals(instance.getVariable("excludedAs")))
                    .findFirst();
            excluded.ifPresent(reason -> ratings.exclude(rated.caseNumber(), reason));
            CaseEventRecorder record = new CaseEventRecorder(connection, file.rootId());
            record.add(new RatingCounters(connection)
                    .countFollowUp(record.newTransition("rating-settled"), rated.service(), inTime, excluded));
        });
    }
}
