package org.chancery.features.city.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.locationtech.jts.geom.Coordinate;

class CoordinateSystemTest {

    /** The projected values are from PROJ's {@code cs2cs}, and the GCJ-02 one from the npm package {@code coordtransform}. */
    @ParameterizedTest
    @CsvSource({
        "wgs 84, 112.9, 28.2",
        "urn:ogc:def:crs:OGC:1.3:CRS84, 112.9, 28.2",
        "CGCS2000, 112.9, 28.2",
        "GCJ-02, 112.90540096958655, 28.19646228262873",
        "urn:ogc:def:crs:EPSG::4547, 391998.673, 3121095.911",
        "EPSG:4526, 38391998.673, 3121095.911",
        "EPSG:4497, 19686560.418, 3122068.042",
        "EPSG:4508, 686560.418, 3122068.042",
        "EPSG:32649, 686485.793, 3120819.215"
    })
    void convertsToTheCentimetreAndRecognisesSwappedAxes(String name, double x, double y) {
        CoordinateSystem system = CoordinateSystem.parse(name);

        assertThat(system.toWgs84(new Coordinate(x, y))).isEqualTo(new Coordinate(112.9, 28.2));
        assertThatThrownBy(() -> system.toWgs84(new Coordinate(y, x))).hasMessageStartingWith("swapped");
    }

    @ParameterizedTest
    @ValueSource(strings = {"EPSG:3857", "urn:ogc:def:crs:EPSG::3857", "EPSG:900913"})
    void convertsWebMercatorToTheCentimetre(String name) {
        assertThat(CoordinateSystem.parse(name).toWgs84(new Coordinate(12567970.511, 3274212.694)))
                .isEqualTo(new Coordinate(112.9, 28.2));
    }

    @ParameterizedTest
    @CsvSource({
        "EPSG:3857, 12567970, 32742126",
        "WGS84, 391998, 3121095",
        "EPSG:4547, 112.9, 28.2",
        "EPSG:4547, 38391998, 3121095",
        "GCJ-02, 13.4, 52.5",
        "WGS84, NaN, 1"
    })
    void rejectsAPositionOfAnotherSystem(String name, double x, double y) {
        assertThatThrownBy(() -> CoordinateSystem.parse(name).toWgs84(new Coordinate(x, y)))
                .hasMessageStartingWith("out-of-range");
    }

    @ParameterizedTest
    @ValueSource(strings = {"BD-09", "EPSG:2435", "+proj=none", "+proj=longlat +nadgrids=/etc/passwd"})
    void rejectsAnUnknownSystem(String name) {
        assertThatThrownBy(() -> CoordinateSystem.parse(name)).hasMessage("unknown-crs: " + name);
    }
}
