package org.chancery.features.city.importer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.chancery.engine.api.Actor;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityState;
import org.chancery.features.city.twin.ImportBatchResult.Change;
import org.chancery.features.city.twin.NgsiService;
import org.chancery.features.city.twin.ngsi.NgsiBrokerFixture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.locationtech.jts.geom.Coordinate;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.GeometryFactory;
import org.locationtech.jts.geom.Polygon;

/** Imports files into a real journal, through the NGSI-LD broker. */
class CityImporterTest {

    private static final Actor ADMIN = new Actor("gao", "it", Set.of(Actor.Role.ADMINISTRATOR), Set.of());
    private static final CityImporter.ProgressListener QUIET = (done, total) -> {};
    private static final String TRIANGLE = "[[[13,52],[13.1,52],[13,52.1],[13,52]]]";
    private static final String NETWORK = """
    <net>
      <location netOffset="-686000,-3120000" projParameter="+proj=utm +zone=49 +datum=WGS84"/>
      <edge id=":j" function="internal"><lane id=":j_0" speed="9" length="1" shape="0,0 1,1"/></edge>
      <edge id="a#1"><lane id="a#1_0" speed="13.89" length="99" shape="400,800 485.793,819.215"/></edge>
      <edge id="b"><lane id="b_0" allow="bus" speed="50" length="99" shape="486,820,3 600,900,3"/></edge>
      <edge id="path"><lane id="path_0" allow="pedestrian" speed="2" length="9" shape="0,0 9,9"/></edge>
      <connection from="a#1" to="b" fromLane="0" toLane="0" tl="j" linkIndex="0"/>
    </net>""";

