package org.chancery.features.city.importer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.Geometry;

/**
 * Reads extracts of a square from (0, 0) to (9, 9). The node {@code 1XY} is at that position, and nodes from 200 on are
 * not in the file. A street runs through the west.
 */
class OsmBaseMapMapperTest {

    private static final String STREET = way(1, "highway=residential", 111, 113, 115, 117);
    private static final int MISSING = 999;

    @Test
    void waterParksRailwaysAboveGroundAndNamedWalkwaysAreImportedWithTheirNames() {
        ImportRows rows = read(
                way(2, "natural=water name=Pond", 155, 165, 166, 155),
                way(3, "leisure=park name=Green", 122, 132, 133, 122),
                way(4, "waterway=river", 170, 179),
                way(5, "railway=rail", 180, 189, MISSING),
                way(6, "railway=subway tunnel=yes", 140, 149),
                way(7, "railway=abandoned", 130, 139),
                way(8, "highway=pedestrian name=Mall", 120, 129),
                way(9, "highway=footway", 110, 119));

        assertThat(imported(rows))
                .containsExactly("Water Pond", "Park Green", "Water osm-w4", "Railway osm-w5", "Walkway Mall");
        assertThat(skipped(rows)).isEmpty();
    }

    @Test
    void districtsAreTheLargestUnitsThatDivideTheCity() {
        ImportRows rows = read(
                way(2, "", 100, 190, 199, 109, 100),
                way(3, "", 100, 150, 159, 109, 100),
                way(4, "", 150, 190, 199, 159, 150),
                way(5, "", 100, 150, 154, 104, 100),
                way(6, "", 104, 154, 159, 109, 104),
                boundary(10, "Country", 2, MISSING),
                boundary(11, "City", 5, 2),
                boundary(12, "West", 6, 3),
                boundary(13, "East", 6, 4),
                boundary(14, "Southwest", 8, 5),
                boundary(15, "Northwest", 8, 6));

        assertThat(imported(rows)).containsExactly("District West", "District East");
        assertThat(skipped(rows))
                .containsExactly(
                        "Country other-level", "City other-level", "Southwest other-level", "Northwest other-level");
        assertThat(rows.problems).noneMatch(problem -> problem.cause().isError());
    }

    @Test
    void levelThatMissesTheStreetsGivesNoDistricts() {
        ImportRows rows = read(
                way(2, "", 170, 190, 192, 170),
                way(3, "", 177, 197, 199, 177),
                way(4, "boundary=administrative admin_level=9 name=Town", 100, 150, 159, 109, 100),
                boundary(10, "Village", 8, 2),
                boundary(11, "Hamlet", 8, 3));

        assertThat(imported(rows)).containsExactly("District Town");
    }

    @Test
    void boundaryWithAnOpenRingIsAnError() {
        ImportRows rows = read(way(2, "", 100, 150, 159, 109), boundary(10, "Open", 6, 2));

        assertThat(skipped(rows)).containsExactly("Open not-closed");
        assertThat(rows.problems).allMatch(problem -> problem.cause().isError());
    }

    @Test
    void cutDistrictLiesAwayFromTheBordersOfOthers() {
        ImportRows rows = read(
                way(2, "", MISSING, 171, 174),
                way(3, "", 174, 178, MISSING),
                way(4, "", 174, 184, MISSING),
                boundary(10, "Large", 6, 2, 3, MISSING),
                boundary(11, "Southeast", 6, 2, 4, MISSING),
                boundary(12, "Northeast", 6, 3, 4, MISSING));

        assertCovers(rows, "District:osm-r10", new Envelope(0, 7, 0, 9));
        assertCovers(rows, "District:osm-r11", new Envelope(7, 9, 0, 4));
        assertCovers(rows, "District:osm-r12", new Envelope(7, 9, 4, 9));
    }

    @Test
    void twoCutDistrictsNeedACentreToTellTheirSides() {
        String border = way(2, "", 130, 139);
        String west = boundary(10, "West", 6, 2, MISSING);
        String east = boundary(11, "East", 6, 2, MISSING);

        assertThat(skipped(read(border, west, east))).containsExactly("West incomplete", "East incomplete");

        ImportRows rows = read(border, west, east.replaceFirst(">", "><member type='node' ref='166' role='label'/>"));
        assertCovers(rows, "District:osm-r10", new Envelope(0, 3, 0, 9));
        assertCovers(rows, "District:osm-r11", new Envelope(3, 9, 0, 9));
    }

