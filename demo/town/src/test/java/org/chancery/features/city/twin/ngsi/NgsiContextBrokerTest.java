package org.chancery.features.city.twin.ngsi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.features.city.twin.ngsi.NgsiBrokerFixture.NOON;
import static org.chancery.features.city.twin.ngsi.NgsiBrokerFixture.reading;

import java.io.InputStream;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.demo.town.SyntheticCity;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.NgsiService;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.TwinEvent;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Tests the city's additions to the standard: readings and commands, authorisation, personal data and limits. */
class NgsiContextBrokerTest {

    private static final String HOME = "urn:ngsi-ld:Meter:home";

    private static NgsiBrokerFixture city;
    private static NgsiClientFixture operator;

    @BeforeAll
    static void open(@TempDir Path directory) throws Exception {
        city = new NgsiBrokerFixture(directory);
        operator = city.operator;
        city.twin.describe(List.of(
                CityEntity.of(CityVocabulary.METER, "home")
                        .withProperty(CityVocabulary.PERSONAL, true)
                        .withRelationship(CityVocabulary.OBSERVES, List.of("urn:ngsi-ld:Building:1")),
                new CityEntity("urn:x:hall", "Hall", Map.of())));
        city.twin.append(reading(HOME, CityVocabulary.POWER, 0, 7.0, ReadingQuality.TRUSTED));
    }

    @AfterAll
    static void close() throws Exception {
        city.close();
    }

    @Test
    void reportedAndDesiredStateAreShownAndReadOnly() {
        CityEntity lamp = CityEntity.of(CityVocabulary.LAMP, "1").withLocation(GeoJsonCodec.point(120, 30));
        city.twin.append(
                new TwinEvent.EntityUpserted(lamp),
                reading(lamp.id(), CityVocabulary.POWER, 0, 0.1, ReadingQuality.STUCK),
                new DeviceCommand(
                        "o1",
                        "IOT-1",
                        lamp.id(),
                        CityVocabulary.SWITCH,
                        "on",
                        DeviceCommand.Stage.NOT_APPLIED,
                        NOON,
                        "no-answer"));
        String at = " /entities/" + lamp.id();

        operator.expect(
                "GET" + at,
                "200 {power:{value:0.1,unitCode:'KWT',observedAt:'2026-03-01T12:00:00Z',quality:{value:'suspect'},"
                        + "doubt:{value:'stuck'}},desiredSwitch:{value:'on',stage:{value:'not-applied'},"
                        + "case:{value:'IOT-1'},reason:{value:'no-answer'}}}");
        operator.expect("GET /entities?q=desiredSwitch.stage==\"not-applied\"", "200 [{id:'" + lamp.id() + "'}]");
        Stream.of(
                        "PATCH" + at + "/attrs {power:1}",
                        "PATCH" + at + " {'https://chancery.org/city/switch':'on'}",
                        "POST" + at + "/attrs {desiredSwitch:'off'}",
                        "PATCH" + at + "/attrs/power {value:1}",
                        "DELETE" + at + "/attrs/power")
                .forEach(write -> operator.expect(write, "422 OperationNotSupported"));
    }

    @Test
    void busIsWhereItLastReported() {
        CityEntity bus = CityEntity.of(CityVocabulary.BUS, "7").withLocation(GeoJsonCodec.point(100, 10));
        city.twin.append(
                new TwinEvent.EntityUpserted(bus),
                reading(bus.id(), CityVocabulary.LONGITUDE, 0, 101.0, ReadingQuality.TRUSTED),
                reading(bus.id(), CityVocabulary.LATITUDE, 0, 11.0, ReadingQuality.TRUSTED));

        operator.expect(
                "GET /entities?georel=near;maxDistance==5&geometry=Point&coordinates=[101,11]", "200 [{type:'Bus'}]");
    }

    @Test
    void rejectedReadingsAreNoPartOfThePastAndALongOneIsRejectedRatherThanCut() {
        String id = "urn:x:probe";
        city.twin.append(new TwinEvent.EntityUpserted(new CityEntity(id, "Probe", Map.of())));
        city.twin
                .journal()
                .append(IntStream.rangeClosed(0, 10_005)
                        .mapToObj(i -> reading(
                                id,
                                CityVocabulary.AQI,
                                -i,
                                (double) i,
                                i < 5 ? ReadingQuality.IMPOSSIBLE : ReadingQuality.TRUSTED))
                        .toList());

        operator.expect("GET /temporal/entities/" + id + "?lastN=2", "200 {aqi:[{value:6},{value:5}]}");
        operator.expect("GET /temporal/entities/" + id, "403 TooManyResults");
    }

