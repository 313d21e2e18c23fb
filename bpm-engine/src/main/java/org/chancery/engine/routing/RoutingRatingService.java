package org.chancery.engine.routing;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.chancery.engine.RatingService;

/** Routes ratings and merges their counts. A rating and its follow-up are in the rated case's shard. */
public record RoutingRatingService(DefaultShardRegistry shards) implements RatingService {

    @Override
    public void rate(Actor actor, String caseNumber, Grade grade, String comment, String phone) {
        forCase(caseNumber).rate(actor, caseNumber, grade, comment, phone);
    }

    @Override
    public boolean canRate(Actor actor, String caseNumber) {
        return forCase(caseNumber).canRate(actor, caseNumber);
    }

    @Override
    public Optional<Rating> find(Actor actor, String caseNumber) {
        return forCase(caseNumber).find(actor, caseNumber);
    }

    @Override
    public Optional<RatedCase> findRatedCase(Actor actor, String followUp) {
        return forCase(followUp).findRatedCase(actor, followUp);
    }

    @Override
    public List<Totals> totals() {
        return List.copyOf(shards.all().stream()
                .map(shard -> shard.engine().orElseThrow(() -> new EngineException.NotCurrent(null)))
                .flatMap(engine -> engine.backOffice().ratings().totals().stream())
                .collect(Collectors.toMap(Totals::service, count -> count, Totals::plus, TreeMap::new))
                .values());
    }

    private RatingService forCase(String caseNumber) {
        return shards.engineForCase(caseNumber).backOffice().ratings();
    }
}
