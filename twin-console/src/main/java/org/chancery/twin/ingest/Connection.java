package org.chancery.twin.ingest;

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
import org.chancery.twin.Fault;
import org.chancery.twin.ingest.Inbox.Parcel;
import org.chancery.twin.ingest.Keyring.Holder;

/**
 * Handles one client of the {@link EmbeddedBroker}, on the broker's thread. A client may publish to one topic and
 * subscribe to one, both named after its login. Section numbers refer to MQTT 5.
 */
final class Connection extends SimpleChannelInboundHandler<MqttMessage> {

    private static final int SECONDS_TO_LOG_IN = 20;

    private final EmbeddedBroker broker;
    private final EmbeddedBroker.Parts parts;
    private final Channel channel;
    private final Future<?> dawdling;

    /** Null until the client has logged in. */
    private Holder holder;

    private String clientId = "";
    private boolean five;
    private boolean ended;
    private boolean decoded;
    private Optional<MqttQoS> listening = Optional.empty();
    private int uncommitted;
    private int lastPacket;
    private int sendable;

    Connection(EmbeddedBroker broker, EmbeddedBroker.Parts parts, Channel channel, SslContext tls) {
        this.broker = broker;
        this.parts = parts;
        this.channel = channel;
        channel.pipeline()
                .addLast(
                        tls.newHandler(channel.alloc()),
                        new WholePackets(() -> holder != null),
                        new OneMessageEach(),
                        new MqttDecoder(Packets.LONGEST, Packets.LONGEST_CLIENT_ID),
                        MqttEncoder.INSTANCE,
                        this);
        dawdling = channel.eventLoop()
                .schedule(() -> end(Disconnect.MAXIMUM_CONNECT_TIME), SECONDS_TO_LOG_IN, TimeUnit.SECONDS);
    }

    /** Returns the login, or an empty string before authentication. */
    String login() {
        return holder == null ? "" : holder.id();
    }

    String clientId() {
        return clientId;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, MqttMessage message) {
        decoded = true;
        if (ended) {
            return;
        }
        if (message.decoderResult().isFailure()) {
            refuse(Fault.Kind.MALFORMED, "packet", Disconnect.MALFORMED_PACKET);
            return;
        }
        MqttMessageType type = message.fixedHeader().messageType();
        if ((holder == null) != (type == MqttMessageType.CONNECT) || !channel.isWritable()) {
            end(Disconnect.PROTOCOL_ERROR); // out of order, or the client is not reading and responses would pile up
            return;
        }
        switch (type) {
            case CONNECT -> connect((MqttConnectMessage) message);
            case PUBLISH -> publish((MqttPublishMessage) message);
            case SUBSCRIBE -> subscribe((MqttSubscribeMessage) message);
            case UNSUBSCRIBE -> unsubscribe((MqttUnsubscribeMessage) message);
            case PINGREQ -> channel.writeAndFlush(MqttMessage.PINGRESP);
            case PUBACK -> sendable++;
            case DISCONNECT -> leave(uncommitted > 0);
            default -> end(Disconnect.PROTOCOL_ERROR);
        }
    }

    /** Handles CONNECT (3.1). */
    private void connect(MqttConnectMessage connect) {
        five = connect.variableHeader().version() == MqttVersion.MQTT_5.protocolLevel();
        Optional<Holder> claimed =
                parts.keys().find(Objects.toString(connect.payload().userName(), ""));
        byte[] password = Objects.requireNonNullElse(connect.payload().passwordInBytes(), new byte[0]);
        if (!broker.isOpen()) {
            turnAway(Packets.unavailable(five));
        } else if (claimed.isEmpty() || !DeviceKey.same(claimed.get().key().password(), new String(password, UTF_8))) {
            Fault.Kind kind = claimed.isEmpty() ? Fault.Kind.UNKNOWN_DEVICE : Fault.Kind.FORGED;
            // Not attributed to a device: an anonymous client must not be able to flood its page or trigger an
            // inspection.
            parts.faults()
                    .note(
                            "",
                            kind,
                            1,
                            Map.of("why", "login", "id", claimed.map(Holder::id).orElse("")));
            turnAway(Packets.notAuthorised(five));
        } else {
            holder = claimed.get();
            String asked = connect.payload().clientIdentifier();
            clientId = asked.isEmpty() ? channel.id().asShortText() : asked;
            sendable = Packets.receiveMaximum(connect);
            dawdling.cancel(false);
            long silence = 1_500L * connect.variableHeader().keepAliveTimeSeconds(); // 3.1.2.10
            channel.pipeline().addFirst(new IdleStateHandler(silence, 0, 0, TimeUnit.MILLISECONDS));
            broker.entered(this);
            channel.writeAndFlush(Packets.accepted(asked.isEmpty() ? Optional.of(clientId) : Optional.empty()));
        }
    }

    private void turnAway(MqttConnectReturnCode why) {
        channel.writeAndFlush(MqttMessageBuilders.connAck().returnCode(why).build());
        leave(false);
    }