    @Test
    void noQueryRevealsPersonalReadings() {
        String since = "&timerel=after&timeAt=2026-01-01T00:00:00Z";

        operator.expect("GET /entities/" + HOME, "200 {personal:{value:true},power:'-'}");
        operator.expect("GET /temporal/entities/" + HOME, "200 {power:'-'}");
        operator.expect("GET /temporal/entities/" + HOME + "?attrs=power", "404");
        for (String filter : List.of("q=power>5", "q=power<=5", "q=power.observedAt", "attrs=power")) {
            String query = "?id=" + HOME + "&count=true&" + filter;
            assertThat(operator.expect("GET /entities" + query, "200 []").headers())
                    .containsEntry("NGSILD-Results-Count", "0");
            operator.expect("GET /temporal/entities" + query + since, "200 []");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE /entities/HOME",
                "DELETE /entities/HOME/attrs/personal",
                "PATCH /entities/HOME/attrs {personal:false}",
                "PATCH /entities/HOME {'https://chancery.org/city/personal':'urn:ngsi-ld:null'}",
                "PUT /entities/HOME {type:'Meter'}",
                "POST /entities/urn:x:hall/attrs {neighbours:{object:'HOME'}}"
            })
    void personalFlagCannotBeRemoved(String write) {
        operator.as(NgsiClientFixture.actor("gao", Role.ADMINISTRATOR)).expect(write.replace("HOME", HOME), "403");
    }

