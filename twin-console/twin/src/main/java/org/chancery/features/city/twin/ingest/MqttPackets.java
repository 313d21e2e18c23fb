package org.chancery.features.city.twin.ingest;

import io.netty.handler.codec.mqtt.MqttConnectMessage;
import io.netty.handler.codec.mqtt.MqttConnectReturnCode;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageBuilders;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttProperties.IntegerProperty;
import io.netty.handler.codec.mqtt.MqttProperties.StringProperty;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.netty.handler.codec.mqtt.MqttReasonCodes.Disconnect;
import io.netty.handler.codec.mqtt.MqttUnsubscribeMessage;
import java.util.Optional;

/** Handles the differences between MQTT 5 and 3.1.1. Netty's encoder omits properties for 3.1.1. */
final class MqttPackets {

    /** The maximum size of a payload plus its topic and properties. */
    static final int MAX_PACKET_BYTES = DeviceMessage.MAX_PAYLOAD_BYTES + 1_024;

    static final int MAX_CLIENT_ID_LENGTH = 256;

    private MqttPackets() {}

    /**
     * Builds a CONNACK that declares the unsupported features (MQTT 5, 3.2.2.3): sessions, QoS 2, retained messages,
     * wildcards.
     */
    static MqttMessage connAck(Optional<String> assignedId) {
        MqttProperties properties = new MqttProperties();
        properties.add(new IntegerProperty(MqttProperties.SESSION_EXPIRY_INTERVAL, 0));
        properties.add(new IntegerProperty(MqttProperties.MAXIMUM_QOS, 1));
        properties.add(new IntegerProperty(MqttProperties.MAXIMUM_PACKET_SIZE, MAX_PACKET_BYTES));
        properties.add(new IntegerProperty(MqttProperties.RETAIN_AVAILABLE, 0));
        properties.add(new IntegerProperty(MqttProperties.WILDCARD_SUBSCRIPTION_AVAILABLE, 0));
        properties.add(new IntegerProperty(MqttProperties.SUBSCRIPTION_IDENTIFIER_AVAILABLE, 0));
        properties.add(new IntegerProperty(MqttProperties.SHARED_SUBSCRIPTION_AVAILABLE, 0));
        assignedId.ifPresent(id -> properties.add(new StringProperty(MqttProperties.ASSIGNED_CLIENT_IDENTIFIER, id)));
        return MqttMessageBuilders.connAck()
                .returnCode(MqttConnectReturnCode.CONNECTION_ACCEPTED)
                .properties(properties)
                .build();
    }

    /**
     * Returns a disconnect reason if a publish uses a feature that was not {@linkplain #connAck advertised}. MQTT
     * 3.1.1 clients do not receive that list.
     */
    static Optional<Disconnect> findUnsupportedFeature(MqttPublishMessage publish, boolean mqtt5) {
        if (publish.fixedHeader().qosLevel() == MqttQoS.EXACTLY_ONCE) {
            return Optional.of(Disconnect.QOS_NOT_SUPPORTED);
        }
        if (mqtt5 && publish.fixedHeader().isRetain()) {
            return Optional.of(Disconnect.RETAIN_NOT_SUPPORTED);
        }
        return Optional.ofNullable(publish.variableHeader().properties().getProperty(MqttProperties.TOPIC_ALIAS))
                .map(alias -> Disconnect.TOPIC_ALIAS_INVALID);
    }

    static MqttConnectReturnCode unavailableCode(boolean mqtt5) {
        return mqtt5
                ? MqttConnectReturnCode.CONNECTION_REFUSED_SERVER_UNAVAILABLE_5
                : MqttConnectReturnCode.CONNECTION_REFUSED_SERVER_UNAVAILABLE;
    }

    static MqttConnectReturnCode badCredentialsCode(boolean mqtt5) {
        return mqtt5
                ? MqttConnectReturnCode.CONNECTION_REFUSED_BAD_USERNAME_OR_PASSWORD
                : MqttConnectReturnCode.CONNECTION_REFUSED_BAD_USER_NAME_OR_PASSWORD;
    }

    /** Returns the number of unacknowledged publishes that the client accepts (3.1.2.11.3). */
    static int receiveMaximum(MqttConnectMessage connect) {
        return connect.variableHeader().properties().getProperty(MqttProperties.RECEIVE_MAXIMUM)
                        instanceof IntegerProperty maximum
                ? maximum.value()
                : 0xffff;
    }

    static MqttMessage unsubAck(MqttUnsubscribeMessage request, boolean mqtt5) {
        MqttMessageBuilders.UnsubAckBuilder ack =
                MqttMessageBuilders.unsubAck().packetId(request.variableHeader().messageId());
        if (mqtt5) {
            request.payload().topics().forEach(topic -> ack.addReasonCode((short) 0));
        }
        return ack.build();
    }
}
