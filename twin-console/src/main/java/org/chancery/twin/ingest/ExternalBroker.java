package org.chancery.twin.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.hivemq.client.mqtt.MqttGlobalPublishFilter;
import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.mqtt5.Mqtt5AsyncClient;
import com.hivemq.client.mqtt.mqtt5.message.publish.Mqtt5Publish;
import com.hivemq.client.mqtt.mqtt5.message.subscribe.Mqtt5RetainHandling;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.chancery.twin.Fault;
import org.chancery.twin.IntakeConfig;
import org.chancery.twin.ingest.Inbox.Parcel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client of an external MQTT broker. All nodes share one session, so the broker retains unacknowledged messages for
 * the next leader. Messages that the broker drops after acknowledging them to a device appear as gaps.
 */
final class ExternalBroker implements Broker {

    private static final Logger LOG = LoggerFactory.getLogger(ExternalBroker.class);

    private static final String SESSION = "chancery-twin";
    private static final Duration SESSION_LASTS = Duration.ofDays(7);
    private static final Duration TRY_AGAIN = Duration.ofSeconds(1);

    /** The maximum number of unacknowledged publishes; the rest wait at the broker. */
    private static final int UNDER_WAY = 500;

    private final Dial dial;
    private final Inbox inbox;
    private final Faults faults;
    private final InstantSource clock;

    /** Null while suspended. */
    private volatile Mqtt5AsyncClient client;

    private CompletableFuture<?> subscribed = CompletableFuture.completedFuture(null);
    private long connections;
    private long tryAt = System.nanoTime();
    private volatile boolean complained;

    ExternalBroker(IntakeConfig.External config, Inbox inbox, Faults faults, InstantSource clock) {
        this.dial = new Dial(
                config.host(), config.port(), Tls.client(config.trusted()).build(), config.user(), password(config));
        this.inbox = inbox;
        this.faults = faults;
        this.clock = clock;
    }

    private static String password(IntakeConfig.External config) {
        try {
            return Files.readString(config.passwordFile()).lines().findFirst().orElse("");
        } catch (IOException e) {
            throw new IllegalStateException("cannot read the broker password from " + config.passwordFile(), e);
        }
    }

    @Override
    public URI address() {
        return URI.create("mqtts://" + dial.host() + ":" + dial.port());
    }

    @Override
    public synchronized void open() {
        if (!subscribed.isDone() || isOpen() || System.nanoTime() - tryAt < 0) {
            return;
        }
        shut();
        tryAt = System.nanoTime() + TRY_AGAIN.toNanos();
        long breaks = ++connections;
        AtomicInteger underWay = new AtomicInteger();
        Mqtt5AsyncClient next = dial.client(SESSION);
        client = next;
        next.publishes(
                MqttGlobalPublishFilter.ALL, publish -> take(next, publish, breaks, underWay), Runnable::run, true);
        subscribed = next.connectWith()
                .cleanStart(false)
                .sessionExpiryInterval(SESSION_LASTS.toSeconds())
                .keepAlive(20)
                .restrictions()
                .receiveMaximum(UNDER_WAY)
                .maximumPacketSize(Packets.LONGEST)
                .applyRestrictions()
                .send()
                .thenCompose(accepted -> next.subscribeWith()
                        .topicFilter(Line.UP + "+")
                        .qos(MqttQos.AT_LEAST_ONCE)
                        .retainHandling(Mqtt5RetainHandling.DO_NOT_SEND)
                        .send())
                .whenComplete((granted, failure) -> tell(failure));
    }

    private void tell(Throwable failure) {
        if (failure == null) {
            LOG.info("Receiving readings from the broker as {}", dial);
        } else if (!complained) {
            LOG.warn("Cannot connect to the broker as {}; retrying every second: {}", dial, failure.toString());
        }
        complained = failure != null;
    }

    private synchronized void take(Mqtt5AsyncClient from, Mqtt5Publish publish, long breaks, AtomicInteger underWay) {
        if (from != client) {
            return;
        }
        if (publish.getQos() == MqttQos.AT_MOST_ONCE && inbox.overflows()) { // the broker applies no flow control at QoS 0
            faults.note("", Fault.Kind.OVERLOAD, 1, Map.of("why", "dropped"));
            publish.acknowledge();
            return;
        }
        String topic = publish.getTopic().toString();
        String sender = topic.startsWith(Line.UP) ? topic.substring(Line.UP.length()) : "";
        boolean last = underWay.incrementAndGet() >= UNDER_WAY;
        Parcel parcel = new Parcel(sender, publish.getPayloadAsBytes(), false, breaks, clock.instant(), () -> {
            underWay.decrementAndGet();
            publish.acknowledge();
        });
        if (!inbox.put(parcel) || last) {
            faults.note("", Fault.Kind.OVERLOAD, 0, Map.of("why", "held-back"));
        }
    }

    @Override
    public synchronized boolean isOpen() {
        return client != null
                && client.getState().isConnected()
                && subscribed.isDone()
                && !subscribed.isCompletedExceptionally();
    }

    @Override
    public synchronized void shut() {
        Mqtt5AsyncClient last = client;
        client = null;
        if (last != null) {
            subscribed.whenComplete((granted, failure) -> last.disconnect());
        }
    }

    /**
     * Sends at QoS 0. Commands are resent until answered, and a broker that stored each copy would deliver them all.
     */
    @Override
    public void send(String login, String line) {
        Mqtt5AsyncClient now = client;
        if (now != null) {
            now.publishWith()
                    .topic(Line.DOWN + login)
                    .payload(line.getBytes(UTF_8))
                    .send();
        }
    }

    /** Does nothing, since the external broker owns the connection. The device's messages are rejected from now on. */
    @Override
    public void hangUp(String login) {}

    /** Returns the twin's own settings, because the external broker does not know newly issued logins. */
    @Override
    public Dial dial(String login, DeviceKey key) {
        return dial;
    }

    @Override
    public void close() {
        shut();
    }
}