    @Test
    void analystsReadOperatorsAndAdministratorsWriteAndOthersDoNeither() {
        NgsiClientFixture analyst = operator.as(NgsiClientFixture.actor("lin", Role.ANALYST));
        String write = "PATCH /entities/urn:x:hall/attrs {seats:1}";

        analyst.expect("POST /entityOperations/query {type:'Query',entities:[{type:'Hall'}]}", "200");
        analyst.expect(write, "403");
        analyst.expect("POST /entityOperations/delete ['urn:x:hall']", "403");
        analyst.expect(
                "POST /subscriptions {type:'Subscription',watchedAttributes:['a']," + city.notificationTo("/") + "}",
                "403");
        operator.as(NgsiClientFixture.actor("wang", Role.CLERK)).expect("GET /entities/urn:x:hall", "403");
        operator.as(NgsiClientFixture.actor("gao", Role.ADMINISTRATOR)).expect(write, "204");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE AIR/attrs/neighbours",
                "PATCH AIR {district:{object:'urn:ngsi-ld:District:other'}}",
                "PATCH AIR {period:86400}",
                "DELETE AIR",
                "POST /entities {id:'urn:x:sNR',type:'Signal',location:{type:'Point',coordinates:[1,1]}}",
                "POST /entities {id:'urn:x:viaNR',type:'Stand',corridor:{object:'urn:x:c'},district:{object:'urn:x:s'}}",
                "POST /entities {id:'urn:x:permitNR',type:'Licence'}"
            })
    void onlyAdministratorsChangeTrustAndCommandAttributes(String write) {
        String number = Integer.toHexString(write.hashCode());
        CityEntity station = CityEntity.of(CityVocabulary.AIR_STATION, number)
                .withLocation(GeoJsonCodec.point(1, 1))
                .withRelationship(CityVocabulary.IN_DISTRICT, List.of("urn:ngsi-ld:District:1"))
                .withRelationship(CityVocabulary.NEIGHBOURS, List.of("urn:x:next"));
        city.twin.describe(List.of(station));
        String at = "/entities/" + station.id();
        String request = write.replace("AIR", at).replace("NR", number);

        operator.expect("PATCH " + at + " {name:'By the gate'}", "204");
        operator.expect("PATCH " + at + " {personal:true}", "403");
        operator.expect(request, "403");
        operator.as(NgsiClientFixture.actor("gao", Role.ADMINISTRATOR))
                .expect(request, write.startsWith("POST") ? "201" : "204");
    }

    @Test
    void nothingPassesForAnotherKindInTheGraphOrTakesAnothersPlaceThere() {
        operator.expect(
                "POST /entities {id:'urn:x:n',type:'Stand','http://www.w3.org/1999/02/22-rdf-syntax-ns#type':"
                        + "{object:'https://chancery.org/city/School'}}",
                "400");
        operator.expect("POST /entities {id:'urn:x:hall:geometry',type:'Stand'}", "400");
    }

    @Test
    void journalNamesWhoWrote() throws Exception {
        List<List<TwinEvent>> entries = new CopyOnWriteArrayList<>();
        try (AutoCloseable subscription = city.twin.journal().subscribe(entries::add)) {
            operator.expect("POST /entities {id:'urn:x:signed',type:'Kiosk'}", "201");
        }

        assertThat(entries.getFirst()).hasSize(2).last().isInstanceOf(TwinEvent.EntityUpserted.class);
        TwinEvent.DocumentStored note =
                (TwinEvent.DocumentStored) entries.getFirst().getFirst();
        assertThat(note.key()).isEqualTo("urn:x:signed");
        NgsiClientFixture.assertMatches(
                note.text().orElseThrow(), "{by:'song',organisation:'city',node:'voter-1',at:'" + NOON + "'}");
    }

    @Test
    void auditorsSeeWhoRewiredADeviceWhateverIsWrittenAfterIt() {
        CityEntity meter = CityEntity.of(CityVocabulary.METER, "hall")
                .withRelationship(CityVocabulary.OBSERVES, List.of("urn:ngsi-ld:Building:1"));
        city.twin.describe(List.of(meter));
        String at = " /entities/" + meter.id();
        NgsiClientFixture administrator = operator.as(NgsiClientFixture.actor("gao", Role.ADMINISTRATOR));
        Supplier<NgsiService.Authorship> seen =
                () -> city.broker.authorship(NgsiClientFixture.actor("xu", Role.AUDITOR), meter.id());
        Function<String, Optional<NgsiService.Write>> by = person -> Optional.of(new NgsiService.Write(person, NOON));
        assertThat(seen.get()).isEqualTo(new NgsiService.Authorship(Optional.empty(), Optional.empty()));

        administrator.expect("PATCH" + at + " {observes:{object:'urn:ngsi-ld:Building:2'}}", "204");
        operator.expect("PATCH" + at + " {name:'In the cellar'}", "204");
        operator.expect("PATCH" + at + " {period:1}", "403");
        String namesake = "{id:'" + meter.id() + "',type:'Subscription',entities:[{type:'None'}],"
                + city.notificationTo("/") + "}";
        administrator.expect("POST /subscriptions " + namesake, "201");
        assertThat(seen.get()).isEqualTo(new NgsiService.Authorship(by.apply("song"), by.apply("gao")));

        operator.as(NgsiClientFixture.actor("he", Role.ADMINISTRATOR)).expect("DELETE" + at, "204");
        assertThat(seen.get()).isEqualTo(new NgsiService.Authorship(by.apply("he"), by.apply("he")));
        assertThatThrownBy(() -> city.broker.authorship(NgsiClientFixture.actor("wang", Role.CLERK), meter.id()))
                .isInstanceOf(EngineException.NotPermitted.class);
    }

    @Test
    void shapesAreValidated() {
        String error = operator.expect("POST /entities {id:'urn:ngsi-ld:Road:x',type:'Road'}", "400 BadRequestData")
                .body();

        assertThat(error).contains("location must be a LineString");
        operator.expect("GET /entities/urn:ngsi-ld:Road:x", "404");
    }

    @Test
    void ofWritersAtTheSameTimeNoneUndoesAnother() {
        operator.expect("POST /entities {id:'urn:x:board',type:'Board'}", "201");
        try (ExecutorService writers = Executors.newFixedThreadPool(8)) {
            IntStream.range(0, 40)
                    .forEach(i -> writers.execute(
                            () -> operator.expect("POST /entities/urn:x:board/attrs {note" + i + ":1}", "204")));
        }

        assertThat(city.twin
                        .readModel()
                        .now()
                        .entity("urn:x:board")
                        .orElseThrow()
                        .attributes())
                .hasSize(40);
    }

    @Test
    void eachKindOfThingInTheSyntheticCityIsReadAndWrittenBackUnchanged() {
        Map<String, CityEntity> kinds = new TreeMap<>();
        SyntheticCity.entities(1, 300).forEach(entity -> kinds.putIfAbsent(entity.type(), entity));
        city.twin.describe(kinds.values());

        assertThat(kinds).hasSizeGreaterThan(10);
        for (CityEntity entity : kinds.values()) {
            String at = " /entities/" + entity.id();
            operator.expect(
                    "PUT" + at + " raw:" + operator.expect("GET" + at, "200").body(), "204");
            assertThat(city.twin.readModel().now().entity(entity.id())).contains(entity);
        }
    }

    @Test
    void inlineContextWithPrefixesExpandsAndCompacts() {
        Map<String, String> ld = Map.of("content-type", "application/ld+json", "accept", "application/ld+json");
        String context = "'@context':[{ex:'https://example.org/',fee:{'@id':'ex:fee'},Pitch:'ex:Pitch'}]";
        String other = "'@context':{e:'https://example.org/',gebuehr:'https://example.org/fee'}";
        String text = "long ".repeat(100);

        NgsiClientFixture.assertMatches(
                operator.send(
                        "POST /entities {id:'urn:x:pitch',type:'Pitch',fee:{value:2,'ex:why':'" + text + "'}," + context
                                + "}",
                        ld),
                "201");
        NgsiClientFixture.assertMatches(
                operator.send("POST /entityOperations/query {type:'Query',q:'gebuehr==2'," + other + "}", ld),
                "200 [{type:'e:Pitch',gebuehr:{value:2,'e:why':{value:'" + text + "'}}," + other + "}]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /entities?type=Hall&options=sysAttrs",
                "GET /entities?type=Hall&format=concise",
                "GET /entities?type=Hall&orderBy=seats",
                "GET /entities?type=Hall&pick=id",
                "GET /entities?type=Hall&scopeQ=/a",
                "GET /entities?type=Hall&join=flat",
                "GET /entities?q=run{name}==1",
                "GET /temporal/entities/urn:x:hall?timeproperty=modifiedAt",
                "GET /csourceRegistrations",
                "DELETE /entities?type=Hall",
                "POST /temporal/entities {id:'urn:x:n',type:'Hall'}",
                "POST /entities {id:'urn:x:n',type:['Hall','Kiosk']}",
                "POST /entities {id:'urn:x:n',type:'Hall',scope:'/a'}",
                "POST /entities {id:'urn:x:n',type:'Hall',seats:{value:1,datasetId:'urn:x:d'}}",
                "POST /entities {id:'urn:x:n',type:'Hall',seats:{type:'ListProperty',valueList:[1]}}",
                "POST /entityOperations/query {type:'Query',attrs:['a'],csf:'x'}",
                "POST /jsonldContexts {'@context':{'@import':'https://example.org/c'}}",
                "POST /subscriptions {type:'Subscription',watchedAttributes:['a'],notification:{showChanges:true}}"
            })
    void unsupportedFeaturesAreRejected(String request) {
        operator.expect(request, "422 OperationNotSupported");
    }

    static Stream<List<String>> hostile() {
        String hall = "POST /entities raw:{\"id\":\"urn:x:n\",\"type\":\"Hall\",\"a\":";
        String place = "GET /entities?georel=within&geometry=";
        return Stream.of(
                List.of("GET /entities?type=Hall&idPattern=((a{400}){400}){400}", "403 TooComplexQuery"),
                List.of("GET /entities?type=Hall&idPattern=a{400}b{400}", "403 TooComplexQuery"),
                List.of("GET /entities?type=Hall&idPattern=" + "(|)".repeat(60) + "x$", "200"),
                List.of("GET /entities?q=" + "(".repeat(500) + "a" + ")".repeat(500), "403 TooComplexQuery"),
                List.of("GET /entities?q=" + "a|".repeat(100) + "a", "403 TooComplexQuery"),
                List.of("GET /entities?type=Hall&limit=1001", "403 TooManyResults"),
                List.of("GET /entities?type=%zz", "400 InvalidRequest"),
                List.of(place + "LineString&coordinates=[" + "[1,1],[2,2],".repeat(500) + "[3,3]]", "400"),
                List.of(place + "Polygon&coordinates=[[[0,0],[1,1],[1,0],[0,1],[0,0]]]", "400"),
                List.of(place + "Point&coordinates=[181,0]", "400"),
                List.of(hall + "[".repeat(5000) + "]".repeat(5000) + "}", "400 InvalidRequest"),
                List.of(hall + "1,\"a\":2}", "400 InvalidRequest"),
                List.of(hall + "1e999}", "400 BadRequestData"),
                List.of(hall + "\"\\ud800\"}", "400 BadRequestData"),
                List.of(hall + "\"" + "x".repeat(70_000) + "\"}", "413"),
                List.of(hall + " ".repeat(NgsiService.MAX_BODY_BYTES) + "1}", "413"));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("hostile")
    void oversizedRequestsAreRejected(List<String> exchange) {
        operator.expect(exchange.getFirst(), exchange.getLast());
    }

    @Test
    void citysContextHasEveryTermOfTheCity() throws Exception {
        String context = city.broker.context("city").orElseThrow();
        for (Field field : CityVocabulary.class.getFields()) {
            String term = (String) field.get(null);
            if (!term.equals(CityVocabulary.NAMESPACE) && !term.equals(CityVocabulary.LOCATION)) {
                NgsiClientFixture.assertMatches(
                        context, "{'@context':{" + term + ":'" + CityVocabulary.NAMESPACE + term + "'}}");
            }
        }
    }

    @Test
    void openApiDescriptionHasExactlyTheOperationsThatThereAre() throws Exception {
        List<String> described = new ArrayList<>();
        try (InputStream file = getClass().getResourceAsStream("/org/chancery/console/api/openapi/ngsi-ld.json")) {
            new JsonMapper()
                    .readTree(file)
                    .path("paths")
                    .forEachEntry((path, item) -> item.propertyNames()
                            .forEach(method -> described.add(method.toUpperCase(Locale.ROOT) + " "
                                    + path.substring(NgsiService.ROOT.length() + 1)
                                            .replaceAll("\\{\\w+}", "*"))));
        }

        assertThat(described).containsExactlyInAnyOrderElementsOf(city.broker.operations());
    }
}
