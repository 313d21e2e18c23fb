package org.chancery.engine.casefile;

import java.sql.Connection;
import java.util.List;
import java.util.Set;
import org.chancery.engine.Ratings;

/**
 * Keeps the follow-up of a rating from those who were rated (回避), should they work for the hotline too: it would tell
 * them who the rater is.
 *
 * @param connection the running transaction's
 */
record Recusal(Connection connection) {

    private record Link(String person, String group) {}

    /**
     * Whether this is the follow-up of a case in which the person held a task, or one of their groups had one. A group
     * that has tasks in the follow-up too does not count, or nobody would be left to do it.
     */
    boolean bars(CaseFile file, String personId, Set<String> groups) {
        if (!file.service().equals(Ratings.FOLLOW_UP) || file.applicant().equals(personId)) {
            return false;
        }
        List<Link> links = Sql.ask(
                connection,
                "select l.USER_ID_, l.GROUP_ID_ from CH_RATING r join CH_CASE c on c.NUMBER_ = r.CASE_NUMBER_"
                        + " join ACT_HI_IDENTITYLINK l on l.ROOT_PROC_INST_ID_ = c.ROOT_ID_ where r.FOLLOW_UP_ = ?",
                row -> new Link(row.getString(1), row.getString(2)),
                file.number());
        CaseTable cases = new CaseTable(connection);
        return links.stream()
                .anyMatch(link -> link.group() == null
                        ? personId.equals(link.person())
                        : groups.contains(link.group()) && !cases.worked(file.rootId(), Set.of(link.group())));
    }
}
