package org.chancery.features.reports.engine.processmining;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.chancery.engine.spi.cases.CaseLeafIndex;
import org.chancery.engine.spi.cases.EngineTransaction;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.reports.api.StatisticsService.Period;
import org.chancery.features.reports.engine.statistics.StatisticsScope;

/**
 * Finds ended cases and their ledger entries, using the database as an index of the ledger.
 *
 * @param definitions the process definition ids; at least one
 */
record EndedCaseQuery(List<String> definitions, Period period, StatisticsScope scope) {

    record EndedCase(long at, String number, String pseudonym, List<Long> entries) {}

    private record Row(long at, String number, String root) {}

    long count(Connection connection) {
        List<Object> values = new ArrayList<>();
        String sql = "select count(*)" + fromClause(period.from().toEpochMilli(), values);
        return EngineTransaction.of(connection)
                .projection()
                .query(projection -> Jdbc.query(projection, sql, row -> row.getLong(1), values.toArray()))
                .getFirst();
    }

    /** Returns the page after the case with this end time and number. */
    List<EndedCase> pageAfter(Connection connection, long at, String number, int size) {
        List<Object> values = new ArrayList<>();
        String sql = "select ENDED_AT_, NUMBER_, ROOT_ID_" + fromClause(at, values)
                + " and (ENDED_AT_ > ? or NUMBER_ > ?) order by ENDED_AT_, NUMBER_ limit " + size;
        values.addAll(List.of(at, number));
        CaseLeafIndex leaves = EngineTransaction.of(connection).leaves();
        return EngineTransaction.of(connection)
                .projection()
                .query(projection -> Jdbc.query(
                        projection,
                        sql,
                        row -> new Row(row.getLong(1), row.getString(2), row.getString(3)),
                        values.toArray()))
                .stream()
                .map(row -> new EndedCase(
                        row.at(),
                        row.number(),
                        leaves.pseudonym(row.root()).orElse(""),
                        leaves.findByCase(row.number())))
                .toList();
    }

    private String fromClause(long millis, List<Object> values) {
        values.addAll(List.of(millis, period.until()));
        values.addAll(definitions);
        return " from CH_CASE c where ENDED_AT_ >= ? and ENDED_AT_ < ? and DEFINITION_ID_ in ("
                + String.join(", ", Collections.nCopies(definitions.size(), "?")) + ")" + scope.caseCondition(values);
    }
}
