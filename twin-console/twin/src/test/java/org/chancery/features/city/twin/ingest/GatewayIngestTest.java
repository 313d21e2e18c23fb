package org.chancery.features.city.twin.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.features.city.twin.ingest.IngestFixture.A;
import static org.chancery.features.city.twin.ingest.IngestFixture.B;
import static org.chancery.features.city.twin.ingest.IngestFixture.GATEWAY;

import com.hivemq.client.mqtt.datatypes.MqttQos;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineAvailability;
import org.chancery.engine.fixtures.FakeClusterMessaging;
import org.chancery.engine.fixtures.ForwardingEngineFixture;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.HttpIngestService;
import org.chancery.features.city.twin.IngestConfig;
import org.chancery.features.city.twin.ReadingQuality;
import org.chancery.features.city.twin.SensorReading;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Gateways that send their own JSON. Single quotes stand for double quotes. */
class GatewayIngestTest {

    private static final String PLAIN = "{'device':'/id','time':'/t','values':{'occupancy':'/v'}}";

    private IngestFixture city;

    @BeforeEach
    void start(@TempDir Path directory) {
        city = new IngestFixture(directory, IngestConfig.DEFAULT);
    }

    @AfterEach
    void stop() {
        city.close();
    }

    @Test
    void mappingsReadTheFormatsOfCommonGateways() {
        Instant start = city.clock.instant();
        // ChirpStack 4
        publish(
                "{'device':'/deviceInfo/devEui','time':'/time','values':{'occupancy':'/object/occ'}}",
                "application/1/device/a/event/up",
                "{'time':'2026-03-02T08:00:01.000123+08:00','deviceInfo':{'devEui':'a'},'fCnt':4,'object':{'occ':11}}");
        // ThingsBoard's gateway API
        publish(
                "{'device':'key','time':'/ts','values':{'occupancy':'/values/occ'}}",
                "v1/gateway/telemetry",
                "{'a':[{'ts':1772409603000,'values':{'occ':13}},{'ts':1772409602000,'values':{'occ':'12'}}]}");
        // Telegraf, in a batch
        publish(
                "{'records':'/metrics','device':'/tags/id','time':'/timestamp','values':{'occupancy':'/fields/occ'}}",
                "telegraf",
                "{'metrics':[\n{'tags':{'id':'a'},'timestamp':1772409604,'fields':{'occ':14}},\n{'fields':{'cpu':1}}]}");
        // Zigbee2MQTT
        city.advanceClock(Duration.ofSeconds(5));
        publish(
                "{'device':'topic:2','values':{'occupancy':{'path':'/permille','scale':0.1}}}",
                "zigbee2mqtt/a",
                "{'permille':153}");

        assertThat(city.readings(A))
                .allMatch(reading -> reading.isVouchedByGateway() && reading.quality() == ReadingQuality.TRUSTED)
                .extracting(reading -> Duration.between(start, reading.at()).toMillis() + " " + reading.value())
                .containsExactly("1000 11.0", "2000 12.0", "3000 13.0", "4000 14.0", "5000 15.3");
    }

    @Test
    void repeatedAndUntimelyReadingsAreNotTrustedAfterAFailover() {
        declare(PLAIN);
        String batch = "[" + report("a", 1) + "," + report("a", 2) + "]";
        assertThat(post(batch)).isEqualTo(204);
        city.failOver();

        List.of(batch, report("a", -3600), report("a", 3600), report("a", 3)).forEach(this::post);

        assertThat(city.readings(A))
                .extracting(SensorReading::quality)
                .containsExactly(
                        ReadingQuality.TRUSTED,
                        ReadingQuality.TRUSTED,
                        ReadingQuality.LATE,
                        ReadingQuality.LATE,
                        ReadingQuality.CLOCK_SHIFTED,
                        ReadingQuality.TRUSTED);
    }

    @Test
    void vouchedReadingDoesNotLetASignedOneBeReplayed() {
        declare(PLAIN);
        String signed = city.occupancy(A, 1, 10);
        IngestFixture.publish(city.connect(GATEWAY), GATEWAY, signed).join();
        post(report("a", 1));
        city.failOver();

        IngestFixture.publish(city.connect(GATEWAY), GATEWAY, signed).join();

        assertThat(city.readings(A))
                .extracting(SensorReading::isVouchedByGateway)
                .containsExactly(false, true);
    }

