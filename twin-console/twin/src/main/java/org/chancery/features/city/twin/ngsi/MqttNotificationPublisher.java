package org.chancery.features.city.twin.ngsi;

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
final class MqttNotificationPublisher {

    private static final long TIMEOUT_SECONDS = NgsiNotificationSender.TIMEOUT.toSeconds();

    private record Credentials(String user, byte[] password) {

        static Credentials of(String userInfo) {
            String[] parts = userInfo.replace("+", "%2B").split(":", 2);
            String password = parts.length > 1 ? URLDecoder.decode(parts[1], UTF_8) : "";
            return new Credentials(URLDecoder.decode(parts[0], UTF_8), password.getBytes(UTF_8));
        }

        Mqtt5SimpleAuth toMqtt5Auth() {
            return Mqtt5SimpleAuth.builder().username(user).password(password).build();
        }

        Mqtt3SimpleAuth toMqtt3Auth() {
            return Mqtt3SimpleAuth.builder().username(user).password(password).build();
        }
    }

    private MqttNotificationPublisher() {}

    static void publish(SubscriptionEndpoint endpoint, String message)
            throws ExecutionException, InterruptedException, TimeoutException {
        MqttClientBuilder builder = MqttClient.builder()
                .transportConfig()
                .serverHost(endpoint.uri().getHost())
                .serverPort(endpoint.port())
                .socketConnectTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .mqttConnectTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .applyTransportConfig();
        if (endpoint.uri().getScheme().equals("mqtts")) {
            builder = builder.sslWithDefaultConfig();
        }
        Optional<Credentials> credentials =
                Optional.ofNullable(endpoint.uri().getRawUserInfo()).map(Credentials::of);
        String topic = endpoint.uri().getPath().substring(1);
        MqttQos qos = MqttQos.fromCode(endpoint.qos());
        byte[] payload = message.getBytes(UTF_8);
        // from here on, the library's MQTT 3 and 5 APIs share no types
        if (endpoint.mqtt5()) {
            Mqtt5ClientBuilder v5Builder = builder.useMqttVersion5();
            credentials.map(Credentials::toMqtt5Auth).ifPresent(v5Builder::simpleAuth);
            Mqtt5AsyncClient client = v5Builder.buildAsync();
            Mqtt5Publish packet = Mqtt5Publish.builder()
                    .topic(topic)
                    .qos(qos)
                    .payload(payload)
                    .build();
            publishAndDisconnect(
                    client.connect(),
                    () -> client.publish(packet).thenCompose(MqttNotificationPublisher::failOnError),
                    client::disconnect);
        } else {
            Mqtt3ClientBuilder v3Builder = builder.useMqttVersion3();
            credentials.map(Credentials::toMqtt3Auth).ifPresent(v3Builder::simpleAuth);
            Mqtt3AsyncClient client = v3Builder.buildAsync();
            Mqtt3Publish packet = Mqtt3Publish.builder()
                    .topic(topic)
                    .qos(qos)
                    .payload(payload)
                    .build();
            publishAndDisconnect(client.connect(), () -> client.publish(packet), client::disconnect);
        }
    }

    /** Converts a rejection, which MQTT 5 reports in the result, to a failed future. */
    private static CompletableFuture<?> failOnError(Mqtt5PublishResult result) {
        return result.getError().map(CompletableFuture::failedFuture).orElse(CompletableFuture.completedFuture(result));
    }

    private static void publishAndDisconnect(
            CompletableFuture<?> connected, Supplier<CompletableFuture<?>> publish, Runnable disconnect)
            throws ExecutionException, InterruptedException, TimeoutException {
        try {
            connected.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            publish.get().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } finally {
            connected.thenRun(disconnect); // even if the connection completes after the timeout
        }
    }
}
