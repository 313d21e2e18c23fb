package org.chancery.features.city.twin.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.mqtt.MqttConnectMessage;
import io.netty.handler.codec.mqtt.MqttConnectReturnCode;
import io.netty.handler.codec.mqtt.MqttDecoder;
import io.netty.handler.codec.mqtt.MqttEncoder;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageBuilders;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.netty.handler.codec.mqtt.MqttReasonCodes.Disconnect;
import io.netty.handler.codec.mqtt.MqttSubscribeMessage;
import io.netty.handler.codec.mqtt.MqttUnsubscribeMessage;
import io.netty.handler.codec.mqtt.MqttVersion;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.chancery.features.city.twin.IngestFault;
import org.chancery.features.city.twin.ingest.DeviceKeyCache.EnrolledDevice;
import org.chancery.features.city.twin.ingest.IngestQueue.Delivery;

/**
 * Handles one client of the {@link EmbeddedMqttBroker}, on the broker's thread. A client may publish to one topic and
 * subscribe to one, both named after its login. A gateway with a mapping may publish to any topic, since
 * its topics are often fixed. Section numbers refer to MQTT 5.
 */
final class MqttConnectionHandler extends SimpleChannelInboundHandler<MqttMessage> {

    private static final int LOGIN_TIMEOUT_SECONDS = 20;

    private final EmbeddedMqttBroker broker;
    private final EmbeddedMqttBroker.Dependencies dependencies;
    private final Channel channel;
    private final Future<?> loginTimeout;

    /** Null until the client has logged in. */
    private EnrolledDevice principal;

    private String clientId = "";
    private boolean mqtt5;
    private boolean closed;
    private boolean decoded;
    private Optional<MqttQoS> subscriptionQos = Optional.empty();
    private int uncommitted;
    private int lastPacketId;
    private int sendQuota;

