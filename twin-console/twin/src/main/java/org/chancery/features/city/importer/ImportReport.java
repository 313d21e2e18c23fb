package org.chancery.features.city.importer;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.chancery.features.city.twin.ImportBatchResult.Change;
import org.locationtech.jts.geom.Envelope;

/**
 * What an import would change, or has changed.
 *
 * @param counts the number of entities by type and change, without rejected ones
 * @param problems the skipped objects, each once
 * @param extent of the accepted entities, in WGS 84
 */
public record ImportReport(SortedMap<String, Map<Change, Long>> counts, List<RowProblem> problems, Envelope extent) {

    /** An object that is not imported, and the reason. */
    public record RowProblem(RowSource source, CityImportException cause) {

        public String row() {
            return source.row();
        }
    }

    /** Returns whether an object is skipped because it is invalid, which the user must accept. */
    public boolean hasErrors() {
        return problems.stream().anyMatch(problem -> problem.cause().isError());
    }

    public long count(String type, Change change) {
        return counts.getOrDefault(type, Map.of()).getOrDefault(change, 0L);
    }

    /** Returns the number of new and updated entities. */
    public long changes() {
        return counts.keySet().stream()
                .mapToLong(type -> count(type, Change.CREATED) + count(type, Change.UPDATED))
                .sum();
    }
}
