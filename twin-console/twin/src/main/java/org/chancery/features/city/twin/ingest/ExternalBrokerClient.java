package org.chancery.features.city.twin.ingest;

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
import org.chancery.features.city.twin.IngestConfig;
import org.chancery.features.city.twin.IngestFault;
import org.chancery.features.city.twin.ingest.IngestQueue.Delivery;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client of an external MQTT broker. All nodes share one session, so the broker retains unacknowledged messages for
 * the next leader. Messages that the broker drops after acknowledging them to a device appear as gaps.
 */
final class ExternalBrokerClient implements IngestBroker {

    private static final Logger LOG = LoggerFactory.getLogger(ExternalBrokerClient.class);

    private static final String CLIENT_ID = "chancery-twin";
    private static final Duration SESSION_EXPIRY = Duration.ofDays(7);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    /** The maximum number of unacknowledged publishes; the rest wait at the broker. */
    private static final int MAX_IN_FLIGHT = 500;

    private final MqttClientSettings settings;
    private final IngestQueue queue;
    private final DeviceFaultThrottle faults;
    private final InstantSource clock;

    /** Null while suspended. */
    private volatile Mqtt5AsyncClient client;

    private CompletableFuture<?> subscribed = CompletableFuture.completedFuture(null);
    private long connections;
    private long nextAttemptNanos = System.nanoTime();
    private volatile boolean failureLogged;

    ExternalBrokerClient(
            IngestConfig.External config, IngestQueue queue, DeviceFaultThrottle faults, InstantSource clock) {
        this.settings = new MqttClientSettings(
                config.host(),
                config.port(),
                MqttTls.clientConfig(config.trusted()).build(),
                config.user(),
                readPassword(config));
        this.queue = queue;
        this.faults = faults;
        this.clock = clock;
    }

    private static String readPassword(IngestConfig.External config) {
        try {
            return Files.readString(config.passwordFile()).lines().findFirst().orElse("");
        } catch (IOException e) {
            throw new IllegalStateException("cannot read the broker password from " + config.passwordFile(), e);
        }
    }

    @Override
    public URI address() {
        return URI.create("mqtts://" + settings.host() + ":" + settings.port());
    }

    @Override
    public synchronized void open() {
        if (!subscribed.isDone() || isOpen() || System.nanoTime() - nextAttemptNanos < 0) {
            return;
        }
        suspend();
        nextAttemptNanos = System.nanoTime() + RETRY_DELAY.toNanos();
        long connectionEpoch = ++connections;
        AtomicInteger inFlight = new AtomicInteger();
        Mqtt5AsyncClient next = settings.createClient(CLIENT_ID);
        client = next;
        next.publishes(
                MqttGlobalPublishFilter.ALL,
                publish -> onPublish(next, publish, connectionEpoch, inFlight),
                Runnable::run,
                true);
        subscribed = next.connectWith()
                .cleanStart(false)
                .sessionExpiryInterval(SESSION_EXPIRY.toSeconds())
                .keepAlive(20)
                .restrictions()
                .receiveMaximum(MAX_IN_FLIGHT)
                .maximumPacketSize(MqttPackets.MAX_PACKET_BYTES)
                .applyRestrictions()
                .send()
                .thenCompose(accepted -> next.subscribeWith()
                        .topicFilter(DeviceMessage.UPLINK_TOPIC_PREFIX + "+")
                        .qos(MqttQos.AT_LEAST_ONCE)
                        .retainHandling(Mqtt5RetainHandling.DO_NOT_SEND)
                        .send())
                .whenComplete((granted, failure) -> logConnectResult(failure));
    }

    private void logConnectResult(Throwable failure) {
        if (failure == null) {
            LOG.info("Receiving readings from the broker as {}", settings);
        } else if (!failureLogged) {
            LOG.warn("Cannot connect to the broker as {}; retrying every second: {}", settings, failure.toString());
        }
        failureLogged = failure != null;
    }

    private synchronized void onPublish(
            Mqtt5AsyncClient source, Mqtt5Publish publish, long connectionEpoch, AtomicInteger inFlight) {
        if (source != client) {
            return;
        }
        if (publish.getQos() == MqttQos.AT_MOST_ONCE
                && queue.isOverflowing()) { // the broker applies no flow control at QoS 0
            faults.record("", IngestFault.Kind.OVERLOAD, 1, Map.of("why", "dropped"));
            publish.acknowledge();
            return;
        }
        String topic = publish.getTopic().toString();
        String sender = topic.startsWith(DeviceMessage.UPLINK_TOPIC_PREFIX)
                ? topic.substring(DeviceMessage.UPLINK_TOPIC_PREFIX.length())
                : "";
        boolean last = inFlight.incrementAndGet() >= MAX_IN_FLIGHT;
        Delivery delivery = new Delivery(
                sender,
                publish.getTopic().toString(),
                publish.getPayloadAsBytes(),
                false,
                connectionEpoch,
                clock.instant(),
                () -> {
                    inFlight.decrementAndGet();
                    publish.acknowledge();
                });
        if (!queue.put(delivery) || last) {
            faults.record("", IngestFault.Kind.OVERLOAD, 0, Map.of("why", "held-back"));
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
    public synchronized void suspend() {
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
        Mqtt5AsyncClient current = client;
        if (current != null) {
            current.publishWith()
                    .topic(DeviceMessage.DOWNLINK_TOPIC_PREFIX + login)
                    .payload(line.getBytes(UTF_8))
                    .send();
        }
    }

    /** Does nothing, since the external broker owns the connection. The device's messages are rejected from now on. */
    @Override
    public void disconnect(String login) {}

    /** Returns the twin's own settings, because the external broker does not know newly issued logins. */
    @Override
    public MqttClientSettings clientSettings(String login, DeviceKey key) {
        return settings;
    }

    @Override
    public void close() {
        suspend();
    }
}
