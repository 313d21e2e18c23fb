package org.chancery.features.city.console.importer;

import java.util.List;
import java.util.Locale;
import org.chancery.console.shell.CsvBuilder;
import org.chancery.console.shell.MessageBundles;
import org.chancery.features.city.importer.ImportReport.RowProblem;

/** Lists all objects that an import skips, as CSV in the user's language. */
public final class SkippedObjectsCsv {

    /** The message keys of the headings. */
    static final List<String> COLUMNS = List.of(
            "city.import.column.row", "city.import.column.id", "city.import.column.name", "city.import.column.problem");

    private SkippedObjectsCsv() {}

    public static byte[] toBytes(List<RowProblem> problems, MessageBundles texts, Locale locale) {
        CsvBuilder csv = new CsvBuilder()
                .row(COLUMNS.stream()
                        .map(key -> texts.getTranslation(key, locale))
                        .toArray());
        for (RowProblem problem : problems) {
            csv.row(
                    problem.row(),
                    problem.source().id(),
                    problem.source().name(),
                    texts.getTranslation(
                            problem.cause().messageKey(),
                            locale,
                            problem.cause().detail()));
        }
        return csv.toBytes();
    }
}
