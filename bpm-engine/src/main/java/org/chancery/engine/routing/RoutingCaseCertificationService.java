package org.chancery.engine.routing;

import java.util.Optional;
import org.chancery.engine.Actor;
import org.chancery.engine.CaseCertificationService;
import org.chancery.ledger.ConformanceFinding;

/** Routes certification requests to the case's shard. */
public record RoutingCaseCertificationService(DefaultShardRegistry shards) implements CaseCertificationService {

    @Override
    public Certification get(Actor actor, String caseNumber) {
        return shards.engineForCase(caseNumber).certifications().get(actor, caseNumber);
    }

    @Override
    public void propose(Actor actor, String caseNumber, FindingRef deviation, String reason) {
        shards.engineForCase(caseNumber).certifications().propose(actor, caseNumber, deviation, reason);
    }

    @Override
    public void confirm(Actor actor, String caseNumber, FindingRef deviation, long proposal) {
        shards.engineForCase(caseNumber).certifications().confirm(actor, caseNumber, deviation, proposal);
    }

    @Override
    public Optional<String> certificates(Actor actor, String caseNumber) {
        return shards.engineForCase(caseNumber).certifications().certificates(actor, caseNumber);
    }

    @Override
    public Optional<FindingDescription> describe(ConformanceFinding finding) {
        return shards.engines().stream()
                .flatMap(shard -> shard.certifications().describe(finding).stream())
                .findFirst();
    }
}
