package org.chancery.engine.routing;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.chancery.engine.Ratings;

/** Routes ratings and merges their counts. A rating and its follow-up are in the rated case's shard. */
public record RoutedRatings(RunningShards shards) implements Ratings {

    @Override
    public void rate(Actor actor, String caseNumber, Grade grade, String comment, String phone) {
        of(caseNumber).rate(actor, caseNumber, grade, comment, phone);
    }

    @Override
    public boolean mayRate(Actor actor, String caseNumber) {
        return of(caseNumber).mayRate(actor, caseNumber);
    }

    @Override
    public Optional<Rating> of(Actor actor, String caseNumber) {
        return of(caseNumber).of(actor, caseNumber);
    }

    @Override
    public Optional<Subject> subject(Actor actor, String followUp) {
        return of(followUp).subject(actor, followUp);
    }

    @Override
    public List<Count> counts() {
        return List.copyOf(shards.all().stream()
                .map(shard -> shard.engine().orElseThrow(() -> new EngineException.NotCurrent(null)))
                .flatMap(engine -> engine.workplace().ratings().counts().stream())
                .collect(Collectors.toMap(Count::service, count -> count, Count::plus, TreeMap::new))
                .values());
    }

    private Ratings of(String caseNumber) {
        return shards.ofCase(caseNumber).workplace().ratings();
    }
}