    MqttConnectionHandler(
            EmbeddedMqttBroker broker, EmbeddedMqttBroker.Dependencies dependencies, Channel channel, SslContext tls) {
        this.broker = broker;
        this.dependencies = dependencies;
        this.channel = channel;
        channel.pipeline()
                .addLast(
                        tls.newHandler(channel.alloc()),
                        new MqttFrameDecoder(() -> principal != null),
                        new IncompletePacketDetector(),
                        new MqttDecoder(MqttPackets.MAX_PACKET_BYTES, MqttPackets.MAX_CLIENT_ID_LENGTH),
                        MqttEncoder.INSTANCE,
                        this);
        loginTimeout = channel.eventLoop()
                .schedule(() -> disconnect(Disconnect.MAXIMUM_CONNECT_TIME), LOGIN_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** Returns the login, or an empty string before authentication. */
    String login() {
        return principal == null ? "" : principal.id();
    }

    String clientId() {
        return clientId;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, MqttMessage message) {
        decoded = true;
        if (closed) {
            return;
        }
        if (message.decoderResult().isFailure()) {
            reject(IngestFault.Kind.MALFORMED, "packet", Disconnect.MALFORMED_PACKET);
            return;
        }
        MqttMessageType type = message.fixedHeader().messageType();
        if ((principal == null) != (type == MqttMessageType.CONNECT) || !channel.isWritable()) {
            disconnect(
                    Disconnect
                            .PROTOCOL_ERROR); // out of order, or the client is not reading and responses would pile up
            return;
        }
        switch (type) {
            case CONNECT -> connect((MqttConnectMessage) message);
            case PUBLISH -> publish((MqttPublishMessage) message);
            case SUBSCRIBE -> subscribe((MqttSubscribeMessage) message);
            case UNSUBSCRIBE -> unsubscribe((MqttUnsubscribeMessage) message);
            case PINGREQ -> channel.writeAndFlush(MqttMessage.PINGRESP);
            case PUBACK -> sendQuota++;
            case DISCONNECT -> closeChannel(uncommitted > 0);
            default -> disconnect(Disconnect.PROTOCOL_ERROR);
        }
    }

    /** Handles CONNECT (3.1). */
    private void connect(MqttConnectMessage connect) {
        mqtt5 = connect.variableHeader().version() == MqttVersion.MQTT_5.protocolLevel();
        Optional<EnrolledDevice> claimed =
                dependencies.keys().find(Objects.toString(connect.payload().userName(), ""));
        byte[] password = Objects.requireNonNullElse(connect.payload().passwordInBytes(), new byte[0]);
        if (!broker.isOpen()) {
            rejectConnect(MqttPackets.unavailableCode(mqtt5));
        } else if (claimed.isEmpty()
                || !DeviceKey.constantTimeEquals(claimed.get().key().password(), new String(password, UTF_8))) {
            IngestFault.Kind kind = claimed.isEmpty() ? IngestFault.Kind.UNKNOWN_DEVICE : IngestFault.Kind.FORGED;
            // Not attributed to a device: an anonymous client must not be able to flood its page or trigger an
            // inspection.
            dependencies
                    .faults()
                    .record(
                            "",
                            kind,
                            1,
                            Map.of(
                                    "why",
                                    "login",
                                    "id",
                                    claimed.map(EnrolledDevice::id).orElse("")));
            rejectConnect(MqttPackets.badCredentialsCode(mqtt5));
        } else {
            principal = claimed.get();
            String requestedId = connect.payload().clientIdentifier();
            clientId = requestedId.isEmpty() ? channel.id().asShortText() : requestedId;
            sendQuota = MqttPackets.receiveMaximum(connect);
            loginTimeout.cancel(false);
            long idleTimeoutMillis = 1_500L * connect.variableHeader().keepAliveTimeSeconds(); // 3.1.2.10
            channel.pipeline().addFirst(new IdleStateHandler(idleTimeoutMillis, 0, 0, TimeUnit.MILLISECONDS));
            broker.onAuthenticated(this);
            channel.writeAndFlush(
                    MqttPackets.connAck(requestedId.isEmpty() ? Optional.of(clientId) : Optional.empty()));
        }
    }

    private void rejectConnect(MqttConnectReturnCode code) {
        channel.writeAndFlush(MqttMessageBuilders.connAck().returnCode(code).build());
        closeChannel(false);
    }

    /**
     * Handles PUBLISH (3.3). If the queue is full, stops reading until all of this client's messages are committed, so
     * TCP applies backpressure.
     */
    private void publish(MqttPublishMessage publish) {
        MqttQoS qos = publish.fixedHeader().qosLevel();
        Optional<Disconnect> unsupported = MqttPackets.findUnsupportedFeature(publish, mqtt5);
        if (unsupported.isPresent()) {
            reject(IngestFault.Kind.MALFORMED, "packet", unsupported.get());
        } else if (!publish.variableHeader().topicName().equals(DeviceMessage.UPLINK_TOPIC_PREFIX + login())
                && !dependencies.hasMapping().test(login())) {
            reject(IngestFault.Kind.FORGED, "other-topic", Disconnect.NOT_AUTHORIZED);
        } else if (dependencies.queue().isOverflowing()) {
            dependencies.faults().record("", IngestFault.Kind.OVERLOAD, 0, Map.of("why", "turned-away"));
            disconnect(Disconnect.SERVER_BUSY);
        } else {
            int packet = publish.variableHeader().packetId();
            uncommitted++;
            Delivery delivery = new Delivery(
                    login(),
                    publish.variableHeader().topicName(),
                    ByteBufUtil.getBytes(publish.payload()),
                    publish.fixedHeader().isDup(),
                    broker.disconnectCount(login()),
                    dependencies.clock().instant(),
                    () -> broker.runOnEventLoop(() -> onCommitted(qos, packet)));
            if (!dependencies.queue().put(delivery)) {
                channel.config().setAutoRead(false);
                dependencies.faults().record("", IngestFault.Kind.OVERLOAD, 0, Map.of("why", "held-back"));
            }
        }
    }

    private void onCommitted(MqttQoS qos, int packet) {
        if (qos == MqttQoS.AT_LEAST_ONCE) {
            channel.writeAndFlush(MqttMessageBuilders.pubAck().packetId(packet).build());
        }
        if (--uncommitted == 0) {
            channel.config().setAutoRead(true);
        }
    }

    /** Handles SUBSCRIBE (3.8). */
    private void subscribe(MqttSubscribeMessage subscribe) {
        if (subscribe.payload().topicSubscriptions().isEmpty()) {
            disconnect(Disconnect.PROTOCOL_ERROR);
            return;
        }
        MqttMessageBuilders.SubAckBuilder subAck =
                MqttMessageBuilders.subAck().packetId(subscribe.variableHeader().messageId());
        subscribe.payload().topicSubscriptions().forEach(subscription -> {
            boolean own = subscription.topicFilter().equals(DeviceMessage.DOWNLINK_TOPIC_PREFIX + login());
            MqttQoS granted = subscription.qualityOfService() == MqttQoS.AT_MOST_ONCE
                    ? MqttQoS.AT_MOST_ONCE
                    : MqttQoS.AT_LEAST_ONCE;
            subscriptionQos = own ? Optional.of(granted) : subscriptionQos;
            subAck.addGrantedQos(own ? granted : MqttQoS.FAILURE);
        });
        channel.writeAndFlush(subAck.build());
    }

    /** Handles UNSUBSCRIBE (3.10). */
    private void unsubscribe(MqttUnsubscribeMessage unsubscribe) {
        if (unsubscribe.payload().topics().contains(DeviceMessage.DOWNLINK_TOPIC_PREFIX + login())) {
            subscriptionQos = Optional.empty();
        }
        channel.writeAndFlush(MqttPackets.unsubAck(unsubscribe, mqtt5));
    }

    /** Sends a line, or drops it if the client cannot receive now. Commands are resent until answered. */
    void send(String line) {
        if (subscriptionQos.isEmpty() || !channel.isWritable() || sendQuota <= 0) {
            return;
        }
        sendQuota -= subscriptionQos.get().value();
        lastPacketId = lastPacketId % 0xffff + 1;
        channel.writeAndFlush(MqttMessageBuilders.publish()
                .topicName(DeviceMessage.DOWNLINK_TOPIC_PREFIX + login())
                .qos(subscriptionQos.get())
                .messageId(lastPacketId)
                .payload(Unpooled.wrappedBuffer(line.getBytes(UTF_8)))
                .build());
    }

    /** Disconnects the client if the key it logged in with is no longer valid. */
    void checkKey() {
        if (dependencies
                .keys()
                .find(login())
                .filter(now -> now.keyVersion() == principal.keyVersion())
                .isEmpty()) {
            disconnect(Disconnect.NOT_AUTHORIZED);
        }
    }

    private void reject(IngestFault.Kind kind, String code, Disconnect reason) {
        if (principal != null && !closed) {
            dependencies.faults().record(login(), kind, 1, Map.of("why", code));
        }
        disconnect(reason);
    }

    /** Disconnects with a reason code (4.13). MQTT 3.1.1 cannot carry one. */
    void disconnect(Disconnect reason) {
        if (mqtt5 && principal != null && !closed) {
            channel.writeAndFlush(MqttMessageBuilders.disconnect()
                    .reasonCode(reason.byteValue())
                    .build());
        }
        closeChannel(true);
    }

    private void closeChannel(boolean unclean) {
        if (!closed) {
            closed = true;
            loginTimeout.cancel(false);
            broker.onDisconnected(this, unclean);
            channel.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        closeChannel(true);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent && uncommitted == 0) {
            disconnect(Disconnect.KEEP_ALIVE_TIMEOUT);
        }
    }

    /** Closes without logging, because any client can cause a failed handshake or a reset. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof TooLongFrameException) {
            reject(IngestFault.Kind.MALFORMED, "packet", Disconnect.PACKET_TOO_LARGE);
        }
        closeChannel(true);
    }

    /** Rejects a complete packet that decodes to nothing, which means that a length field points beyond its end. */
    private final class IncompletePacketDetector extends ChannelInboundHandlerAdapter {

        @Override
        public void channelRead(ChannelHandlerContext context, Object packet) {
            if (closed) {
                ((ByteBuf) packet).release();
                return;
            }
            decoded = false;
            context.fireChannelRead(packet);
            if (!decoded) {
                reject(IngestFault.Kind.MALFORMED, "packet", Disconnect.MALFORMED_PACKET);
            }
        }
    }
}