    /**
     * Handles PUBLISH (3.3). If the queue is full, stops reading until all of this client's messages are committed, so
     * TCP applies backpressure.
     */
    private void publish(MqttPublishMessage publish) {
        MqttQoS quality = publish.fixedHeader().qosLevel();
        Optional<Disconnect> unoffered = Packets.unoffered(publish, five);
        if (unoffered.isPresent()) {
            refuse(Fault.Kind.MALFORMED, "packet", unoffered.get());
        } else if (!publish.variableHeader().topicName().equals(Line.UP + login())) {
            refuse(Fault.Kind.FORGED, "other-topic", Disconnect.NOT_AUTHORIZED);
        } else if (parts.inbox().overflows()) {
            parts.faults().note("", Fault.Kind.OVERLOAD, 0, Map.of("why", "turned-away"));
            end(Disconnect.SERVER_BUSY);
        } else {
            int packet = publish.variableHeader().packetId();
            uncommitted++;
            Parcel parcel = new Parcel(
                    login(),
                    ByteBufUtil.getBytes(publish.payload()),
                    publish.fixedHeader().isDup(),
                    broker.breaks(login()),
                    parts.clock().instant(),
                    () -> broker.later(() -> committed(quality, packet)));
            if (!parts.inbox().put(parcel)) {
                channel.config().setAutoRead(false);
                parts.faults().note("", Fault.Kind.OVERLOAD, 0, Map.of("why", "held-back"));
            }
        }
    }

    private void committed(MqttQoS quality, int packet) {
        if (quality == MqttQoS.AT_LEAST_ONCE) {
            channel.writeAndFlush(MqttMessageBuilders.pubAck().packetId(packet).build());
        }
        if (--uncommitted == 0) {
            channel.config().setAutoRead(true);
        }
    }

    /** Handles SUBSCRIBE (3.8). */
    private void subscribe(MqttSubscribeMessage subscribe) {
        if (subscribe.payload().topicSubscriptions().isEmpty()) {
            end(Disconnect.PROTOCOL_ERROR);
            return;
        }
        MqttMessageBuilders.SubAckBuilder answer =
                MqttMessageBuilders.subAck().packetId(subscribe.variableHeader().messageId());
        subscribe.payload().topicSubscriptions().forEach(wish -> {
            boolean own = wish.topicFilter().equals(Line.DOWN + login());
            MqttQoS granted =
                    wish.qualityOfService() == MqttQoS.AT_MOST_ONCE ? MqttQoS.AT_MOST_ONCE : MqttQoS.AT_LEAST_ONCE;
            listening = own ? Optional.of(granted) : listening;
            answer.addGrantedQos(own ? granted : MqttQoS.FAILURE);
        });
        channel.writeAndFlush(answer.build());
    }

    /** Handles UNSUBSCRIBE (3.10). */
    private void unsubscribe(MqttUnsubscribeMessage unsubscribe) {
        if (unsubscribe.payload().topics().contains(Line.DOWN + login())) {
            listening = Optional.empty();
        }
        channel.writeAndFlush(Packets.unsubscribed(unsubscribe, five));
    }

    /** Sends a line, or drops it if the client cannot receive now. Commands are resent until answered. */
    void send(String line) {
        if (listening.isEmpty() || !channel.isWritable() || sendable <= 0) {
            return;
        }
        sendable -= listening.get().value();
        lastPacket = lastPacket % 0xffff + 1;
        channel.writeAndFlush(MqttMessageBuilders.publish()
                .topicName(Line.DOWN + login())
                .qos(listening.get())
                .messageId(lastPacket)
                .payload(Unpooled.wrappedBuffer(line.getBytes(UTF_8)))
                .build());
    }

    /** Disconnects the client if the key it logged in with is no longer valid. */
    void checkKey() {
        if (parts.keys()
                .find(login())
                .filter(now -> now.keys() == holder.keys())
                .isEmpty()) {
            end(Disconnect.NOT_AUTHORIZED);
        }
    }

    private void refuse(Fault.Kind kind, String why, Disconnect reason) {
        if (holder != null && !ended) {
            parts.faults().note(login(), kind, 1, Map.of("why", why));
        }
        end(reason);
    }

    /** Disconnects with a reason code (4.13). MQTT 3.1.1 cannot carry one. */
    void end(Disconnect reason) {
        if (five && holder != null && !ended) {
            channel.writeAndFlush(MqttMessageBuilders.disconnect()
                    .reasonCode(reason.byteValue())
                    .build());
        }
        leave(true);
    }

    private void leave(boolean broken) {
        if (!ended) {
            ended = true;
            dawdling.cancel(false);
            broker.left(this, broken);
            channel.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        leave(true);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent && uncommitted == 0) {
            end(Disconnect.KEEP_ALIVE_TIMEOUT);
        }
    }

    /** Closes without logging, because any client can cause a failed handshake or a reset. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof TooLongFrameException) {
            refuse(Fault.Kind.MALFORMED, "packet", Disconnect.PACKET_TOO_LARGE);
        }
        leave(true);
    }

    /** Rejects a complete packet that decodes to nothing, which means that a length field points beyond its end. */
    private final class OneMessageEach extends ChannelInboundHandlerAdapter {

        @Override
        public void channelRead(ChannelHandlerContext context, Object packet) {
            if (ended) {
                ((ByteBuf) packet).release();
                return;
            }
            decoded = false;
            context.fireChannelRead(packet);
            if (!decoded) {
                refuse(Fault.Kind.MALFORMED, "packet", Disconnect.MALFORMED_PACKET);
            }
        }
    }
}
