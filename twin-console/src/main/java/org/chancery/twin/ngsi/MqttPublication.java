package org.chancery.twin.ngsi;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.hivemq.client.mqtt.MqttClient;
import com.hivemq.client.mqtt.MqttClientBuilder;
import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.mqtt3.Mqtt3AsyncClient;
import com.hivemq.client.mqtt.mqtt3.Mqtt3ClientBuilder;
import com.hivemq.client.mqtt.mqtt3.message.auth.Mqtt3SimpleAuth;
import com.hivemq.client.mqtt.mqtt3.message.publish.Mqtt3Publish;
import com.hivemq.client.mqtt.mqtt5.Mqtt5AsyncClient;
import com.hivemq.client.mqtt.mqtt5.Mqtt5ClientBuilder;
import com.hivemq.client.mqtt.mqtt5.message.auth.Mqtt5SimpleAuth;
import com.hivemq.client.mqtt.mqtt5.message.publish.Mqtt5Publish;
import com.hivemq.client.mqtt.mqtt5.message.publish.Mqtt5PublishResult;
import java.net.URLDecoder;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Publishes one message to a subscriber's broker (7.2) on a new connection, so there is no session to maintain. */
final class MqttPublication {

    private static final long SECONDS = Courier.PATIENCE.toSeconds();

    private record Login(String user, byte[] password) {

        static Login of(String userInfo) {
            String[] parts = userInfo.replace("+", "%2B").split(":", 2);
            String password = parts.length > 1 ? URLDecoder.decode(parts[1], UTF_8) : "";
            return new Login(URLDecoder.decode(parts[0], UTF_8), password.getBytes(UTF_8));
        }

        Mqtt5SimpleAuth five() {
            return Mqtt5SimpleAuth.builder().username(user).password(password).build();
        }

        Mqtt3SimpleAuth three() {
            return Mqtt3SimpleAuth.builder().username(user).password(password).build();
        }
    }

    private MqttPublication() {}

    static void publish(Endpoint endpoint, String message)
            throws ExecutionException, InterruptedException, TimeoutException {
        MqttClientBuilder builder = MqttClient.builder()
                .transportConfig()
                .serverHost(endpoint.uri().getHost())
                .serverPort(endpoint.port())
                .socketConnectTimeout(SECONDS, TimeUnit.SECONDS)
                .mqttConnectTimeout(SECONDS, TimeUnit.SECONDS)
                .applyTransportConfig();
        if (endpoint.uri().getScheme().equals("mqtts")) {
            builder = builder.sslWithDefaultConfig();
        }
        Optional<Login> login =
                Optional.ofNullable(endpoint.uri().getRawUserInfo()).map(Login::of);
        String topic = endpoint.uri().getPath().substring(1);
        MqttQos qos = MqttQos.fromCode(endpoint.qos());
        byte[] payload = message.getBytes(UTF_8);
        // from here on, the library's MQTT 3 and 5 APIs share no types
        if (endpoint.mqtt5()) {
            Mqtt5ClientBuilder five = builder.useMqttVersion5();
            login.map(Login::five).ifPresent(five::simpleAuth);
            Mqtt5AsyncClient client = five.buildAsync();
            Mqtt5Publish packet = Mqtt5Publish.builder()
                    .topic(topic)
                    .qos(qos)
                    .payload(payload)
                    .build();
            once(
                    client.connect(),
                    () -> client.publish(packet).thenCompose(MqttPublication::accepted),
                    client::disconnect);
        } else {
            Mqtt3ClientBuilder three = builder.useMqttVersion3();
            login.map(Login::three).ifPresent(three::simpleAuth);
            Mqtt3AsyncClient client = three.buildAsync();
            Mqtt3Publish packet = Mqtt3Publish.builder()
                    .topic(topic)
                    .qos(qos)
                    .payload(payload)
                    .build();
            once(client.connect(), () -> client.publish(packet), client::disconnect);
        }
    }

    /** Converts a rejection, which MQTT 5 reports in the result, to a failed future. */
    private static CompletableFuture<?> accepted(Mqtt5PublishResult result) {
        return result.getError().map(CompletableFuture::failedFuture).orElse(CompletableFuture.completedFuture(result));
    }

    private static void once(
            CompletableFuture<?> connected, Supplier<CompletableFuture<?>> publish, Runnable disconnect)
            throws ExecutionException, InterruptedException, TimeoutException {
        try {
            connected.get(SECONDS, TimeUnit.SECONDS);
            publish.get().get(SECONDS, TimeUnit.SECONDS);
        } finally {
            connected.thenRun(disconnect); // even if the connection completes after the timeout
        }
    }
}
