package org.chancery.twin.ingest;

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
import org.chancery.twin.IntakeConfig;
import org.chancery.twin.IntakeConfig.Identity;

/**
 * An MQTT 5 and 3.1.1 broker for devices, built on Netty's codec. It neither routes between clients nor stores messages
 * for them. Unlike a general-purpose broker, it can therefore acknowledge a publish only after the journal has
 * committed it. All state is confined to one thread.
 */
final class EmbeddedBroker implements Broker {

    private static final int MOST_CONNECTIONS = 20_000;
    private static final int MOST_STRANGERS = 2_000;
    private static final int MOST_OF_ONE_LOGIN = 4;

    /** The dependencies shared by all connections. */
    record Parts(Keyring keys, Inbox inbox, Faults faults, InstantSource clock) {}

    private final Parts parts;
    private final Identity identity;
    private final EventLoopGroup thread;
    private final InetSocketAddress bound;
    private final String host;
    private final Map<String, List<Connection>> byLogin = new HashMap<>();
    private final Map<String, Long> breaks = new HashMap<>();
    private final Set<Connection> all = new HashSet<>();
    private final SequencedSet<Connection> strangers = new LinkedHashSet<>();
    private volatile boolean open;

    /** @throws IllegalStateException if the address cannot be bound */
    EmbeddedBroker(IntakeConfig.Embedded config, Path folder, Parts parts) {
        this.parts = parts;
        this.host = config.host();
        this.identity = config.identity().orElseGet(() -> Tls.own(folder, config.host()));
        SslContext tls = Tls.server(identity);
        thread = new MultiThreadIoEventLoopGroup(
                1, new DefaultThreadFactory("twin-broker", true), NioIoHandler.newFactory());
        ChannelFuture listening = new ServerBootstrap()
                .group(thread)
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
        if (!listening.isSuccess()) {
            close();
            throw new IllegalStateException(
                    "the broker cannot listen at %s:%d; set chancery.city.broker.host and .port"
                            .formatted(config.host(), config.port()),
                    listening.cause());
        }
        bound = (InetSocketAddress) listening.channel().localAddress();
    }

    /**
     * Accepts a connection. At the limit, evicts the oldest unauthenticated one, so idle sockets cannot lock devices
     * out.
     */
    private void accept(Channel channel, SslContext tls) {
        if (all.size() - strangers.size() >= MOST_CONNECTIONS) {
            channel.close();
            return;
        }
        if (strangers.size() >= MOST_STRANGERS) {
            strangers.removeFirst().end(Disconnect.SERVER_BUSY);
        }
        Connection connection = new Connection(this, parts, channel, tls);
        all.add(connection);
        strangers.add(connection);
    }

    /**
     * Registers a client. Session takeover (MQTT 5, 3.1.4) applies only within a login, so no client can evict another
     * device.
     */
    void entered(Connection connection) {
        strangers.remove(connection);
        if (!of(connection.login()).isEmpty()) { // the existing connection may be dead, and the device may have noticed first
            breaks.merge(connection.login(), 1L, Long::sum);
        }
        for (Connection other : of(connection.login())) {
            if (other.clientId().equals(connection.clientId())
                    || of(connection.login()).size() >= MOST_OF_ONE_LOGIN) {
                other.end(Disconnect.SESSION_TAKEN_OVER);
            }
        }
        byLogin.computeIfAbsent(connection.login(), login -> new ArrayList<>(1)).add(connection);
    }

    /** @param broken whether acknowledgements may have been lost */
    void left(Connection connection, boolean broken) {
        all.remove(connection);
        strangers.remove(connection);
        List<Connection> others = byLogin.get(connection.login());
        if (others != null && others.remove(connection) && broken) {
            breaks.merge(connection.login(), 1L, Long::sum);
        }
    }

    long breaks(String login) {
        return breaks.getOrDefault(login, 0L);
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
    public void shut() {
        open = false;
        thread.submit(() -> List.copyOf(all).forEach(each -> each.end(Disconnect.USE_ANOTHER_SERVER)))
                .awaitUninterruptibly();
    }

    @Override
    public void send(String login, String line) {
        later(() -> of(login).forEach(connection -> connection.send(line)));
    }

    @Override
    public void hangUp(String login) {
        later(() -> of(login).forEach(Connection::checkKey));
    }

    /** Pins the broker's own certificate, so host name verification is not needed. */
    @Override
    public Dial dial(String login, DeviceKey key) {
        return new Dial(
                bound.getAddress().isAnyLocalAddress() ? "127.0.0.1" : host,
                bound.getPort(),
                Tls.client(Optional.of(identity.certificate()))
                        .hostnameVerifier((name, session) -> true)
                        .build(),
                login,
                key.password());
    }

    /** Runs a task on the broker's thread. After close, the task is dropped, since no clients remain. */
    void later(Runnable work) {
        try {
            thread.execute(work);
        } catch (RejectedExecutionException e) {
            open = false;
        }
    }

    private List<Connection> of(String login) {
        return List.copyOf(byLogin.getOrDefault(login, List.of()));
    }

    @Override
    public void close() {
        open = false;
        thread.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
