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
 * @param extent of the accepted entities, in WGS 84
 */
public record ImportReport(SortedMap<String, Map<Change, Long>> counts, List<RowProblem> problems, Envelope extent) {

    /** @param row a line or feature number, or the id of an element in the file */
    public record RowProblem(String row, CityImportException cause) {}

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
