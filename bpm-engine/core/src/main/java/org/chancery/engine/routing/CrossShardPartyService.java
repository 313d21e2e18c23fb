package org.chancery.engine.routing;

import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.PartyService;
import org.chancery.engine.spi.cases.CaseExtension;

/** Applies to a new party what applies to an applicant across shards. */
public interface CrossShardPartyService extends PartyService, CoreCrossShardService {

    @Override
    default void join(Actor actor, String caseNumber, String invitation) {
        shards().applicants().requireNotErased(actor.personId());
        shards().engineForCase(caseNumber).service(PartyService.class).join(actor, caseNumber, invitation);
        CaseExtension.installed().forEach(module -> module.afterSubmission(shards(), actor, caseNumber));
    }
}
