package org.chancery.engine.rating;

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
import org.chancery.engine.Cases;
import org.chancery.engine.EngineException;
import org.chancery.engine.Ratings;
import org.chancery.engine.Ratings.Exclusion;
import org.chancery.engine.Ratings.Grade;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseKeys;
import org.chancery.engine.casefile.CaseNumbers;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.FieldTable;
import org.chancery.engine.model.DeployedModels;
import org.chancery.engine.shard.OwnShard;
import org.chancery.engine.shard.ShardMarks;
import org.chancery.ledger.PersonKeys;
import org.operaton.bpm.engine.RuntimeService;
import org.operaton.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.operaton.bpm.engine.repository.ProcessDefinition;

/** Manages the follow-up cases for poor ratings. They contain only the service and grade of the rated case. */
public final class FollowUps {

    private static final int KEY_BYTES = 32;

    private final SecureRandom chance = new SecureRandom();
    private final RuntimeService runtime;
    private final DeployedModels models;
    private final PersonKeys keys;
    private final CaseNumbers numbers;
    private final Clock clock;

    public FollowUps(RuntimeService runtime, DeployedModels models, PersonKeys keys, OwnShard shard, Clock clock) {
        this.runtime = runtime;
        this.models = models;
        this.keys = keys;
        this.numbers = new CaseNumbers(clock, ShardMarks.suffix(shard.name()));
        this.clock = clock;
    }

    /** Returns empty if the process is missing or suspended, which must not prevent the rating from being counted. */
    Optional<ProcessDefinition> inForce() {
        try {
            return Optional.of(models.latest(Ratings.FOLLOW_UP));
        } catch (EngineException.NotFound none) {
            return Optional.empty();
        }
    }

    /** @param personal the personal values by field; if there are any, the rater's subject key must exist */
    CaseFile open(
            Connection connection,
            ProcessDefinition process,
            Actor rater,
            CaseFile rated,
            Grade grade,
            Map<String, String> personal) {
        CaseTable cases = new CaseTable(connection);
        String number =
                numbers.next(process.getKey(), taken -> cases.byNumber(taken).isPresent());
        cases.insert(file(process, rater, number));
        Map<String, String> commitments = new TreeMap<>();
        personal.forEach((field, value) -> {
            byte[] key = new CaseKeys(keys).held(List.of(rater.personId())).get(rater.personId());
            commitments.put(field, new FieldTable(connection, keys).put(number, field, rater.personId(), key, value));
        });
        Map<String, Object> variables = Map.of(
                "applicant", rater.personId(),
                "caseNumber", number,
                "organisation", rater.organisation(),
                "grade", grade.name(),
                "ratedService", models.texts(rated.definitionId(), "zh-CN").getOrDefault("title", rated.service()));
        String root = runtime.startProcessInstanceById(process.getId(), number, variables)
                .getProcessInstanceId();
        new CaseTransitions(connection, root).entered(commitments);
        return cases.byNumber(number).orElseThrow();
    }

    /** Uses a random key, because pseudonyms derive from it and must not be linkable to the rated case. */
    private CaseFile file(ProcessDefinition process, Actor rater, String number) {
        byte[] key = new byte[KEY_BYTES];
        chance.nextBytes(key);
        return new CaseFile(
                number,
                "",
                process.getKey(),
                process.getId(),
                "",
                rater.personId(),
                rater.organisation(),
                Cases.Status.OPEN,
                clock.instant(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                HexFormat.of().formatHex(key),
                "");
    }

    /** Counts the outcome if the ended case is a follow-up. A cancelled follow-up does not exclude the rating. */
    public static void ended(Connection connection, CaseFile file, ExecutionEntity instance) {
        if (!file.service().equals(Ratings.FOLLOW_UP)) {
            return;
        }
        RatingTable ratings = new RatingTable(connection);
        ratings.followedUpBy(file.number()).ifPresent(rated -> {
            boolean whole = instance.getDeleteReason() == null;
            boolean inTime = whole && Boolean.TRUE.equals(instance.getVariable("answeredInTime"));
            Optional<Exclusion> excluded = Stream.of(Exclusion.values())
                    .filter(reason ->
                            whole && reason.name().toLowerCase(Locale.ROOT).equals(instance.getVariable("excludedAs")))
                    .findFirst();
            excluded.ifPresent(reason -> ratings.exclude(rated.caseNumber(), reason));
            CaseTransitions record = new CaseTransitions(connection, file.rootId());
            record.add(new Tally(connection).settled(record.of("rating-settled"), rated.service(), inTime, excluded));
        });
    }
}
