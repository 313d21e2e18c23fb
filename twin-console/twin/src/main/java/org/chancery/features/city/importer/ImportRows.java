package org.chancery.features.city.importer;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.chancery.features.city.importer.ImportReport.RowProblem;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.NgsiService;
import org.locationtech.jts.geom.CoordinateFilter;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.GeometryFactory;
import org.locationtech.jts.operation.valid.IsValidOp;
import org.locationtech.jts.operation.valid.TopologyValidationError;
import org.locationtech.jts.simplify.TopologyPreservingSimplifier;

/** Collects a file's entities, with their locations converted and checked, and the problems of the other rows. */
final class ImportRows {

    static final GeometryFactory GEOMETRIES = new GeometryFactory();

    /** The range of tolerances for simplifying a long outline, in degrees: from 10 cm to 100 m. */
    private static final double MIN_TOLERANCE = 1e-6;

    private static final double MAX_TOLERANCE = 1e-3;

    record Row(RowSource source, CityEntity entity) {}

    final Map<String, Row> byId = new LinkedHashMap<>();
    final List<RowProblem> problems = new ArrayList<>();

    private final CityFile.Limits limits;
    private CoordinateSystem system;
    private long positions;

    ImportRows(CityFile.Limits limits, CoordinateSystem system) {
        this.limits = limits;
        this.system = system;
    }

    /** Sets the coordinate system of the rows that follow. */
    void useSystem(String name) {
        system = CoordinateSystem.parse(name);
    }

    /** @param parser returns an entity with the file's coordinates, or throws {@link CityImportException} */
    void add(RowSource source, Supplier<CityEntity> parser) {
        try {
            CityEntity entity = parser.get();
            Row row = new Row(
                    source,
                    entity.location()
                            .map(this::convert)
                            .map(entity::withLocation)
                            .orElse(entity));
            Row earlier = byId.putIfAbsent(entity.id(), row);
            if (earlier != null) {
                throw new CityImportException("duplicate", earlier.source().row());
            }
        } catch (CityImportException problem) {
            skip(source, problem);
        }
        limits.checkPositions(positions);
        checkCount(byId.size() + problems.size());
    }

    void skip(RowSource source, CityImportException reason) {
        problems.add(new RowProblem(source, reason));
    }

    static void checkCount(int entities) {
        if (entities > NgsiService.MAX_ENTITIES) {
            throw new CityImportException("too-many", NgsiService.MAX_ENTITIES);
        }
    }

    private Geometry convert(Geometry original) {
        positions += original.getNumPoints();
        Geometry geometry = original.copy();
        geometry.apply((CoordinateFilter) position -> position.setCoordinate(system.toWgs84(position)));
        geometry.geometryChanged();
        if (geometry.isEmpty() || geometry.getGeometryType().equals(Geometry.TYPENAME_GEOMETRYCOLLECTION)) {
            throw new CityImportException("geometry", geometry.toText());
        }
        TopologyValidationError error = new IsValidOp(geometry).getValidationError();
        if (error != null) {
            throw new CityImportException(
                    "geometry", error.getMessage() + " at " + error.getCoordinate().x + ", " + error.getCoordinate().y);
        }
        for (double tolerance = MIN_TOLERANCE; geometry.getNumPoints() > NgsiService.MAX_POSITIONS; tolerance *= 2) {
            if (tolerance > MAX_TOLERANCE) {
                throw new CityImportException("too-detailed", NgsiService.MAX_POSITIONS);
            }
            geometry = TopologyPreservingSimplifier.simplify(geometry, tolerance);
        }
        return geometry;
    }
}
