package org.chancery.engine.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.engine.AuditReport.Difference;

/**
 * The differences found so far between the live database and the ledger.
 *
 * @param rows the first rows that differ
 * @param shapes tables and columns that exist on only one side or cannot be read
 * @param differing the total number of rows that differ
 */
record Found(List<WrongRow> rows, List<Difference> shapes, long differing) {

    static final Found NOTHING = new Found(List.of(), List.of(), 0);

    Found {
        rows = List.copyOf(rows);
        shapes = List.copyOf(shapes);
    }

    List<Difference> differences() {
        List<Difference> all = new ArrayList<>(shapes);
        rows.forEach(row -> all.addAll(row.cells()));
        return all;
    }

    long count() {
        return differing + shapes.size();
    }

    /** Returns the table and key or column of each difference. Safe to log: no values and no injected keys. */
    List<String> names() {
        Stream<String> strange = shapes.stream().map(shape -> shape.table() + " " + shape.column());
        return Stream.concat(strange, rows.stream().map(WrongRow::named).map(row -> row.table() + " " + row.key()))
                .toList();
    }

    /** Returns a copy without the restored rows. */
    Found without(List<WrongRow> restored) {
        return new Found(
                rows.stream().filter(row -> !restored.contains(row)).toList(), shapes, differing - restored.size());
    }
}
