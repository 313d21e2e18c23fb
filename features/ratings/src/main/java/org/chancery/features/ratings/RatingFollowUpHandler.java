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
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.CaseExtension.EndedProcess;
import org.chancery.engine.spi.cases.CaseStore;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.model.DeployedModels;
import org.chancery.engine.spi.module.CaseRuntime;
import org.chancery.engine.spi.privacy.CaseKeyProvider;
import org.chancery.features.ratings.RatingService.Exclusion;
import org.chancery.features.ratings.RatingService.Grade;
import org.chancery.ledger.SubjectKeyStore;

/** Manages the follow-up cases for poor ratings. They contain only the service and grade of the rated case. */
final class RatingFollowUpHandler {

    private static final int KEY_BYTES = 32;

    private final SecureRandom random = new SecureRandom();
    private final CaseRuntime runtime;
    private final DeployedModels models;
    private final SubjectKeyStore keys;
    private final Clock clock;

    RatingFollowUpHandler(CaseRuntime runtime, DeployedModels models, SubjectKeyStore keys, Clock clock) {
        this.runtime = runtime;
        this.models = models;
        this.keys = keys;
        this.clock = clock;
    }

    /** Returns the definition id; empty if the process is missing or suspended, which must not prevent the rating from being counted. */
    Optional<String> findActiveDefinition() {
        try {
            return Optional.of(models.requireActiveDefinition(RatingService.FOLLOW_UP));
        } catch (EngineException.NotFound none) {
            return Optional.empty();
        }
    }

    /** @param personal the personal values by field; if there are any, the rater's subject key must exist */
    CaseEntity start(
            Connection connection,
            String definitionId,
            Actor rater,
            CaseEntity rated,
            Grade grade,
            Map<String, String> personal) {
        CaseStore cases = EngineTransaction.of(connection).cases();
        String number = runtime.newCaseNumber(connection, RatingService.FOLLOW_UP);
        CaseEntity followUp = newCase(definitionId, rater, number);
        cases.insert(followUp);
        Map<String, String> commitments = new TreeMap<>();
        personal.forEach((field, value) -> {
            byte[] key = new CaseKeyProvider(keys)
                    .requireExisting(List.of(rater.personId()))
                    .get(rater.personId());
            commitments.put(
                    field,
                    EngineTransaction.of(connection)
                            .personalFields(keys)
                            .put(number, field, rater.personId(), key, value));
        });
        Map<String, Object> variables = Map.of(
                "applicant", rater.personId(),
                "caseNumber", number,
                "organisation", rater.organisation(),
                "grade", grade.name(),
                "ratedService", models.texts(rated.definitionId(), "zh-CN").getOrDefault("title", rated.service()));
        String root = runtime.startProcess(followUp, variables);
        new CaseEventRecorder(connection, root).recordEntered(commitments);
        return cases.findByNumber(number).orElseThrow();
    }

    /** Uses a random key, because pseudonyms derive from it and must not be linkable to the rated case. */
    private CaseEntity newCase(String definitionId, Actor rater, String number) {
        byte[] key = new byte[KEY_BYTES];
        random.nextBytes(key);
        return new CaseEntity(
                number,
                "",
                RatingService.FOLLOW_UP,
                definitionId,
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
    static void onCaseEnded(Connection connection, CaseEntity file, EndedProcess instance) {
        if (!file.service().equals(RatingService.FOLLOW_UP)) {
            return;
        }
        RatingRepository ratings = new RatingRepository(connection);
        ratings.findByFollowUp(file.number()).ifPresent(rated -> {
            boolean completed = instance.isCompleted();
            boolean inTime = completed && instance.variable("answeredInTime").equals(Optional.of(true));
            Optional<Exclusion> excluded = Stream.of(Exclusion.values())
                    .filter(reason -> completed
                            && instance.variable("excludedAs")
                                    .equals(Optional.of(reason.name().toLowerCase(Locale.ROOT))))
                    .findFirst();
            excluded.ifPresent(reason -> ratings.exclude(rated.caseNumber(), reason));
            CaseEventRecorder record = new CaseEventRecorder(connection, file.rootId());
            record.add(new RatingCounters(connection)
                    .countFollowUp(record.newTransition("rating-settled"), rated.service(), inTime, excluded));
        });
    }
}
