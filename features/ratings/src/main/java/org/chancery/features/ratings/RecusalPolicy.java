package org.chancery.features.ratings;

import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.CaseHistoryReader;
import org.chancery.engine.spi.cases.CaseStore;
import org.chancery.engine.spi.cases.EngineTransaction;

/**
 * Hides a rating's follow-up from the staff who were rated (回避), even if they also work for the hotline, because it
 * would reveal the rater's identity.
 *
 * @param connection the current transaction's connection
 */
record RecusalPolicy(Connection connection) {

    /**
     * Returns whether this is the follow-up of a case in which the user or one of their groups had a task. Groups that
     * also have tasks in the follow-up are exempt; otherwise no one could handle it.
     */
    boolean isRecused(CaseEntity caseEntity, String personId, Set<String> groups) {
        if (!caseEntity.service().equals(RatingService.FOLLOW_UP)
                || caseEntity.applicant().equals(personId)) {
            return false;
        }
        Connection database = EngineTransaction.of(connection).projection().database();
        Optional<CaseEntity> rated = new RatingRepository(database)
                .findByFollowUp(caseEntity.number())
                .flatMap(rating -> EngineTransaction.of(database).cases().findSummary(rating.caseNumber()));
        if (rated.isEmpty()) {
            return true; // every follow-up has a rating, so it was removed
        }
        List<CaseHistoryReader.Participant> links = EngineTransaction.of(database)
                .history()
                .findParticipants(rated.get().rootId());
        CaseStore cases = EngineTransaction.of(connection).cases();
        return links.stream()
                .anyMatch(link -> link.group() == null
                        ? personId.equals(link.person())
                        : groups.contains(link.group())
                                && !cases.hasTaskForGroups(caseEntity.rootId(), Set.of(link.group())));
    }
}