    private NgsiBrokerFixture city;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        city = new NgsiBrokerFixture(directory);
    }

    @AfterEach
    void stop() throws Exception {
        city.close();
    }

    @Test
    void openStreetMapGivesBuildingsAndRoadsBetweenJunctions() throws IOException {
        CityImporter importer = preview("block.osm", resource("block.osm"));
        assertThat(state().entities()).as("after the preview").isEmpty();
        assertThat(problems(importer)).containsExactly("way/27 incomplete: node/99");

        assertThat(importer.apply(QUIET).changes()).isEqualTo(9);

        assertThat(entity("Building:osm-w23").value("streetAddress")).contains("磨坊巷4号");
        assertThat(entity("Building:osm-w23").value("height")).contains(12.0);
        assertThat(((Polygon) entity("Building:osm-r30").location().orElseThrow()).getNumInteriorRing())
                .isOne();
        CityEntity road = entity("Road:osm-w20-1");
        assertThat(road.name("en")).isEqualTo("Mill Lane");
        assertThat(road.value("speedLimit").orElseThrow()).hasToString("48");
        assertThat(road.links("signal")).containsExactly(entity("Signal:osm-n2").id());
        assertThat(road.links("nextRoads"))
                .containsExactly(
                        entity("Road:osm-w20-2").id(), entity("Road:osm-w21-2").id());
    }

    @Test
    void importingAgainUpdatesWhatChangedAndKeepsWhatUsersAdded() throws IOException {
        preview("block.osm", resource("block.osm")).apply(QUIET);
        city.twin.describe(List.of(entity("Building:osm-w23").withProperty("use", "public")));

        ImportReport same = preview("block.osm.pbf", resource("block.osm.pbf")).report();
        String raised = new String(resource("block.osm"), UTF_8).replace("levels\" v=\"4", "levels\" v=\"5");
        ImportReport changed =
                preview("block.osm.gz", gzip(raised.getBytes(UTF_8))).apply(QUIET);

        assertThat(same.changes()).isZero();
        assertThat(same.count("Road", Change.UNCHANGED)).isEqualTo(5);
        assertThat(changed.changes()).isOne();
        assertThat(state().entities()).hasSize(9);
        assertThat(entity("Building:osm-w23").value("height")).contains(15.0);
        assertThat(entity("Building:osm-w23").value("use")).contains("public");
        assertThat(city.broker
                        .authorship(ADMIN, entity("Building:osm-w23").id())
                        .last()
                        .orElseThrow()
                        .by())
                .isEqualTo("gao");
    }

    @Test
    void objectJoinsADistrictFromTheSameFile() {
        String file = collection("Building", "Polygon", TRIANGLE, TRIANGLE)
                .replace("2,\"properties\":{\"type\":\"Building", "2,\"properties\":{\"type\":\"District");

        preview("a.json", file).apply(QUIET);

        assertThat(entity("Building:1").links("district"))
                .containsExactly(entity("District:2").id());
        assertThat(preview("a.json", file).report().changes()).isZero();
    }

    @Test
    void movedObjectChangesItsDistrictUnlessThatWasChosenExplicitly() {
        preview("a.json", collection("District", "Polygon", TRIANGLE, TRIANGLE.replace("13", "14")))
                .apply(QUIET);
        preview("a.csv", """
    type,id,longitude,latitude,district
    Lamp,moved,13.01,52.01,
    Lamp,outside,13.01,52.01,
    Lamp,chosen,13.01,52.01,2
    """).apply(QUIET);

        preview("a.csv", """
    type,id,longitude,latitude
    Lamp,moved,14.01,52.01
    Lamp,outside,15,52
    Lamp,chosen,13.02,52.01
    """).apply(QUIET);

        assertThat(entity("Lamp:moved").links("district"))
                .containsExactly(entity("District:2").id());
        assertThat(entity("Lamp:outside").links("district")).isEmpty();
        assertThat(entity("Lamp:chosen").links("district"))
                .containsExactly(entity("District:2").id());
    }

    @Test
    void importCannotBreakACorridorUntilThatIsDeleted() {
        String detector = "type,id,longitude,latitude,observes\nDetector,d1,113,28,%s\n";
        preview("a.osm", mainRoadWith("")).apply(QUIET);
        preview("a.csv", detector.formatted("osm-w20-1")).apply(QUIET);
        editCorridor(
                "POST", "", "{'name':'Main','from':'urn:ngsi-ld:Road:osm-w20-1','to':'urn:ngsi-ld:Road:osm-w20-3'}");
        String splitRoad = mainRoadWith(way(21, "highway", "primary", 2, 5));

        assertThat(problems(preview("a.osm", mainRoadWith(way(21, "highway", "primary", 3, 5)))))
                .as("a side street at an existing junction")
                .isEmpty();
        assertThat(problems(preview("a.osm", splitRoad)))
                .singleElement()
                .asString()
                .contains("osm-w20-1", "corridor");
        assertThat(problems(preview("a.csv", detector.formatted("osm-w20-4r"))))
                .singleElement()
                .asString()
                .contains("Detector:d1", "corridor");

        editCorridor("DELETE", "/" + entity("Detector:d1").links("corridor").getFirst(), "");
        assertThat(problems(preview("a.osm", splitRoad))).isEmpty();
    }

    @Test
    void importCannotBreakADiversion() {
        preview("a.osm", mainRoadWith("")).apply(QUIET);
        city.twin.describe(List.of(CityEntity.of("Sign", "s1")
                .withLinks(
                        "diversion",
                        List.of(
                                entity("Road:osm-w20-1").id(),
                                entity("Road:osm-w20-3").id()))));

        assertThat(problems(preview("a.osm", mainRoadWith(way(21, "highway", "primary", 2, 5)))))
                .singleElement()
                .asString()
                .contains("osm-w20-1", "diversion");
    }

    @Test
    void shortRowsCanUpdateManyLargeObjects() {
        Geometry circle =
                new GeometryFactory().createPoint(new Coordinate(13, 52)).buffer(0.1, 200);
        List<CityEntity> parcels = IntStream.range(0, 100)
                .mapToObj(i -> CityEntity.of("Parcel", "p" + i).withLocation(circle))
                .toList();
        city.twin.describe(parcels);
        String uses = parcels.stream()
                .map(parcel -> "Parcel," + parcel.id() + ",public\n")
                .collect(Collectors.joining("", "type,id,use\n", ""));

        ImportReport report = preview("uses.csv", uses).apply(QUIET);

        assertThat(report.problems()).isEmpty();
        assertThat(state().ofType("Parcel"))
                .allMatch(parcel -> parcel.value("use").isPresent());
    }

    @Test
    void smallOpenStreetMapFileCannotMultiplyItsTextsOrOutlines() {
        String area = "<relation id='%d'><member type='way' ref='21' role='outer'/>"
                + "<tag k='type' v='multipolygon'/><tag k='building' v='yes'/></relation>";
        String sharedOutline = way(21, "fence", "yes", IntStream.range(0, 1_000).toArray())
                + IntStream.range(0, 30).mapToObj(area::formatted).collect(Collectors.joining());
        String longName = mainRoadWith("").replace("</way>", "<tag k='name' v='" + "a".repeat(256) + "'/></way>");

        assertRefused("too-many-positions", "a.osm", mainRoadWith(sharedOutline).getBytes(UTF_8));
        assertRefused("unreadable", "a.osm", longName.getBytes(UTF_8));
        assertThat(problems(preview("a.osm", longName.replace("k='name'", "k='note'"))))
                .as("an unused tag")
                .isEmpty();
    }

    @Test
    void sumoNetworkIsPlacedByItsProjectionAndDevicesReferToItsEdges() {
        assertThat(preview("a.net.xml", NETWORK).apply(QUIET).changes()).isEqualTo(3);
        CityImporter devices = preview("devices.csv", """
    \ufeffID,type,longitude,latitude,observes,period,owner
    d1,detector,112.9,28.2,a#1,60,Chen Wei
    d2,Detector,28.2,112.9,a#1,60,
    d3,Detector,112.9,28.2,nowhere,60,
    d1,Detector,112.9,28.2,b,60,

    d4,Detector,112.9,28.2,b,often,
    d5,Detector,112.9,28.2,b,0,
    m1,Meter,,,b,60,
    c1,Company,,,,,
    d6,Detector,112.
                """);
        devices.apply(QUIET);

        assertThat(entity("Signal:j").location().orElseThrow()).hasToString("POINT (112.9 28.2)");
        assertThat(entity("Detector:d1").links("observes"))
                .containsExactly(entity("Road:a~231").id());
        assertThat(entity("Detector:d1").toString()).doesNotContain("Chen");
        assertThat(problems(devices))
                .containsExactly(
                        "3 swapped: 28.20000, 112.90000 (WGS84)",
                        "4 unknown-link: urn:ngsi-ld:Road:nowhere",
                        "5 duplicate: 2",
                        "7 not-a-number: period",
                        "8 rejected: period is one number from 1 to 86400, in seconds.",
                        "9 missing: personal",
                        "10 unknown-type: Company",
                        "11 columns: 3");
        assertThat(state().entities()).hasSize(4);
    }

    @Test
    void cityWithoutBoundariesGetsOneDistrictWithItsFirstStation() {
        preview("houses.geojson", collection("Building", "Polygon", "[[[13,52],[13.1,52],[13,52.1],[13,52]]]"))
                .apply(QUIET);

        CityImporter stations =
                preview("air.csv", "type,id,longitude,latitude\nAirStation,near,13.05,52.05\nAirStation,far,14,52\n");
        assertThat(state().ofType("District")).as("a preview writes nothing").isEmpty();
        stations.apply(QUIET);

        assertThat(entity("AirStation:near").links("district"))
                .containsExactly(entity("District:whole-city").id());
        assertThat(problems(stations)).containsExactly("3 rejected: district must point to one District.");
    }

    @Test
    void geoJsonRowsAreCheckedOneByOneAndLinkedToTheirDistrict() {
        preview("districts.geojson", collection("District", "Polygon", "[[[12,51],[15,51],[12,55],[12,51]]]"))
                .apply(QUIET);

        CityImporter buildings = preview(
                "buildings.geojson",
                collection(
                        "Building",
                        "Polygon",
                        TRIANGLE.replace("52]", "52,40]"),
                        "[[[13,52],[14,53],[14,52],[13,53],[13,52]]]",
                        "[[[13,52],[14,53],[14,52]]]",
                        "[[[52,13],[52,14],[53,13],[52,13]]]",
                        "[[[13,52],[14,52],[0,0],[13,52]]]",
                        "[]",
                        "7"));
        buildings.apply(QUIET);

        assertThat(problems(buildings))
                .map(problem -> problem.split(":")[0])
                .containsExactly("2 geometry", "3 geometry", "4 swapped", "5 distant", "6 geometry", "7 geometry");
        assertThat(entity("Building:1").links("district"))
                .containsExactly(entity("District:1").id());
    }

    @Test
    void declaredSystemAppliesEvenIfItFollowsTheFeatures() {
        preview("lamps.json", withSystem(collection("Lamp", "Point", "[391998.673,3121095.911]"), "EPSG:4547"))
                .apply(QUIET);

        assertThat(entity("Lamp:1").location().orElseThrow()).hasToString("POINT (112.9 28.2)");
    }

    @Test
    void featureCannotDeclareASystemOfItsOwn() {
        String lamps = collection("Lamp", "Point", "[112.9,28.2],'crs':'GCJ-02'");

        assertThat(problems(preview("lamps.json", lamps)))
                .singleElement()
                .asString()
                .startsWith("1 own-crs");
    }

    @Test
    void longOutlineIsSimplifiedAndALargeFileIsSentInBatches() {
        Geometry circle =
                new GeometryFactory().createPoint(new Coordinate(13, 52)).buffer(0.1, 1000);
        String[] outlines = Collections.nCopies(1_500, TRIANGLE).toArray(String[]::new);
        outlines[0] = Stream.of(circle.getCoordinates())
                .map(at -> "[" + at.x + "," + at.y + "]")
                .collect(Collectors.joining(",", "[[", "]]"));
        List<Integer> progress = new ArrayList<>();

        preview("parcels.geojson", collection("Parcel", "Polygon", outlines))
                .apply((done, total) -> progress.add(done));

        assertThat(progress).containsExactly(1_000, 1_500);
        assertThat(entity("Parcel:1").location().orElseThrow().getArea() / circle.getArea())
                .isCloseTo(1, within(0.001));
    }

    @Test
    void unusableFileIsRefusedAsAWhole() throws IOException {
        String buildings = collection("Building", "Polygon", TRIANGLE, TRIANGLE);
        Map.of(
                        "a.osm",
                        resource("block.osm"),
                        "a.osm.pbf",
                        resource("block.osm.pbf"),
                        "a.osm.gz",
                        gzip(resource("block.osm")),
                        "a.net.xml",
                        NETWORK.getBytes(UTF_8),
                        "a.geojson",
                        buildings.getBytes(UTF_8))
                .forEach((name, whole) -> IntStream.of(2, 20, whole.length / 2)
                        .forEach(cut -> assertRefused("unreadable", name, Arrays.copyOf(whole, whole.length - cut))));
        assertRefused("unreadable", "a.pbf", buildings.getBytes(UTF_8));
        assertRefused(
                "unreadable",
                "a.osm",
                "<!DOCTYPE osm [<!ENTITY x SYSTEM 'file:///etc/passwd'>]><osm>&x;</osm>".getBytes(UTF_8));
        assertRefused("too-large", "a.geojson.gz", gzip(" ".repeat(2 << 20).getBytes(UTF_8)));
        assertRefused(
                "too-many-positions",
                "a.json",
                collection("Road", "LineString", "[" + "[1,1],".repeat(20_000) + "[2,2]]")
                        .getBytes(UTF_8));
        assertRefused(
                "unknown-crs", "a.json", withSystem(buildings, "EPSG:2435").getBytes(UTF_8));
        assertRefused(
                "no-projection", "a.net.xml", NETWORK.replace("\"+proj", "\"!").getBytes(UTF_8));
        assertRefused("csv-encoding", "a.csv", "id,name\n1,Müller\n".getBytes("windows-1252"));
        assertRefused(
                "unknown-crs",
                "a.json",
                buildings.replaceFirst("}$", ",\"crs\":\"BD-09\"}").getBytes(UTF_8));
        assertRefused("unfinished-row", "a.csv", "type,id,longitude,latitude\nLamp,1,112.9,28.".getBytes(UTF_8));
        assertRefused("long-row", "a.csv", ("id,name\n" + "a,".repeat(50_000) + "\n").getBytes(UTF_8));
        assertRefused("unknown-format", "a.shp", new byte[1]);
        assertRefused("empty", "a.json", new byte[0]);

        assertThat(state().entities()).isEmpty();
    }

    @Test
    void rowThatRefersToARejectedRowIsRejectedToo() {
        CityImporter lamps = preview(
                "a.csv",
                "type,id,longitude,latitude,period,neighbours\nLamp,a,1,1,9,b\nLamp,b,1,1,9,c\nLamp,c,1,1,0,\n");

        assertThat(problems(lamps))
                .map(problem -> problem.split(":")[0])
                .containsExactly("2 unknown-link", "3 unknown-link", "4 rejected");
    }

    @Test
    void skippedObjectIsListedOnceWithItsIdAndName() {
        String cutStreet = way(21, "highway", "primary", 2, 99).replace("</way>", "<tag k='name' v='Quay'/></way>");
        String flat = collection("Parcel", "Polygon", "[[[13,52],[14,52],[13,52]]]")
                .replace("\"Parcel\"", "\"Parcel\",\"id\":\"p7\",\"name\":\"Old\\u001bYard\"");

        assertThat(skipped("a.osm", mainRoadWith(cutStreet)))
                .as("both directions of a street")
                .containsExactly(new RowSource("way/21", "osm-w21", "Quay"));
        assertThat(skipped("a.geojson", flat)).containsExactly(new RowSource("1", "p7", "Old Yard"));
        assertThat(skipped("a.csv", "type,id,name,period\nLamp,17,Gate lamp,0\nLamp,18\n"))
                .containsExactly(new RowSource("2", "17", "Gate lamp"), new RowSource("3", "18", ""));
    }

    @Test
    void onlyAdministratorsImport() {
        Actor operator = new Actor("song", "city", Set.of(Actor.Role.CITY_OPERATOR), Set.of());

        assertThatThrownBy(() -> preview(
                        operator,
                        "a.json",
                        collection("Building", "Polygon", TRIANGLE).getBytes(UTF_8)))
                .hasMessageContaining("Only administrators");
    }

    private void editCorridor(String method, String path, String body) {
        var request = NgsiService.Request.json(
                method, "/corridors" + path, body.replace('\'', '"').getBytes(UTF_8));
        assertThat(city.broker.handle(ADMIN, request).status()).isEqualTo(204);
    }

    private void assertRefused(String code, String name, byte[] content) {
        assertThatThrownBy(() -> preview(name, content), "%s of %d bytes", name, content.length)
                .isInstanceOf(CityImportException.class)
                .hasMessageStartingWith(code + ":");
    }

    private CityImporter preview(String name, String content) {
        return preview(name, content.getBytes(UTF_8));
    }

    private CityImporter preview(String name, byte[] content) {
        return preview(ADMIN, name, content);
    }

    private CityImporter preview(Actor actor, String name, byte[] content) {
        CityFile file =
                new CityFile(name, () -> new ByteArrayInputStream(content), "", "", new CityFile.Limits(1, 20_000));
        return CityImporter.preview(file, CityImporter.Endpoint.of(city.broker, actor), QUIET);
    }

    private List<RowSource> skipped(String name, String content) {
        return preview(name, content).report().problems().stream()
                .map(ImportReport.RowProblem::source)
                .toList();
    }

    private static List<String> problems(CityImporter importer) {
        return importer.report().problems().stream()
                .map(problem -> problem.row() + " " + problem.cause().getMessage())
                .toList();
    }

    private static String collection(String type, String shape, String... coordinates) {
        return IntStream.range(0, coordinates.length)
                .mapToObj(i -> "{'id':%d,'properties':{'type':'%s'},'geometry':{'type':'%s','coordinates':%s}}"
                        .formatted(i + 1, type, shape, coordinates[i]))
                .collect(Collectors.joining(",", "{'type':'FeatureCollection','features':[", "]}"))
                .replace('\'', '"');
    }

    /** Returns an OpenStreetMap file with a road along the nodes 1 to 4, a signal at node 3, and these elements. */
    private static String mainRoadWith(String elements) {
        return """
    <osm>
      <node id='1' lon='113' lat='28'/>
      <node id='2' lon='113.01' lat='28'/>
      <node id='3' lon='113.02' lat='28'><tag k='highway' v='traffic_signals'/></node>
      <node id='4' lon='113.03' lat='28'/>
      <node id='5' lon='113.01' lat='28.01'/>
      %s%s
    </osm>""".formatted(way(20, "highway", "primary", 1, 2, 3, 4), elements);
    }

    private static String way(int id, String key, String value, int... nodes) {
        return IntStream.of(nodes)
                .mapToObj("<nd ref='%d'/>"::formatted)
                .collect(Collectors.joining(
                        "", "<way id='%d'>".formatted(id), "<tag k='%s' v='%s'/></way>".formatted(key, value)));
    }

    private static String withSystem(String collection, String name) {
        return collection.replaceFirst("}$", ",\"crs\":{\"properties\":{\"name\":\"" + name + "\"}}}");
    }

    private CityState state() {
        return city.twin.readModel().now();
    }

    private CityEntity entity(String typeAndName) {
        return state().entity("urn:ngsi-ld:" + typeAndName).orElseThrow();
    }

    private static byte[] resource(String name) throws IOException {
        try (InputStream in = CityImporterTest.class.getResourceAsStream(name)) {
            return in.readAllBytes();
        }
    }

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(content);
        }
        return bytes.toByteArray();
    }
}
