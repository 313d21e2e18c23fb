package org.chancery.features.city.twin.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.hivemq.client.mqtt.MqttClientSslConfig;
import com.hivemq.client.mqtt.mqtt5.Mqtt5AsyncClient;
import com.hivemq.client.mqtt.mqtt5.Mqtt5Client;

/** The endpoint and credentials of an MQTT client. */
record MqttClientSettings(String host, int port, MqttClientSslConfig tls, String user, String password) {

    /** Creates a client for a single connection, so that failed messages are not resent after newer ones. */
    Mqtt5AsyncClient createClient(String id) {
        return Mqtt5Client.builder()
                .identifier(id)
                .serverHost(host)
                .serverPort(port)
                .sslConfig(tls)
                .simpleAuth()
                .username(user)
                .password(password.getBytes(UTF_8))
                .applySimpleAuth()
                .buildAsync();
    }

    @Override
    public String toString() {
        return user + " at " + host + ":" + port;
    }
}
