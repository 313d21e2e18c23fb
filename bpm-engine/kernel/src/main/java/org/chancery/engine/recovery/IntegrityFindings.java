package org.chancery.engine.recovery;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.engine.api.integrity.AuditReport.Difference;

/**
 * The differences found so far between the live database and the ledger.
 *
 * @param rows the first rows that differ
 * @param schemaDifferences tables and columns that exist on only one side or cannot be read
 * @param differingRows the total number of rows that differ
 */
record IntegrityFindings(List<DivergentRow> rows, List<Difference> schemaDifferences, long differingRows) {

    static final IntegrityFindings NONE = new IntegrityFindings(List.of(), List.of(), 0);

    IntegrityFindings {
        rows = List.copyOf(rows);
        schemaDifferences = List.copyOf(schemaDifferences);
    }

    List<Difference> differences() {
        List<Difference> all = new ArrayList<>(schemaDifferences);
        rows.forEach(row -> all.addAll(row.cells()));
        return all;
    }

    long count() {
        return differingRows + schemaDifferences.size();
    }

    /** Returns the table and key or column of each difference. Safe to log: no values and no injected keys. */
    List<String> loggableNames() {
        Stream<String> schemaNames =
                schemaDifferences.stream().map(difference -> difference.table() + " " + difference.column());
        return Stream.concat(
                        schemaNames,
                        rows.stream().map(DivergentRow::toPublicRow).map(row -> row.table() + " " + row.key()))
                .toList();
    }

    /** Returns a copy without the restored rows. */
    IntegrityFindings without(List<DivergentRow> restored) {
        return new IntegrityFindings(
                rows.stream().filter(row -> !restored.contains(row)).toList(),
                schemaDifferences,
                differingRows - restored.size());
    }
}
