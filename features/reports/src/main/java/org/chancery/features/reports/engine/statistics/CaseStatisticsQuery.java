package org.chancery.features.reports.engine.statistics;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.reports.api.DurationHistogram;
import org.chancery.features.reports.api.DurationHistogram.Bucket;
import org.chancery.features.reports.api.StatisticsService.ClosedCases;
import org.chancery.features.reports.api.StatisticsService.OpenCases;
import org.chancery.features.reports.api.StatisticsService.Period;

/** Counts cases by their status against the promised deadline, which the legal clock stores in {@code CH_CASE}. */
record CaseStatisticsQuery(Connection connection, StatisticsScope scope) {

    private static final String OPEN = """
            select SERVICE_, count(case when STANDING_ = 'on time' then 1 end),
                count(case when STANDING_ = 'at risk' then 1 end), count(case when STANDING_ = 'late' then 1 end),
                count(case when STANDING_ = 'paused' then 1 end), count(case when STANDING_ = 'none' then 1 end)
            from (select SERVICE_, case
                    when CLOCK_STOPPED_AT_ is not null then 'none'
                    when PROMISED_AT_ < PAUSED_AT_ then 'late'
                    when PAUSED_AT_ is not null then 'paused'
                    when PROMISED_AT_ is null then 'none'
                    when PROMISED_AT_ < ? then 'late'
                    when AT_RISK_AT_ <= ? then 'at risk'
                    else 'on time' end as STANDING_
                from CH_CASE c where ENDED_AT_ is null%s) s
            group by SERVICE_ order by SERVICE_""";

    private static final String MILLIS = DurationBuckets.nonNegative("ENDED_AT_ - STARTED_AT_");

    /** The deadline is that of the case's last clock. A case is also late if an earlier clock closed late. */
    private static final String CLOSED = """
            select SERVICE_,
                count(case when coalesce(CLOCK_STOPPED_AT_, ENDED_AT_) <= PROMISED_AT_ and CLOSED_LATE_AT_ is null then 1 end),
                count(case when coalesce(CLOCK_STOPPED_AT_, ENDED_AT_) > PROMISED_AT_ or CLOSED_LATE_AT_ is not null then 1 end),
                count(*), %1$s, max(%2$s)
            from CH_CASE c where ENDED_AT_ >= ? and ENDED_AT_ < ?%3$s
            group by SERVICE_, %1$s""";

    List<OpenCases> countOpen(Instant now) {
        List<Object> values = new ArrayList<>(List.of(now, now));
        String sql = OPEN.formatted(scope.caseCondition(values));
        return Jdbc.query(
                connection,
                sql,
                row -> new OpenCases(
                        row.getString(1),
                        row.getLong(2),
                        row.getLong(3),
                        row.getLong(4),
                        row.getLong(5),
                        row.getLong(6)),
                values.toArray());
    }

    List<ClosedCases> countClosed(Period period) {
        List<Object> values = new ArrayList<>(List.of(period.from(), period.until()));
        String sql = CLOSED.formatted(DurationBuckets.bucketOf(MILLIS), MILLIS, scope.caseCondition(values));
        return StatisticsMerger.mergeClosed(EngineTransaction.of(connection)
                .projection()
                .query(projection -> Jdbc.query(projection, sql, CaseStatisticsQuery::mapBucket, values.toArray()))
                .stream());
    }

    private static ClosedCases mapBucket(ResultSet row) throws SQLException {
        long inTime = row.getLong(2);
        long late = row.getLong(3);
        Bucket bucket = new Bucket((int) row.getDouble(5), row.getLong(4), row.getLong(6));
        return new ClosedCases(
                row.getString(1), inTime, late, bucket.count() - inTime - late, new DurationHistogram(List.of(bucket)));
    }
}
