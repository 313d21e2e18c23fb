package org.chancery.features.city.twin.ingest;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.mqtt.MqttReasonCodes.Disconnect;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.chancery.features.city.twin.IngestConfig;
import org.chancery.features.city.twin.IngestConfig.Identity;

/**
 * An MQTT 5 and 3.1.1 broker for devices, built on Netty's codec. It neither routes between clients nor stores messages
 * for them. Unlike a general-purpose broker, it can therefore acknowledge a publish only after the journal has
 * committed it. All state is confined to one thread.
 */
final class EmbeddedMqttBroker implements IngestBroker {

    private static final int MAX_CONNECTIONS = 20_000;
    private static final int MAX_UNAUTHENTICATED = 2_000;
    private static final int MAX_CONNECTIONS_PER_LOGIN = 4;

    /** The dependencies shared by all connections. */
    record Dependencies(
            DeviceKeyCache keys,
            IngestQueue queue,
            DeviceFaultThrottle faults,
            InstantSource clock,
            Predicate<String> hasMapping) {}

    private final Dependencies dependencies;
    private final Identity identity;
    private final EventLoopGroup eventLoop;
    private final InetSocketAddress bound;
    private final String host;
    private final Map<String, List<MqttConnectionHandler>> byLogin = new HashMap<>();
    private final Map<String, Long> disconnectCounts = new HashMap<>();
    private final Set<MqttConnectionHandler> connections = new HashSet<>();
    private final SequencedSet<MqttConnectionHandler> unauthenticated = new LinkedHashSet<>();
    private volatile boolean open;

    /** @throws IllegalStateException if the address cannot be bound */
    EmbeddedMqttBroker(IngestConfig.Embedded config, Path directory, Dependencies dependencies) {
        this.dependencies = dependencies;
        this.host = config.host();
        this.identity = config.identity().orElseGet(() -> MqttTls.loadOrCreateIdentity(directory, config.host()));
        SslContext tls = MqttTls.serverContext(identity);
        eventLoop = new MultiThreadIoEventLoopGroup(
                1, new DefaultThreadFactory("twin-broker", true), NioIoHandler.newFactory());
        ChannelFuture bindFuture = new ServerBootstrap()
                .group(eventLoop)
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accept(channel, tls);
                    }
                })
                .bind(config.host(), config.port())
                .awaitUninterruptibly();
        if (!bindFuture.isSuccess()) {
            close();
            throw new IllegalStateException(
                    "the broker cannot listen at %s:%d; set chancery.city.broker.host and .port"
                            .formatted(config.host(), config.port()),
                    bindFuture.cause());
        }
        bound = (InetSocketAddress) bindFuture.channel().localAddress();
    }

    /**
     * Accepts a connection. At the limit, evicts the oldest unauthenticated one, so idle sockets cannot lock devices
     * out.
     */
    private void accept(Channel channel, SslContext tls) {
        if (connections.size() - unauthenticated.size() >= MAX_CONNECTIONS) {
            channel.close();
            return;
        }
        if (unauthenticated.size() >= MAX_UNAUTHENTICATED) {
            unauthenticated.removeFirst().disconnect(Disconnect.SERVER_BUSY);
        }
        MqttConnectionHandler connection = new MqttConnectionHandler(this, dependencies, channel, tls);
        connections.add(connection);
        unauthenticated.add(connection);
    }

    /**
     * Registers a client. Session takeover (MQTT 5, 3.1.4) applies only within a login, so no client can evict another
     * device.
     */
    void onAuthenticated(MqttConnectionHandler connection) {
        unauthenticated.remove(connection);
        if (!connectionsOf(connection.login())
                .isEmpty()) { // the existing connection may be dead, and the device may have noticed first
            disconnectCounts.merge(connection.login(), 1L, Long::sum);
        }
        for (MqttConnectionHandler other : connectionsOf(connection.login())) {
            if (other.clientId().equals(connection.clientId())
                    || connectionsOf(connection.login()).size() >= MAX_CONNECTIONS_PER_LOGIN) {
                other.disconnect(Disconnect.SESSION_TAKEN_OVER);
            }
        }
        byLogin.computeIfAbsent(connection.login(), login -> new ArrayList<>(1)).add(connection);
    }

    /** @param unclean whether acknowledgements may have been lost */
    void onDisconnected(MqttConnectionHandler connection, boolean unclean) {
        connections.remove(connection);
        unauthenticated.remove(connection);
        List<MqttConnectionHandler> others = byLogin.get(connection.login());
        if (others != null && others.remove(connection) && unclean) {
            disconnectCounts.merge(connection.login(), 1L, Long::sum);
        }
    }

    long disconnectCount(String login) {
        return disconnectCounts.getOrDefault(login, 0L);
    }

    @Override
    public URI address() {
        try {
            return new URI("mqtts", null, host, bound.getPort(), null, null, null);
        } catch (URISyntaxException e) {
            throw new IllegalStateException("invalid broker host: " + host, e);
        }
    }

    @Override
    public void open() {
        open = true;
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public void suspend() {
        open = false;
        eventLoop
                .submit(() -> List.copyOf(connections).forEach(each -> each.disconnect(Disconnect.USE_ANOTHER_SERVER)))
                .awaitUninterruptibly();
    }

    @Override
    public void send(String login, String line) {
        runOnEventLoop(() -> connectionsOf(login).forEach(connection -> connection.send(line)));
    }

    @Override
    public void disconnect(String login) {
        runOnEventLoop(() -> connectionsOf(login).forEach(MqttConnectionHandler::checkKey));
    }

    /** Pins the broker's own certificate, so host name verification is not needed. */
    @Override
    public MqttClientSettings clientSettings(String login, DeviceKey key) {
        return new MqttClientSettings(
                bound.getAddress().isAnyLocalAddress() ? "127.0.0.1" : host,
                bound.getPort(),
                MqttTls.clientConfig(Optional.of(identity.certificate()))
                        .hostnameVerifier((name, session) -> true)
                        .build(),
                login,
                key.password());
    }

    /** Runs a task on the broker's thread. After close, the task is dropped, since no clients remain. */
    void runOnEventLoop(Runnable task) {
        try {
            eventLoop.execute(task);
        } catch (RejectedExecutionException e) {
            open = false;
        }
    }

    private List<MqttConnectionHandler> connectionsOf(String login) {
        return List.copyOf(byLogin.getOrDefault(login, List.of()));
    }

    @Override
    public void close() {
        open = false;
        eventLoop.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
