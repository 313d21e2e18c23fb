package org.chancery.features.ratings;

import java.sql.Connection;
import java.util.List;
import java.util.Set;
import org.chancery.engine.persistence.CaseEntity;
import org.chancery.engine.persistence.CaseHistoryService;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.persistence.Jdbc;

/**
 * Hides a rating's follow-up from the staff who were rated (回避), even if they also work for the hotline, because it
 * would reveal the rater's identity.
 *
 * @param connection the current transaction's connection
 */
record RecusalPolicy(Connection connection) {

    private record Link(String person, String group) {}

    /**
     * Returns whether this is the follow-up of a case in which the user or one of their groups had a task. Groups that
     * also have tasks in the follow-up are exempt; otherwise no one could handle it.
     */
    boolean isRecused(CaseEntity caseEntity, String personId, Set<String> groups) {
        if (!caseEntity.service().equals(RatingService.FOLLOW_UP)
                || caseEntity.applicant().equals(personId)) {
            return false;
        }
        List<Link> links = Jdbc.query(
                connection,
                "select l.USER_ID_, l.GROUP_ID_ from CH_RATING r join CH_CASE c on c.NUMBER_ = r.CASE_NUMBER_"
                        + CaseHistoryService.joinParticipants() + " where r.FOLLOW_UP_ = ?",
                row -> new Link(row.getString(1), row.getString(2)),
                caseEntity.number());
        CaseRepository cases = new CaseRepository(connection);
        return links.stream()
                .anyMatch(link -> link.group() == null
                        ? personId.equals(link.person())
                        : groups.contains(link.group())
                                && !cases.hasTaskForGroups(caseEntity.rootId(), Set.of(link.group())));
    }
}