    @Test
    void gatewayNeedsItsPasswordAMappingAndItsOwnDevices() {
        assertThat(post(report("a", 0))).as("without a mapping").isEqualTo(422);
        declare(PLAIN);
        city.enrol("", B);

        assertThat(post("wrong", report("a", 0))).isEqualTo(401);
        assertThat(List.of(
                        report("b", 0),
                        "{'id':'a'",
                        "{'id':'a','v':1}",
                        "{'id':'a','v':1,'t':1e999}",
                        "{'id':'a','v':1e999,'t':1}",
                        "{'v':1,'t':1}",
                        "[]"))
                .allSatisfy(body -> assertThat(post(body)).isEqualTo(422));
        publish(PLAIN, "any", report("b", 0));
        publish(PLAIN, "any", "{'id':");

        IngestFixture.await("both faults", () -> city.faults().size() == 2);
        assertThat(city.faults())
                .extracting(fault -> fault.details().get("why"))
                .containsExactly("not-behind-gateway", "mapping");
        assertThat(city.committedEvents(SensorReading.class)).isEmpty();
    }

    @Test
    void standbyForwardsAnHttpMessageToTheLeader() {
        declare(PLAIN);
        HttpIngestService standby = city.pipeline.httpEndpoint();
        city.failOver();
        Map<String, UnaryOperator<byte[]>> network = new ConcurrentHashMap<>();
        ForwardingEngineFixture.create(new FakeClusterMessaging("voter-1", network), EngineAvailability.OPEN)
                .register(HttpIngestService.class, shard -> city.pipeline.httpEndpoint());
        Engine second = ForwardingEngineFixture.create(
                new FakeClusterMessaging("voter-2", network), EngineAvailability.STANDBY);
        second.register(HttpIngestService.class, shard -> standby);

        second.service(HttpIngestService.class)
                .submit(new HttpIngestService.Message(
                        GATEWAY, city.keys.get(GATEWAY).password(), json(report("a", 0))));

        assertThat(city.readings(A)).hasSize(1);
    }

    @Test
    void batchKeepsItsReadableRecordsAndHidesAHouseholdsKey() {
        city.twin.describe(
                List.of(CityEntity.of(CityVocabulary.METER, "flat-12").withProperty(CityVocabulary.PERSONAL, true)));

        publish(
                "{'device':'/id','values':{'occupancy':'/v'}}",
                "any",
                "[{'id':'a','v':10},{'id':'%s','v':1},{'id':'flat-12','v':1},{'id':'a','v':11}]"
                        .formatted("x".repeat(201)));

        assertThat(city.readings(A)).extracting(SensorReading::value).containsExactly(10.0, 11.0);
        IngestFixture.await("both faults", () -> city.faults().size() == 2);
        assertThat(city.twin
                        .readModel(IngestFixture.ADMIN)
                        .faults("", Instant.EPOCH, city.clock.instant().plusSeconds(1), 9)
                        .toString())
                .contains("mapping")
                .doesNotContain("flat-12");
    }

    @Test
    void invalidMappingIsExplained() {
        Map.of(
                        "{'device':'id','values':{'a':'/a'}}",
                        "device is a path",
                        "{'device':'/id'}",
                        "values needs",
                        "{'device':'/id','values':{'a':'a'}}",
                        "starts with a slash",
                        "{'device':'/id','values':{'a':{'path':'/a','factor':2}}}",
                        "path and scale",
                        "{'device':'/id','values':{'location':'/a'}}",
                        "location cannot be the name of a reading",
                        "{'device':'/id','values':{'observes':'/a'}}",
                        "observes cannot be the name of a reading",
                        "{'devise':'/id'}",
                        "its members are")
                .forEach((mapping, error) -> assertThat(
                                GatewayMapping.validate(gateway(mapping)).orElseThrow())
                        .contains(error));
    }

    private String report(String device, int second) {
        return "{'id':'%s','t':'%s','v':10}"
                .formatted(device, city.clock.instant().plusSeconds(second));
    }

    private void publish(String mapping, String topic, String body) {
        declare(mapping);
        city.connect(GATEWAY)
                .publishWith()
                .topic(topic)
                .qos(MqttQos.AT_LEAST_ONCE)
                .payload(json(body))
                .send()
                .join();
    }

    private int post(String body) {
        return post(city.keys.get(GATEWAY).password(), body);
    }

    private int post(String password, String body) {
        return city.pipeline
                .httpEndpoint()
                .submit(new HttpIngestService.Message(GATEWAY, password, json(body)))
                .orElseThrow()
                .status();
    }

    private void declare(String mapping) {
        city.twin.describe(List.of(gateway(mapping)));
    }

    private static CityEntity gateway(String mapping) {
        return CityEntity.of(CityVocabulary.GATEWAY, GATEWAY)
                .withProperty(CityVocabulary.MAPPING, JsonMapper.shared().readValue(json(mapping), Map.class));
    }

    private static byte[] json(String text) {
        return text.replace('\'', '"').getBytes(UTF_8);
    }
}
