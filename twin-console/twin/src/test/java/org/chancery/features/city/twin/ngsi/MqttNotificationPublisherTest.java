package org.chancery.features.city.twin.ngsi;

import static org.assertj.core.api.Assertions.assertThat;

import com.hivemq.client.mqtt.MqttClient;
import com.hivemq.client.mqtt.MqttGlobalPublishFilter;
import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.mqtt5.Mqtt5BlockingClient;
import com.hivemq.client.mqtt.mqtt5.message.publish.Mqtt5Publish;
import java.io.BufferedReader;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.api.Actor.Role;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.testkit.Requires;
import org.chancery.testkit.Suite;
import org.chancery.testkit.Tool;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs test purposes 058 of the ETSI suite (notification by MQTT) against Debian's Mosquitto. */
@Requires(Tool.MOSQUITTO)
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag(Suite.INTEROP)
class MqttNotificationPublisherTest {

    private static final String GET_SUBSCRIPTION = "GET /subscriptions/urn:x:s";

    private static Process mosquitto;
    private static BufferedReader log;
    private static int port;
    private static NgsiBrokerFixture city;
    private static Mqtt5BlockingClient subscriber;
    private static Mqtt5BlockingClient.Mqtt5Publishes received;
    private static int seats;

    @BeforeAll
    static void open(@TempDir Path directory) throws Exception {
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        Files.writeString(directory.resolve("mosquitto.conf"), """
                user %s
                listener %d 127.0.0.1
                password_file passwords
                allow_anonymous true
                """.formatted(System.getProperty("user.name"), port));
        String script =
                "mosquitto_passwd -b -c passwords ann 'p@ss+' && exec " + Tool.MOSQUITTO.path() + " -c mosquitto.conf";
        mosquitto = new ProcessBuilder("sh", "-c", script)
                .directory(directory.toFile())
                .start();
        log = mosquitto.errorReader();
        awaitLog(" running");
        city = new NgsiBrokerFixture(directory.resolve("twin"), "127.0.0.1");
        city.twin.describe(List.of(new CityEntity("urn:x:a", "Hall", Map.of())));
        subscriber = MqttClient.builder()
                .serverHost("127.0.0.1")
                .serverPort(port)
                .useMqttVersion5()
                .buildBlocking();
        received = subscriber.publishes(MqttGlobalPublishFilter.ALL);
        subscriber.connect();
        subscriber
                .subscribeWith()
                .topicFilter("city/halls")
                .qos(MqttQos.EXACTLY_ONCE)
                .send();
    }

    @AfterAll
    static void close() throws Exception {
        try {
            subscriber.disconnect();
            city.close();
        } finally {
            mosquitto.destroyForcibly().waitFor();
        }
    }

    @AfterEach
    void unsubscribe() {
        city.operator.expect("DELETE /subscriptions/urn:x:s", "204");
    }

    private static String awaitLog(String text) {
        return log.lines().filter(line -> line.contains(text)).findFirst().orElseThrow();
    }

    private static void subscribeAndUpdate(String user, String more) {
        city.operator.expect(
                "POST /subscriptions {id:'urn:x:s',type:'Subscription',entities:[{type:'Hall'}],notification:{endpoint:"
                        + "{uri:'mqtt://" + user + "127.0.0.1:" + port + "/city/halls'" + more + "}}}",
                "201");
        city.operator.expect("PATCH /entities/urn:x:a/attrs {seats:" + ++seats + "}", "204");
    }

    private static Mqtt5Publish nextNotification() throws InterruptedException {
        city.operator.await(GET_SUBSCRIPTION, "200 {notification:{status:'ok'}}");
        return received.receive(1, TimeUnit.MINUTES).orElseThrow();
    }

    @ParameterizedTest(name = "058_01 (7.2) It arrives at the given port with the user info [{0}]")
    @ValueSource(strings = {"", "ann:p%40ss+@"})
    void withAndWithoutAPassword(String user) throws Exception {
        subscribeAndUpdate(user, "");

        assertThat(nextNotification().getTopic()).hasToString("city/halls");
    }

    /** Checks only the URI, because the default port may be in use on this machine. */
    @Test
    @DisplayName("058_01 (7.2) Without a port it goes to the default one")
    void withoutAPort() {
        city.operator.expect(
                "POST /subscriptions {id:'urn:x:s',type:'Subscription',entities:[{type:'None'}],"
                        + "notification:{endpoint:{uri:'mqtt://127.0.0.1/city/halls'}}}",
                "201");

        city.operator
                .as(NgsiClientFixture.actor("xu", Role.AUDITOR))
                .expect(GET_SUBSCRIPTION, "200 {notification:{endpoint:{uri:'mqtt://127.0.0.1:1883'}}}");
    }

    @ParameterizedTest(name = "058_02 (7.2) It arrives with QoS {0}")
    @ValueSource(ints = {0, 1, 2})
    void withEachQuality(int qos) throws Exception {
        subscribeAndUpdate("", ",notifierInfo:[{key:'MQTT-QoS',value:'" + qos + "'}]");

        assertThat(nextNotification().getQos().getCode()).isEqualTo(qos);
    }

    @ParameterizedTest(name = "058_03 (7.2) It arrives by {0}")
    @CsvSource({"mqtt3.1.1,p2", "mqtt5.0,p5"})
    void inEachVersion(String version, String logged) throws Exception {
        while (log.ready()) {
            log.readLine();
        }
        subscribeAndUpdate("ann:p%40ss+@", ",notifierInfo:[{key:'MQTT-Version',value:'" + version + "'}]");

        nextNotification();
        assertThat(awaitLog("u'ann'")).contains("(" + logged + ",");
    }

    @Test
    @DisplayName("058_04 (7.2) The message has metadata and the notification as its body")
    void theMessageIsWellFormed() throws Exception {
        subscribeAndUpdate("", ",receiverInfo:[{key:'Tenant',value:'east'}]");

        NgsiClientFixture.assertMatches(
                new String(nextNotification().getPayloadAsBytes(), StandardCharsets.UTF_8),
                "{metadata:{'Content-Type':'application/json',Link:'*',Tenant:'east'},"
                        + "body:{type:'Notification',data:[{seats:{value:" + seats + "}}]}}");
    }

    @Test
    void wrongPasswordIsAFailureThatShows() {
        subscribeAndUpdate("ann:wrong@", "");

        city.operator.await(GET_SUBSCRIPTION, "200 {notification:{status:'failed',timesFailed:1,lastError:'*'}}");
    }
}
