package org.chancery.twin.ingest;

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
final class Packets {

    /** The maximum size of a payload plus its topic and properties. */
    static final int LONGEST = Line.LONGEST_PUBLISH + 1_024;

    static final int LONGEST_CLIENT_ID = 256;

    private Packets() {}

    /**
     * Builds a CONNACK that declares the unsupported features (MQTT 5, 3.2.2.3): sessions, QoS 2, retained messages,
     * wildcards.
     */
    static MqttMessage accepted(Optional<String> assignedId) {
        MqttProperties offer = new MqttProperties();
        offer.add(new IntegerProperty(MqttProperties.SESSION_EXPIRY_INTERVAL, 0));
        offer.add(new IntegerProperty(MqttProperties.MAXIMUM_QOS, 1));
        offer.add(new IntegerProperty(MqttProperties.MAXIMUM_PACKET_SIZE, LONGEST));
        offer.add(new IntegerProperty(MqttProperties.RETAIN_AVAILABLE, 0));
        offer.add(new IntegerProperty(MqttProperties.WILDCARD_SUBSCRIPTION_AVAILABLE, 0));
        offer.add(new IntegerProperty(MqttProperties.SUBSCRIPTION_IDENTIFIER_AVAILABLE, 0));
        offer.add(new IntegerProperty(MqttProperties.SHARED_SUBSCRIPTION_AVAILABLE, 0));
        assignedId.ifPresent(id -> offer.add(new StringProperty(MqttProperties.ASSIGNED_CLIENT_IDENTIFIER, id)));
        return MqttMessageBuilders.connAck()
                .returnCode(MqttConnectReturnCode.CONNECTION_ACCEPTED)
                .properties(offer)
                .build();
    }

    /**
     * Returns a disconnect reason if a publish uses a feature that was not {@linkplain #accepted advertised}. MQTT
     * 3.1.1 clients do not receive that list.
     */
    static Optional<Disconnect> unoffered(MqttPublishMessage publish, boolean five) {
        if (publish.fixedHeader().qosLevel() == MqttQoS.EXACTLY_ONCE) {
            return Optional.of(Disconnect.QOS_NOT_SUPPORTED);
        }
        if (five && publish.fixedHeader().isRetain()) {
            return Optional.of(Disconnect.RETAIN_NOT_SUPPORTED);
        }
        return Optional.ofNullable(publish.variableHeader().properties().getProperty(MqttProperties.TOPIC_ALIAS))
                .map(alias -> Disconnect.TOPIC_ALIAS_INVALID);
    }

    static MqttConnectReturnCode unavailable(boolean five) {
        return five
                ? MqttConnectReturnCode.CONNECTION_REFUSED_SERVER_UNAVAILABLE_5
                : MqttConnectReturnCode.CONNECTION_REFUSED_SERVER_UNAVAILABLE;
    }

    static MqttConnectReturnCode notAuthorised(boolean five) {
        return five
                ? MqttConnectReturnCode.CONNECTION_REFUSED_BAD_USERNAME_OR_PASSWORD
                : MqttConnectReturnCode.CONNECTION_REFUSED_BAD_USER_NAME_OR_PASSWORD;
    }

    /** Returns the number of unacknowledged publishes that the client accepts (3.1.2.11.3). */
    static int receiveMaximum(MqttConnectMessage connect) {
        return connect.variableHeader().properties().getProperty(MqttProperties.RECEIVE_MAXIMUM)
                        instanceof IntegerProperty most
                ? most.value()
                : 0xffff;
    }

    static MqttMessage unsubscribed(MqttUnsubscribeMessage wish, boolean five) {
        MqttMessageBuilders.UnsubAckBuilder answer =
                MqttMessageBuilders.unsubAck().packetId(wish.variableHeader().messageId());
        if (five) {
            wish.payload().topics().forEach(topic -> answer.addReasonCode((short) 0));
        }
        return answer.build();
    }
}
