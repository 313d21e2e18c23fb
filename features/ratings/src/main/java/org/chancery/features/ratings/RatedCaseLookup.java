package org.chancery.features.ratings;

import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseStore;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.features.ratings.RatingService.RatedCase;

/**
 * Gives the hotline a summary of the rated case, without access to the case itself. A hotline comment or document there
 * would show the clerks which case was rated.
 *
 * @param facts supplies a case's fields, except personal data and departments' internal notes
 */
record RatedCaseLookup(UserTaskService tasks, BiFunction<Connection, CaseEntity, List<CaseService.Field>> facts) {

    Optional<RatedCase> find(Connection connection, Actor actor, String followUp) {
        CaseStore cases = EngineTransaction.of(connection).cases();
        return new RatingRepository(connection)
                .findByFollowUp(followUp)
                .filter(rated -> isHandling(actor, cases.findByNumber(followUp).orElseThrow(), cases))
                .flatMap(rated -> cases.findByNumber(rated.caseNumber()))
                .map(file -> new RatedCase(file.summary(), file.definitionId(), facts.apply(connection, file)));
    }

    private boolean isHandling(Actor actor, CaseEntity followUp, CaseStore cases) {
        return !followUp.applicant().equals(actor.personId())
                && cases.findAccessVeto(followUp, actor).isEmpty()
                && !tasks.inbox(actor, followUp.number()).isEmpty();
    }
}
