package org.chancery.engine.routing;

import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.engine.Seals;
import org.chancery.ledger.Judgement;

/** Routes certification requests to the case's shard. */
public record RoutedSeals(RunningShards shards) implements Seals {

    @Override
    public Seal of(Actor actor, String caseNumber) {
        return shards.ofCase(caseNumber).seals().of(actor, caseNumber);
    }

    @Override
    public void propose(Actor actor, String caseNumber, Place deviation, String ground) {
        shards.ofCase(caseNumber).seals().propose(actor, caseNumber, deviation, ground);
    }

    @Override
    public void confirm(Actor actor, String caseNumber, Place deviation, long proposal) {
        shards.ofCase(caseNumber).seals().confirm(actor, caseNumber, deviation, proposal);
    }

    @Override
    public Optional<String> certificates(Actor actor, String caseNumber) {
        return shards.ofCase(caseNumber).seals().certificates(actor, caseNumber);
    }

    @Override
    public Optional<Told> told(Judgement listed) {
        return shards.engines().stream()
                .flatMap(shard -> shard.seals().told(listed).stream())
                .findFirst();
    }
}
