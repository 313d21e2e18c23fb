package org.chancery.engine.rating;

import java.sql.Connection;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineException.AlreadyDone;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.EngineException.InvalidInput.Problem;
import org.chancery.engine.EngineException.NotFound;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.Erasures;
import org.chancery.engine.Ratings;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseKeys;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.ErasureTable;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.identity.Acting;
import org.chancery.engine.shard.OwnShard;
import org.chancery.ledger.PersonKeys;

/** Records ratings and starts their follow-up cases. */
public record RatingDesk(
        Transactions transactions,
        FollowUps followUps,
        RatedCases ratedCases,
        PersonKeys keys,
        OwnShard shard,
        InstantSource clock)
        implements Ratings {

    private static final Pattern PHONE = Pattern.compile("(\\+?\\d[\\d -]{4,22}\\d)?");

    @Override
    public void rate(Actor actor, String caseNumber, Grade grade, String comment, String phone) {
        Map<String, String> personal = grade.isBad() ? personal(comment.strip(), phone.strip()) : Map.of();
        transactions.run(connection -> rateable(connection, actor, caseNumber)); // check first, so that a rejected request creates no key
        if (!personal.isEmpty()) {
            new CaseKeys(keys).made(List.of(actor.personId()));
        }
        shard.adoptModels();
        Acting.as(actor, () -> transactions.run(connection -> rate(connection, actor, caseNumber, grade, personal)));
    }

    private static Map<String, String> personal(String comment, String phone) {
        List<Problem> problems = new ArrayList<>();
        if (comment.length() > LONGEST_COMMENT) {
            problems.add(new Problem("comment", "rating.comment", Map.of("max", LONGEST_COMMENT)));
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
        refuseErased(connection, actor.personId());
        RatingTable ratings = new RatingTable(connection);
        ratings.hold(caseNumber);
        CaseFile rated = rateable(connection, actor, caseNumber);
        Optional<CaseFile> followUp = followUps
                .inForce()
                .filter(process -> grade.isBad())
                .map(process -> followUps.open(connection, process, actor, rated, grade, personal));
        ratings.insert(rated, grade, clock.instant(), followUp.map(CaseFile::number));
        // Never attach it to the rated case, whose audit trail, page and receipts are built from its records.
        Transition told = followUp.map(file -> new CaseTransitions(connection, file.rootId()).of("rated"))
                .orElseGet(() -> new Transition("rated", clock.instant()));
        CaseTransitions.annotate(connection, new Tally(connection).rated(told, rated.service(), grade));
        return grade;
    }

    /** As with submissions, no follow-up may start while the person's confirmed erasure is in progress. */
    private void refuseErased(Connection connection, String person) {
        if (new ErasureTable(connection)
                .lockOpen(person).stream().anyMatch(one -> one.state() == Erasures.State.CONFIRMED)) {
            throw new NotPermitted("person.erasing", Map.of());
        }
        new CaseKeys(keys).refuseErased(person);
    }

    private static CaseFile rateable(Connection connection, Actor actor, String caseNumber) {
        CaseFile file = own(connection, actor, caseNumber).orElseThrow(() -> new NotFound("case", caseNumber));
        Optional<EngineException> obstacle = obstacle(connection, file);
        if (obstacle.isPresent()) {
            throw obstacle.get();
        }
        return file;
    }

    private static Optional<EngineException> obstacle(Connection connection, CaseFile file) {
        if (file.service().equals(FOLLOW_UP)) {
            return Optional.of(new NotPermitted("rating.follow-up", Map.of()));
        }
        if (file.endedAt().isEmpty()) {
            return Optional.of(new NotPermitted("rating.not-ended", Map.of()));
        }
        return new RatingTable(connection)
                .of(file.number())
                .map(rating -> new AlreadyDone("rating.given", Map.of("at", rating.at())));
    }

    private static Optional<CaseFile> own(Connection connection, Actor actor, String caseNumber) {
        return new CaseTable(connection)
                .byNumber(caseNumber)
                .filter(file -> file.applicant().equals(actor.personId()));
    }

    @Override
    public boolean mayRate(Actor actor, String caseNumber) {
        return transactions.run(connection -> own(connection, actor, caseNumber)
                .filter(file -> obstacle(connection, file).isEmpty() && !keys.erased(actor.personId()))
                .isPresent());
    }

    @Override
    public Optional<Rating> of(Actor actor, String caseNumber) {
        return transactions.run(connection ->
                own(connection, actor, caseNumber).flatMap(file -> new RatingTable(connection).of(caseNumber)));
    }

    @Override
    public Optional<Subject> subject(Actor actor, String followUp) {
        return transactions.run(connection -> ratedCases.of(connection, actor, followUp));
    }

    @Override
    public List<Count> counts() {
        return transactions.run(connection -> new Tally(connection).counts());
    }
}
