package org.chancery.engine.rating;

import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.chancery.engine.Actor;
import org.chancery.engine.Cases;
import org.chancery.engine.Ratings.Subject;
import org.chancery.engine.Tasks;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;

/**
 * Gives the hotline a summary of the rated case, without access to the case itself. A hotline comment or document there
 * would show the clerks which case was rated.
 *
 * @param facts supplies a case's fields, except personal data and departments' internal notes
 */
public record RatedCases(Tasks tasks, BiFunction<Connection, CaseFile, List<Cases.Field>> facts) {

    Optional<Subject> of(Connection connection, Actor actor, String followUp) {
        CaseTable cases = new CaseTable(connection);
        return new RatingTable(connection)
                .followedUpBy(followUp)
                .filter(rated -> follows(actor, cases.byNumber(followUp).orElseThrow(), cases))
                .flatMap(rated -> cases.byNumber(rated.caseNumber()))
                .map(file -> new Subject(file.summary(), file.definitionId(), facts.apply(connection, file)));
    }

    private boolean follows(Actor actor, CaseFile followUp, CaseTable cases) {
        return !followUp.applicant().equals(actor.personId())
                && !cases.recuses(followUp, actor)
                && !tasks.inbox(actor, followUp.number()).isEmpty();
    }
}