    @Test
    void districtWithoutABorderInTheFileCoversTheExtractIfItsCentreIsThere() {
        ImportRows rows = read(
                boundary(10, "Far", 6, MISSING),
                boundary(11, "Here", 6, MISSING).replaceFirst(">", "><member type='node' ref='166' role='label'/>"));

        assertCovers(rows, "District:osm-r11", new Envelope(0, 9, 0, 9));
        assertThat(skipped(rows)).containsExactly("Far incomplete");
    }

    @Test
    void seaIsTheSideOfTheCoastWithoutStreetsAndHasIslands() {
        ImportRows rows = read(
                way(2, "natural=coastline", MISSING, 131, 135),
                way(3, "natural=coastline", 135, 138, MISSING),
                way(4, "natural=coastline", 155, 165, 166, 156, 155));

        assertThat(place(rows, "Water:osm-w2").getEnvelopeInternal()).isEqualTo(new Envelope(3, 9, 0, 9));
        assertThat(place(rows, "Water:osm-w2").getArea()).isEqualTo(6 * 9 - 1);
    }

    @Test
    void cutRiverLiesBetweenItsBanks() {
        ImportRows rows = read(way(2, "natural=water", 140, 149, MISSING, 169, 160, MISSING, 140));

        assertCovers(rows, "Water:osm-w2", new Envelope(4, 6, 0, 9));
    }

    @Test
    void outlineThatEndsFarFromTheEdgeOrCrossesItselfIsNotGuessed() {
        ImportRows rows = read(
                way(2, "natural=coastline name=Bay", 150, 155),
                way(3, "leisure=park name=Knot", 160, 184, 164, 180, MISSING, 160));

        assertThat(imported(rows)).isEmpty();
        assertThat(skipped(rows)).containsExactly("Knot incomplete", "Bay coast");
    }

    private static void assertCovers(ImportRows rows, String id, Envelope rectangle) {
        assertThat(place(rows, id).getEnvelopeInternal()).isEqualTo(rectangle);
        assertThat(place(rows, id).getArea()).isEqualTo(rectangle.getArea());
    }

    private static Geometry place(ImportRows rows, String id) {
        assertThat(rows.byId).containsKey("urn:ngsi-ld:" + id);
        return rows.byId.get("urn:ngsi-ld:" + id).entity().location().orElseThrow();
    }

    private static List<String> imported(ImportRows rows) {
        return rows.byId.values().stream()
                .map(ImportRows.Row::entity)
                .filter(entity -> !entity.type().equals("Road"))
                .map(entity -> entity.type() + " " + entity.name("en"))
                .toList();
    }

    private static List<String> skipped(ImportRows rows) {
        return rows.problems.stream()
                .map(problem -> problem.source().name() + " "
                        + problem.cause().getMessage().split(":")[0])
                .toList();
    }

    private static ImportRows read(String... elements) {
        String nodes = IntStream.range(0, 100)
                .mapToObj(i -> "<node id='%d' lon='%d' lat='%d'/>".formatted(100 + i, i / 10, i % 10))
                .collect(Collectors.joining());
        byte[] xml = ("<osm><bounds minlon='0' minlat='0' maxlon='9' maxlat='9'/>" + nodes + STREET
                        + String.join("", elements) + "</osm>")
                .getBytes(UTF_8);
        return new CityFile("a.osm", () -> new ByteArrayInputStream(xml), "", "", CityFile.Limits.UPLOAD).read();
    }

    private static String way(int id, String tags, int... nodes) {
        return element("way", id, tags, "<nd ref='%d'/>", nodes);
    }

    private static String boundary(int id, String name, int level, int... ways) {
        String tags = "type=boundary boundary=administrative name=" + name + " admin_level=" + level;
        return element("relation", id, tags, "<member type='way' ref='%d' role='outer'/>", ways);
    }

    private static String element(String kind, int id, String tags, String part, int... parts) {
        return "<%s id='%d'>".formatted(kind, id)
                + IntStream.of(parts).mapToObj(part::formatted).collect(Collectors.joining())
                + tags.replaceAll("(\\w+)=(\\w+)", "<tag k='$1' v='$2'/>")
                + "</" + kind + ">";
    }
}
