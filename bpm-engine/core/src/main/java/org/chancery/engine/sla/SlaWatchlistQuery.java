package org.chancery.engine.sla;

import java.sql.Connection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.sla.SlaService;
import org.chancery.engine.api.sla.SlaService.Page;
import org.chancery.engine.api.sla.SlaService.Watchlist;
import org.chancery.engine.api.sla.SlaService.WatchlistEntry;
import org.chancery.engine.persistence.CaseArchive;
import org.chancery.engine.persistence.CaseRepository;
import org.chancery.engine.spi.cases.CaseEntity;
import org.chancery.engine.spi.cases.WorkScope;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.engine.task.ActorAuthority;

/** Queries watchlists within a supervisor's own scope. A paused case is not at risk, but a late one stays late. */
record SlaWatchlistQuery(Connection connection, SlaStatusReader statusReader) {

    private static final String UNDECIDED = "c.ENDED_AT_ is null and c.CLOCK_STOPPED_AT_ is null";
    private static final String RUNNING = UNDECIDED + " and c.PAUSED_AT_ is null";

    private record Match(String number, Instant since) {}

    Page page(Actor supervisor, Watchlist watchlist, int offset, int limit) {
        WorkScope scope = ActorAuthority.of(supervisor).own();
        List<Match> found = scope.groups().isEmpty() ? List.of() : find(watchlist, scope);
        List<Match> page = found.stream()
                .skip(Math.max(0, offset))
                .limit(Math.max(0, limit))
                .toList();
        new CaseRepository(connection).loadAll(page.stream().map(Match::number).toList());
        return new Page(page.stream().map(match -> toEntry(supervisor, match)).toList(), found.size());
    }

    private WatchlistEntry toEntry(Actor supervisor, Match found) {
        CaseEntity caseEntity =
                new CaseRepository(connection).findByNumber(found.number()).orElseThrow();
        return new WatchlistEntry(
                caseEntity.summary(), statusReader.read(supervisor, caseEntity).orElseThrow(), found.since());
    }

    private List<Match> find(Watchlist watchlist, WorkScope scope) {
        Instant now = statusReader.now();
        return switch (watchlist) {
            case AT_RISK ->
                find("PROMISED_AT_", "", RUNNING + " and c.PROMISED_AT_ >= ? and c.AT_RISK_AT_ <= ?", scope, now, now);
            case LATE -> find("PROMISED_AT_", "", UNDECIDED + " and c.PROMISED_AT_ < ?", scope, now);
            case CLOSED_LATE ->
                CaseArchive.of(connection)
                        .query(projection -> new SlaWatchlistQuery(projection, statusReader)
                                .find("CLOSED_LATE_AT_", " desc", "c.CLOSED_LATE_AT_ >= 0", scope));
        };
    }

    private List<Match> find(String since, String direction, String condition, WorkScope scope, Instant... times) {
        List<Object> values = new ArrayList<>(List.of(times));
        String covered = scope.handles("c", values);
        values.add(SlaService.MAX_RESULTS);
        return Jdbc.query(
                connection,
                "select c.NUMBER_, c." + since + " from CH_CASE c where " + condition + " and " + covered
                        + " order by c." + since + direction + ", c.STARTED_AT_, c.NUMBER_ limit ?",
                row -> new Match(row.getString(1), Instant.ofEpochMilli(row.getLong(2))),
                values.toArray());
    }
}
