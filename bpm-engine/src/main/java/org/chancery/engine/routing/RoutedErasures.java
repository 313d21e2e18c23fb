package org.chancery.engine.routing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.chancery.engine.Erasures;
import org.chancery.engine.casefile.ErasureTable;
import org.chancery.ledger.Receipt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Coordinates erasures across shards. Each shard decides for its own cases, so an applicant's erasure is requested, or
 * withdrawn, in every shard with a case of theirs. Data officers confirm each one.
 */
public record RoutedErasures(RunningShards shards, Applicants applicants) implements Erasures {

    /** Longer than an election. */
    private static final Duration CATCHING_UP = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(RoutedErasures.class);
    private static final int MOST = 500;
    private static final Comparator<Erasure> WAITING_FIRST = Comparator.comparing(
                    (Erasure one) -> one.state() != State.REQUESTED)
            .thenComparing(Erasure::requestedAt, Comparator.reverseOrder());

    @Override
    public List<Person> persons(Actor actor, String caseNumber) {
        return of(caseNumber).persons(actor, caseNumber);
    }

    @Override
    public List<Hold> holds(Actor actor, String caseNumber, String personId) {
        List<Hold> holds = new ArrayList<>(of(caseNumber).holds(actor, caseNumber, personId));
        applicants
                .casesBeside(caseNumber, personId)
                .forEach(other -> holds.addAll(of(other).holds(actor, other, personId)));
        return holds;
    }

    @Override
    public List<Paper> papers(Actor actor, String caseNumber, String personId) {
        List<Paper> papers = new ArrayList<>(of(caseNumber).papers(actor, caseNumber, personId));
        applicants
                .casesBeside(caseNumber, personId)
                .forEach(other -> papers.addAll(of(other).papers(actor, other, personId)));
        return papers;
    }

    @Override
    public String request(Actor actor, String caseNumber, String personId, Ground ground, boolean despiteHolds) {
        List<String> others = applicants.casesBeside(caseNumber, personId).stream()
                .filter(other -> !isRequested(shards.of(other), personId))
                .toList();
        UnaryOperator<String> request = number -> of(number).request(actor, number, personId, ground, despiteHolds);
        String id;
        try {
            id = request.apply(caseNumber);
        } catch (EngineException.AlreadyDone done) { // an earlier call may not have reached the other shards
            return inEach(others, request).stream().findFirst().orElseThrow(() -> done);
        }
        inEach(others, request);
        return id;
    }

    @Override
    public void decline(Actor actor, String erasureId) {
        Map<String, String> others = shards.isOne() ? Map.of() : requestedWith(actor, erasureId);
        holding(erasureId).decline(actor, erasureId);
        inEach(others.keySet(), number -> {
            of(number).decline(actor, others.get(number));
            return number;
        });
    }

    /** Returns the actor's pending requests for the same person in other shards, as ids by case number. */
    private Map<String, String> requestedWith(Actor actor, String erasureId) {
        List<Erasure> own = shards.all().stream()
                .flatMap(shard -> shards.engine(shard.name()).erasures().list(actor).stream())
                .filter(one ->
                        one.state() == State.REQUESTED && one.requestedBy().equals(actor.personId()))
                .toList();
        return own.stream()
                .filter(named -> named.id().equals(erasureId))
                .flatMap(named -> own.stream()
                        .filter(one -> one.person().equals(named.person()))
                        .filter(one -> !shards.of(one.caseNumber()).equals(shards.of(named.caseNumber()))))
                .collect(Collectors.toMap(Erasure::caseNumber, Erasure::id));
    }

    /** @throws EngineException.NotPermitted listing the cases that failed; the others succeeded */
    private static List<String> inEach(Collection<String> cases, UnaryOperator<String> act) {
        List<String> answers = new ArrayList<>();
        List<String> failed = new ArrayList<>();
        for (String number : cases) {
            try {
                answers.add(act.apply(number));
            } catch (EngineException.AlreadyDone done) {
                LOG.debug("Already done for case {}", number, done);
            } catch (EngineException refused) {
                failed.add(number);
            }
        }
        if (!failed.isEmpty()) {
            throw new EngineException.NotPermitted("erasure.in-part", Map.of("cases", String.join(", ", failed)));
        }
        return answers;
    }

    @Override
    public Erasure confirm(Actor actor, String erasureId) {
        if (actor.is(Actor.Role.DATA_OFFICER) && !shards.isOne()) {
            requireRequestedEverywhere(erasureId);
        }
        return holding(erasureId).confirm(actor, erasureId);
    }

    /** The applicant may have applied in another shard since the request, which would leave the erasure incomplete. */
    private void requireRequestedEverywhere(String erasureId) {
        if (!shards.catchUp(CATCHING_UP)) {
            throw new EngineException.NotCurrent(null);
        }
        List<String> missed = shards.copies().all().stream()
                .flatMap(copy -> copy.read(rows -> new ErasureTable(rows).byId(erasureId)).stream())
                .filter(erasure -> erasure.state() == State.REQUESTED)
                .flatMap(erasure -> applicants.casesBeside(erasure.caseNumber(), erasure.person()).stream()
                        .filter(other -> !isRequested(shards.of(other), erasure.person())))
                .toList();
        if (!missed.isEmpty()) {
            throw new EngineException.NotPermitted("erasure.other-shards", Map.of("cases", String.join(", ", missed)));
        }
    }

    private boolean isRequested(String shard, String person) {
        return shards.copies().of(shard).read(rows -> new ErasureTable(rows).concerning(person)).stream()
                .anyMatch(one -> one.person().equals(person) && one.state() != State.DECLINED);
    }

    @Override
    public List<Erasure> list(Actor actor) {
        return shards.engines().stream()
                .flatMap(shard -> shard.erasures().list(actor).stream())
                .sorted(WAITING_FIRST)
                .limit(MOST)
                .toList();
    }

    @Override
    public Receipt certificate(Actor actor, String erasureId) {
        return holding(erasureId).certificate(actor, erasureId);
    }

    private Erasures of(String caseNumber) {
        return shards.ofCase(caseNumber).erasures();
    }

    private Erasures holding(String erasureId) {
        return shards.whose(rows -> new ErasureTable(rows).byId(erasureId).isPresent())
                .orElse(shards.main())
                .erasures();
    }
}
