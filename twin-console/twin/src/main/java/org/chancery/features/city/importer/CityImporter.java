package org.chancery.features.city.importer;

import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.features.city.importer.ImportReport.RowProblem;
import org.chancery.features.city.importer.ImportRows.Row;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.ImportBatchResult;
import org.chancery.features.city.twin.ImportBatchResult.Change;
import org.chancery.features.city.twin.ImportBatchResult.EntityOutcome;
import org.chancery.features.city.twin.NgsiService;
import org.chancery.features.city.twin.ngsi.NgsiVocabulary;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.Geometry;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Imports one file in two steps: {@link #preview} checks every row and changes nothing, and {@link #apply} writes the
 * valid rows in batches. Ids come from the file, so repeating an import updates or completes it. Not thread-safe.
 */
public final class CityImporter {

    /** A place this far from the rest of the city has wrong coordinates: about 500 km. */
    private static final double MAX_DISTANCE_DEGREES = 5;

    private static final int MAX_BATCH_BYTES = NgsiService.MAX_BODY_BYTES / 2;

    /** Sends a POST request to the NGSI-LD API, and throws unless the status is 200. */
    public interface Endpoint {

        /** @param target the path and query after {@link NgsiService#ROOT} */
        JsonNode post(String target, byte[] json);

        /** Returns the endpoint of this node. */
        static Endpoint of(NgsiService ngsi, Actor actor) {
            return (target, json) -> {
                var response = ngsi.handle(actor, NgsiService.Request.json("POST", target, json));
                JsonNode body = JsonMapper.shared().readTree(response.body());
                if (response.status() != 200) {
                    throw new CityImportException(
                            "rejected", body.path("detail").asString());
                }
                return body;
            };
        }
    }

    /** Is called after each batch. */
    public interface ProgressListener {
        void onProgress(int done, int total);
    }

    private final Endpoint endpoint;
    private final ImportRows rows;

    /** The change of each valid row, by entity id. */
    private final Map<String, Change> changes = new LinkedHashMap<>();

    /** The entities that each row needs and the city lacks. */
    private final Map<String, List<String>> missingLinks = new HashMap<>();

    private CityImporter(Endpoint endpoint, ImportRows rows) {
        this.endpoint = endpoint;
        this.rows = rows;
    }

    /** @throws CityImportException if the file as a whole is unusable */
    public static CityImporter preview(CityFile file, Endpoint endpoint, ProgressListener progress) {
        CityImporter importer = new CityImporter(endpoint, file.read());
        List<Row> all = importer.rows.byId.values().stream() // districts first, so that the other rows can join them
                .sorted(Comparator.comparing(row -> !row.entity().type().equals(CityVocabulary.DISTRICT)))
                .toList();
        if (all.isEmpty() && importer.rows.problems.isEmpty()) {
            throw new CityImportException("empty", "");
        }
        importer.send(all, true, progress).ifPresent(city -> {
            importer.rejectDistantRows(city.centre());
            importer.rejectBrokenLinks();
            if (Collections.frequency(importer.changes.values(), Change.CREATED) > city.capacity()) {
                throw new CityImportException("too-many", NgsiService.MAX_ENTITIES);
            }
        });
        return importer;
    }

    /** Writes the new and updated entities. If it throws, the earlier batches remain. */
    public ImportReport apply(ProgressListener progress) {
        send(
                validRows()
                        .filter(row -> changes.get(row.entity().id()) != Change.UNCHANGED)
                        .toList(),
                false,
                progress);
        return report();
    }

    public ImportReport report() {
        SortedMap<String, Map<Change, Long>> counts = new TreeMap<>();
        Envelope extent = new Envelope();
        validRows().map(Row::entity).forEach(entity -> {
            counts.computeIfAbsent(entity.type(), none -> new EnumMap<>(Change.class))
                    .merge(changes.get(entity.id()), 1L, Long::sum);
            entity.location().map(Geometry::getEnvelopeInternal).ifPresent(extent::expandToInclude);
        });
        Comparator<String> numerically = Comparator.comparing(String::length).thenComparing(Comparator.naturalOrder());
        Set<List<Object>> listed = new HashSet<>(); // one way can give many roads, or a building and a school
        return new ImportReport(
                counts,
                rows.problems.stream()
                        .filter(problem -> listed.add(
                                List.of(problem.source(), problem.cause().getMessage())))
                        .sorted(Comparator.comparing(RowProblem::row, numerically))
                        .toList(),
                extent);
    }

    /** Returns the locations of the valid rows, in WGS 84. */
    public List<Geometry> locations() {
        return validRows().flatMap(row -> row.entity().location().stream()).toList();
    }

    private Stream<Row> validRows() {
        return changes.keySet().stream().map(rows.byId::get);
    }

    /** @return the last response; empty if there was nothing to send */
    private Optional<ImportBatchResult> send(List<Row> all, boolean preview, ProgressListener progress) {
        ImportBatchResult result = null;
        for (int done = 0; done < all.size(); ) {
            byte[] batch = encodeBatch(all.subList(done, Math.min(all.size(), done + NgsiService.MAX_BATCH_SIZE)));
            result = JsonMapper.shared()
                    .treeToValue(
                            endpoint.post("/entityOperations/import?preview=" + preview, batch),
                            ImportBatchResult.class);
            for (EntityOutcome outcome : result.outcomes()) {
                record(all.get(done++), outcome);
            }
            progress.onProgress(done, all.size());
        }
        return Optional.ofNullable(result);
    }

    /** Encodes as many of the first rows as fit in a request. */
    private static byte[] encodeBatch(List<Row> candidates) {
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        for (int i = 0; i < candidates.size() && json.size() < MAX_BATCH_BYTES; i++) {
            json.write(i == 0 ? '[' : ',');
            json.writeBytes(JsonMapper.shared()
                    .writeValueAsBytes(NgsiVocabulary.toJson(candidates.get(i).entity())));
        }
        json.write(']');
        return json.toByteArray();
    }

    private void record(Row row, EntityOutcome outcome) {
        changes.put(row.entity().id(), outcome.change());
        if (outcome.error().equals(ImportBatchResult.UNKNOWN_TYPE)) {
            reject(row, "unknown-type", row.entity().type());
        } else if (outcome.change() == Change.REJECTED) {
            reject(row, "rejected", outcome.error().replace("SHACL validation failed: ", ""));
        }
        List<String> nextRoads = row.entity().links(CityVocabulary.NEXT_ROADS); // may lie outside an extract
        missingLinks.put(
                row.entity().id(),
                outcome.unknownLinks().stream()
                        .filter(id -> !nextRoads.contains(id))
                        .toList());
    }

    /** Rejects the rows that refer to nothing, or to a rejected row. */
    private void rejectBrokenLinks() {
        Map<String, List<String>> referrers = new HashMap<>();
        missingLinks.forEach((id, targets) -> targets.forEach(target ->
                referrers.computeIfAbsent(target, none -> new ArrayList<>()).add(id)));
        Deque<String> absent = new ArrayDeque<>(referrers.keySet());
        absent.removeIf(changes::containsKey);
        while (!absent.isEmpty()) {
            String target = absent.pop();
            for (String id : referrers.getOrDefault(target, List.of())) {
                if (changes.containsKey(id)) {
                    reject(rows.byId.get(id), "unknown-link", target);
                    absent.add(id);
                }
            }
        }
    }

    /** Finds swapped axes where both orders are valid positions, as in Europe. */
    private void rejectDistantRows(List<Double> cityCentre) {
        List<Row> located = validRows()
                .filter(row -> row.entity().location().isPresent())
                .sorted(Comparator.comparing(CityImporter::position))
                .toList();
        if (located.isEmpty()) {
            return;
        }
        Coordinate centre = cityCentre.isEmpty()
                ? position(located.get(located.size() / 2))
                : new Coordinate(cityCentre.getFirst(), cityCentre.getLast());
        for (Row row : located) {
            Stream.of(row.entity().location().orElseThrow().getCoordinates())
                    .filter(at -> at.distance(centre) > MAX_DISTANCE_DEGREES)
                    .findFirst()
                    .ifPresent(at -> reject(
                            row,
                            new Coordinate(at.y, at.x).distance(centre) <= MAX_DISTANCE_DEGREES ? "swapped" : "distant",
                            at.x + ", " + at.y));
        }
    }

    private static Coordinate position(Row row) {
        return row.entity().location().orElseThrow().getCoordinate();
    }

    private void reject(Row row, String code, String detail) {
        changes.remove(row.entity().id());
        rows.problems.add(new RowProblem(row.source(), new CityImportException(code, detail)));
    }
}
