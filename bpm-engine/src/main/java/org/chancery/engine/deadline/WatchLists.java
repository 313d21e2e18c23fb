package org.chancery.engine.deadline;

import java.sql.Connection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.chancery.engine.Actor;
import org.chancery.engine.Deadlines;
import org.chancery.engine.Deadlines.Page;
import org.chancery.engine.Deadlines.Watch;
import org.chancery.engine.Deadlines.Watched;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.casefile.Seat;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.task.Standing;

/** Queries watchlists within a supervisor's own scope. A paused case is not at risk, but a late one stays late. */
record WatchLists(Connection connection, Standings standings) {

    private static final String RUNNING = "c.ENDED_AT_ is null and c.PAUSED_AT_ is null";

    private record Found(String number, Instant since) {}

    Page of(Actor supervisor, Watch watch, int offset, int limit) {
        Seat seat = Standing.of(supervisor).own();
        List<Found> found = seat.groups().isEmpty() ? List.of() : find(watch, seat);
        return new Page(
                found.stream()
                        .skip(Math.max(0, offset))
                        .limit(Math.max(0, limit))
                        .map(one -> watched(supervisor, one))
                        .toList(),
                found.size());
    }

    private Watched watched(Actor supervisor, Found found) {
        CaseFile file = new CaseTable(connection).byNumber(found.number()).orElseThrow();
        return new Watched(file.summary(), standings.of(supervisor, file).orElseThrow(), found.since());
    }

    private List<Found> find(Watch watch, Seat seat) {
        Instant now = standings.now();
        return switch (watch) {
            case AT_RISK ->
                find("PROMISED_AT_", "", RUNNING + " and c.PROMISED_AT_ >= ? and c.AT_RISK_AT_ <= ?", seat, now, now);
            case LATE -> find("PROMISED_AT_", "", "c.ENDED_AT_ is null and c.PROMISED_AT_ < ?", seat, now);
            case CLOSED_LATE -> find("CLOSED_LATE_AT_", " desc", "c.CLOSED_LATE_AT_ >= 0", seat);
        };
    }

    private List<Found> find(String since, String direction, String condition, Seat seat, Instant... times) {
        List<Object> values = new ArrayList<>(List.of(times));
        String covered = seat.covers("c", values);
        values.addAll(seat.groups());
        values.add(Deadlines.MOST);
        return Sql.ask(
                connection,
                "select c.NUMBER_, c." + since + " from CH_CASE c where " + condition + " and " + covered
                        + " and exists (select 1 from ACT_HI_IDENTITYLINK l where l.ROOT_PROC_INST_ID_ = c.ROOT_ID_"
                        + " and l.TYPE_ = 'candidate' and l.GROUP_ID_ in ("
                        + String.join(", ", Collections.nCopies(seat.groups().size(), "?")) + "))"
                        + " order by c." + since + direction + ", c.STARTED_AT_, c.NUMBER_ fetch first ? rows only",
                row -> new Found(row.getString(1), Instant.ofEpochMilli(row.getLong(2))),
                values.toArray());
    }
}
