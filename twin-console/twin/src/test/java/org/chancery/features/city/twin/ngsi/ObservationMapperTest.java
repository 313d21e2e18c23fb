package org.chancery.features.city.twin.ngsi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.features.city.twin.ngsi.NgsiBrokerFixture.NOON;

import java.nio.file.Path;
import java.util.Map;
import org.chancery.engine.api.Actor;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.processes.ShippedPacks;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends FIWARE's Smart Data Models as their own examples have them. */
class ObservationMapperTest {

    private static final String CORE = "'https://uri.etsi.org/ngsi-ld/v1/ngsi-ld-core-context.jsonld'";
    private static final String ENVIRONMENT =
            "'https://raw.githubusercontent.com/smart-data-models/dataModel.Environment/master/context.jsonld'";

    private NgsiBrokerFixture city;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        city = new NgsiBrokerFixture(directory);
    }

    @AfterEach
    void stop() throws Exception {
        city.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            AirQualityObserved  | pm25:{type:'Property',value:300,unitCode:'GQ'} | aqi          | 350
            AirQualityObserved  | pm25:900                                       | aqi          | 500
            TrafficFlowObserved | occupancy:0.76                                 | occupancy    | 76
            TrafficFlowObserved | averageVehicleSpeed:52.5                       | speed        | 52.5
            WeatherObserved     | temperature:-3.5                               | temperature  | -3.5
            NoiseLevelObserved  | LAeq:67.8                                      | LAeq         | 67.8
            FloodMonitoring     | currentLevel:1.98                              | currentLevel | 1.98
            """)
    void propertyBecomesAReading(String type, String property, String attribute, double value) {
        city.operator.expect("POST /entities {id:'urn:x:o',type:'%s',%s}".formatted(type, property), "201");

        assertThat(reported().get(attribute))
                .returns(value, SensorReading::value)
                .returns(NOON, SensorReading::at);
    }

    @ParameterizedTest
    @ValueSource(strings = {CORE, ENVIRONMENT, ENVIRONMENT + "," + CORE})
    void publishedContextsNeedNoCopy(String contexts) {
        NgsiClientFixture.assertMatches(
                city.operator.send(
                        "POST /entities {id:'urn:x:o',type:'AirQualityObserved',pm25:35,dateObserved:'2026-03-01T10:00:00/2026-03-01T11:00:00','@context':["
                                + contexts + "]}",
                        Map.of("content-type", "application/ld+json")),
                "201");

        assertThat(reported().get("aqi"))
                .returns(50.0, SensorReading::value)
                .returns(NOON.minusSeconds(3600), SensorReading::at);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pm25:-1",
                "pm25:'high'",
                "pm25:{type:'Property',value:0.3,unitCode:'GP'}",
                "pm25:9,dateObserved:'2026-03-01T13:00:00Z'",
                "pm25:9,dateObserved:'yesterday'"
            })
    void impossibleObservationIsRefusedAndLeavesNothing(String properties) {
        city.operator.expect(
                "POST /entities {id:'urn:x:o',type:'AirQualityObserved'," + properties + "}", "400 BadRequestData");

        city.operator.expect("GET /entities/urn:x:o", "404");
        assertThat(reported()).isEmpty();
    }

    @Test
    void onlyTheWrittenPropertiesAreObservedAgain() {
        city.operator.expect("POST /entities {id:'urn:x:o',type:'AirQualityObserved',pm25:10,pm10:20}", "201");
        city.operator.expect(
                "PATCH /entities/urn:x:o/attrs {pm25:{type:'Property',value:75,observedAt:'2026-03-01T12:01:00Z'}}",
                "204");

        assertThat(reported().get("aqi").value()).isEqualTo(100.0);
        assertThat(city.twin.readModel().readings("urn:x:o", "pm10", NOON, NOON.plusSeconds(600), 9))
                .hasSize(1);
        city.operator.expect("GET /entities/urn:x:o?options=keyValues", "200 {pm25:75,pm10:20,aqi:'-'}");
    }

    @Test
    void declaredDeviceIsProtectedLikeABuiltInOne() {
        city.twin.useDomains(ShippedPacks.files("street-flooding"));
        NgsiClientFixture administrator = city.operator.as(NgsiClientFixture.actor("admin", Actor.Role.ADMINISTRATOR));
        String gauge =
                "POST /entities {id:'urn:x:g',type:'WaterGauge',observes:{type:'Relationship',object:'urn:ngsi-ld:%s:u'}}";

        city.operator.expect(gauge.formatted("Underpass"), "403");
        administrator.expect(
                gauge.formatted("Road"),
                "400 {detail:'SHACL validation failed: observes must point to one Underpass.'}");
        administrator.expect(gauge.formatted("Underpass"), "201");
        administrator.expect("POST /entities/urn:x:g/attrs {waterDepth:0}", "422");
    }

    private Map<String, SensorReading> reported() {
        return city.twin.readModel().now().reported("urn:x:o");
    }
}
