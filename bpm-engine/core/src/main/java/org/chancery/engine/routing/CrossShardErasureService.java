package org.chancery.engine.routing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.persistence.ErasureRepository;
import org.chancery.ledger.Receipt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Coordinates erasures across shards. Each shard decides for its own cases, so an applicant's erasure is requested, or
 * withdrawn, in every shard with a case of theirs. Data officers confirm each one.
 */
public interface CrossShardErasureService extends ErasureService, CoreCrossShardService {

    /** Longer than an election. */
    Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(10);

    Logger LOG = LoggerFactory.getLogger(CrossShardErasureService.class);
    int MAX_RESULTS = 500;
    Comparator<Erasure> PENDING_FIRST = Comparator.comparing((Erasure one) -> one.state() != State.REQUESTED)
            .thenComparing(Erasure::requestedAt, Comparator.reverseOrder());

    @Override
    default List<Hold> holds(Actor actor, String caseNumber, String personId) {
        List<Hold> holds = new ArrayList<>(forCase(caseNumber).holds(actor, caseNumber, personId));
        shards().applicants()
                .casesInOtherShards(caseNumber, personId)
                .forEach(other -> holds.addAll(forCase(other).holds(actor, other, personId)));
        return holds;
    }

    @Override
    default List<AffectedDocument> affectedDocuments(Actor actor, String caseNumber, String personId) {
        List<AffectedDocument> documents =
                new ArrayList<>(forCase(caseNumber).affectedDocuments(actor, caseNumber, personId));
        shards().applicants()
                .casesInOtherShards(caseNumber, personId)
                .forEach(other -> documents.addAll(forCase(other).affectedDocuments(actor, other, personId)));
        return documents;
    }

    @Override
    default String request(Actor actor, String caseNumber, String personId, LegalBasis reason, boolean despiteHolds) {
        List<String> others = shards().applicants().casesInOtherShards(caseNumber, personId).stream()
                .filter(other -> !isRequested(shards().shardOf(other), personId))
                .toList();
        UnaryOperator<String> request =
                number -> forCase(number).request(actor, number, personId, reason, despiteHolds);
        String id;
        try {
            id = request.apply(caseNumber);
        } catch (EngineException.AlreadyDone done) { // an earlier call may not have reached the other shards
            return applyToEach(others, request).stream().findFirst().orElseThrow(() -> done);
        }
        applyToEach(others, request);
        return id;
    }

    @Override
    default void decline(Actor actor, String erasureId) {
        Map<String, String> others = shards().isSingleShard() ? Map.of() : findRelatedRequests(actor, erasureId);
        forErasure(erasureId).decline(actor, erasureId);
        applyToEach(others.keySet(), number -> {
            forCase(number).decline(actor, others.get(number));
            return number;
        });
    }

    /** Returns the actor's pending requests for the same person in other shards, as ids by case number. */
    private Map<String, String> findRelatedRequests(Actor actor, String erasureId) {
        List<Erasure> own = shards().all().stream()
                .flatMap(shard -> shards().engine(shard.name()).erasures().list(actor).stream())
                .filter(one ->
                        one.state() == State.REQUESTED && one.requestedBy().equals(actor.personId()))
                .toList();
        return own.stream()
                .filter(target -> target.id().equals(erasureId))
                .flatMap(target -> own.stream()
                        .filter(one -> one.person().equals(target.person()))
                        .filter(one ->
                                !shards().shardOf(one.caseNumber()).equals(shards().shardOf(target.caseNumber()))))
                .collect(Collectors.toMap(Erasure::caseNumber, Erasure::id));
    }

    /** @throws EngineException.NotPermitted listing the cases that failed; the others succeeded */
    private static List<String> applyToEach(Collection<String> cases, UnaryOperator<String> command) {
        List<String> results = new ArrayList<>();
        List<String> failed = new ArrayList<>();
        for (String number : cases) {
            try {
                results.add(command.apply(number));
            } catch (EngineException.AlreadyDone done) {
                LOG.debug("Already done for case {}", number, done);
            } catch (EngineException rejected) {
                failed.add(number);
            }
        }
        if (!failed.isEmpty()) {
            throw new EngineException.NotPermitted("erasure.in-part", Map.of("cases", String.join(", ", failed)));
        }
        return results;
    }

    @Override
    default Erasure confirm(Actor actor, String erasureId) {
        if (actor.hasRole(Actor.Role.DATA_OFFICER) && !shards().isSingleShard()) {
            requireRequestedEverywhere(erasureId);
        }
        return forErasure(erasureId).confirm(actor, erasureId);
    }

    /** The applicant may have applied in another shard since the request, which would leave the erasure incomplete. */
    private void requireRequestedEverywhere(String erasureId) {
        if (!shards().catchUp(CATCH_UP_TIMEOUT)) {
            throw new EngineException.NotCurrent(null);
        }
        List<String> missed = shards().replicas().all().stream()
                .flatMap(copy -> copy.read(rows -> new ErasureRepository(rows).findById(erasureId)).stream())
                .filter(erasure -> erasure.state() == State.REQUESTED)
                .flatMap(erasure ->
                        shards().applicants().casesInOtherShards(erasure.caseNumber(), erasure.person()).stream()
                                .filter(other -> !isRequested(shards().shardOf(other), erasure.person())))
                .toList();
        if (!missed.isEmpty()) {
            throw new EngineException.NotPermitted("erasure.other-shards", Map.of("cases", String.join(", ", missed)));
        }
    }

    private boolean isRequested(String shard, String person) {
        return shards()
                .replicas()
                .require(shard)
                .read(rows -> new ErasureRepository(rows).findConcerning(person))
                .stream()
                .anyMatch(one -> one.person().equals(person) && one.state() != State.DECLINED);
    }

    @Override
    default List<Erasure> list(Actor actor) {
        return shards().engines().stream()
                .flatMap(shard -> shard.erasures().list(actor).stream())
                .sorted(PENDING_FIRST)
                .limit(MAX_RESULTS)
                .toList();
    }

    @Override
    default Receipt certificate(Actor actor, String erasureId) {
        return forErasure(erasureId).certificate(actor, erasureId);
    }

    private ErasureService forCase(String caseNumber) {
        return shards().engineForCase(caseNumber).erasures();
    }

    private ErasureService forErasure(String erasureId) {
        return shards().findMatching(
                        rows -> new ErasureRepository(rows).findById(erasureId).isPresent())
                .orElse(shards().main())
                .erasures();
    }
}
