package org.chancery.features.ratings;

import java.sql.Connection;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.AlreadyDone;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.EngineException.InvalidInput.Problem;
import org.chancery.engine.api.EngineException.NotFound;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.value.TypedText;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.privacy.CaseKeyProvider;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.shard.LocalShard;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.SubjectKeyStore;

/** Records ratings and starts their follow-up cases. */
record DefaultRatingService(
        TransactionRunner transactions,
        RatingFollowUpHandler followUps,
        RatedCaseLookup ratedCases,
        SubjectKeyStore keys,
        LocalShard shard,
        InstantSource clock)
        implements RatingService {

    private static final Pattern PHONE = Pattern.compile("(\\+?\\d[\\d -]{4,22}\\d)?");

    @Override
    public void rate(Actor actor, String caseNumber, Grade grade, String comment, String phone) {
        Map<String, String> personal =
                grade.isNegative() ? validatePersonalFields(comment.strip(), TypedText.fold(phone)) : Map.of();
        transactions.run(connection -> requireRateable(
                connection, actor, caseNumber)); // check first, so that a rejected request creates no key
        if (!personal.isEmpty()) {
            new CaseKeyProvider(keys).getOrCreate(List.of(actor.personId()));
        }
        shard.replicateModels();
        transactions.runAs(actor, connection -> rate(connection, actor, caseNumber, grade, personal));
    }

    private static Map<String, String> validatePersonalFields(String comment, String phone) {
        List<Problem> problems = new ArrayList<>();
        if (comment.length() > MAX_COMMENT_LENGTH) {
            problems.add(new Problem("comment", "rating.comment", Map.of("max", MAX_COMMENT_LENGTH)));
        }
        if (!PHONE.matcher(phone).matches()) {
            problems.add(new Problem("phone", "rating.phone", Map.of()));
        }
        if (!problems.isEmpty()) {
            throw new InvalidInput(problems);
        }
        Map<String, String> personal = new TreeMap<>(Map.of("comment", comment, "phone", phone));
        personal.values().removeIf(String::isEmpty);
        return personal;
    }

    private Grade rate(
            Connection connection, Actor actor, String caseNumber, Grade grade, Map<String, String> personal) {
        requireNotErased(connection, actor.personId());
        RatingRepository ratings = new RatingRepository(connection);
        ratings.lockCase(caseNumber);
        CaseEntity rated = requireRateable(connection, actor, caseNumber);
        Optional<CaseEntity> followUp = followUps
                .findActiveDefinition()
                .filter(process -> grade.isNegative())
                .map(process -> followUps.start(connection, process, actor, rated, grade, personal));
        ratings.insert(rated, grade, clock.instant(), followUp.map(CaseEntity::number));
        // Never attach it to the rated case, whose audit trail, page and receipts are built from its records.
        BusinessTransition transition = followUp.map(
                        file -> new CaseEventRecorder(connection, file.rootId()).newTransition("rated"))
                .orElseGet(() -> new BusinessTransition("rated", clock.instant()));
        CaseEventRecorder.annotate(
                connection, new RatingCounters(connection).countRating(transition, rated.service(), grade));
        return grade;
    }

    /** As with submissions, no follow-up may start while the person's confirmed erasure is in progress. */
    private void requireNotErased(Connection connection, String person) {
        if (EngineTransaction.of(connection).isBeingErased(person)) {
            throw new NotPermitted("person.erasing", Map.of());
        }
        new CaseKeyProvider(keys).requireNotErased(person);
    }

    private static CaseEntity requireRateable(Connection connection, Actor actor, String caseNumber) {
        CaseEntity file =
                findOwnCase(connection, actor, caseNumber).orElseThrow(() -> new NotFound("case", caseNumber));
        Optional<EngineException> rejection = findRejection(connection, file);
        if (rejection.isPresent()) {
            throw rejection.get();
        }
        return file;
    }

    private static Optional<EngineException> findRejection(Connection connection, CaseEntity file) {
        if (file.service().equals(FOLLOW_UP)) {
            return Optional.of(new NotPermitted("rating.follow-up", Map.of()));
        }
        if (file.endedAt().isEmpty()) {
            return Optional.of(new NotPermitted("rating.not-ended", Map.of()));
        }
        return new RatingRepository(connection)
                .findByCase(file.number())
                .map(rating -> new AlreadyDone("rating.given", Map.of("at", rating.at())));
    }

    private static Optional<CaseEntity> findOwnCase(Connection connection, Actor actor, String caseNumber) {
        return EngineTransaction.of(connection)
                .cases()
                .findByNumber(caseNumber)
                .filter(file -> file.applicant().equals(actor.personId()));
    }

    @Override
    public boolean canRate(Actor actor, String caseNumber) {
        return transactions.run(connection -> findOwnCase(connection, actor, caseNumber)
                .filter(file -> findRejection(connection, file).isEmpty() && !keys.isErased(actor.personId()))
                .isPresent());
    }

    @Override
    public Optional<Rating> find(Actor actor, String caseNumber) {
        return transactions.run(connection -> findOwnCase(connection, actor, caseNumber)
                .flatMap(file -> new RatingRepository(connection).findByCase(caseNumber)));
    }

    @Override
    public Optional<RatedCase> findRatedCase(Actor actor, String followUp) {
        return transactions.run(connection -> ratedCases.find(connection, actor, followUp));
    }

    @Override
    public List<Totals> totals() {
        return transactions.run(connection -> new RatingCounters(connection).counts());
    }
}
