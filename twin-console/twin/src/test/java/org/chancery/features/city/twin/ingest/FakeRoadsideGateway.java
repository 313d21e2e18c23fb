package org.chancery.features.city.twin.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.hivemq.client.mqtt.MqttGlobalPublishFilter;
import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.mqtt5.Mqtt5AsyncClient;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.chancery.features.city.twin.DeviceUplink;

/**
 * A roadside gateway that survives node failures as docs/reference/device-protocol.md specifies: it keeps its keys, sequence numbers and
 * unacknowledged messages, and tries each node in turn. It works only when {@linkplain #poll polled}. Not thread-safe.
 */
public final class FakeRoadsideGateway implements AutoCloseable {

    public static final String NAME = "cabinet";

    /** @param directory the directory of that node's twin */
    public record BrokerEndpoint(URI broker, Path directory) {}

    private final Map<String, DeviceKey> keys = new HashMap<>();
    private final Map<String, Long> sequences = new HashMap<>();
    private final Deque<String> unacknowledged = new ArrayDeque<>();
    private final Queue<String> commands = new ConcurrentLinkedQueue<>();
    private final List<BrokerEndpoint> endpoints;
    private final DeviceCommandReceiver commandHandler;

    private Set<String> unreachable = Set.of();
    private Mqtt5AsyncClient client;
    private CompletableFuture<?> inFlight;
    private int attempts;

    /** @param issued the keys of the gateway and its devices */
    public FakeRoadsideGateway(
            List<BrokerEndpoint> endpoints,
            Map<String, String> issued,
            InstantSource clock,
            DeviceUplink.Actuator actuator) {
        this.endpoints = endpoints;
        issued.forEach((id, key) -> keys.put(id, new DeviceKey(key)));
        commandHandler = new DeviceCommandReceiver(keys, clock, unacknowledged::add);
        commandHandler.setActuator(actuator);
    }

    public void report(List<DeviceUplink.Report> reports) {
        unacknowledged.add(reports.stream()
                .map(it -> DeviceMessage.of(
                        DeviceMessage.Kind.REPORT,
                        it.device(),
                        sequences.merge(it.device(), 1L, Long::sum),
                        it.at(),
                        it.values()))
                .map(line -> line.sign(keys.get(line.device())))
                .collect(Collectors.joining("\n")));
    }

    /** From now on, drops commands to exactly these devices. */
    public void dropCommandsTo(Set<String> devices) {
        unreachable = devices;
    }

    /**
     * Connects, executes received commands and keeps one publish in flight.
     *
     * @return true if all messages are acknowledged
     */
    public boolean poll() {
        if (inFlight != null && inFlight.isDone()) {
            if (!inFlight.isCompletedExceptionally()) {
                unacknowledged.remove();
            }
            inFlight = null;
        }
        for (String command; (command = commands.poll()) != null; ) {
            if (!unreachable.contains(
                    DeviceMessage.parse(command).orElseThrow().message().device())) {
                commandHandler.handle(command);
            }
        }
        if (inFlight == null && connect() && !unacknowledged.isEmpty()) {
            inFlight = IngestFixture.publish(client, NAME, unacknowledged.element());
        }
        return unacknowledged.isEmpty();
    }

    /**
     * Publishes the oldest message but keeps it queued.
     *
     * @return true if the broker accepted it
     */
    public boolean publishIgnoringAck() {
        return connect()
                && IngestFixture.publish(client, NAME, unacknowledged.element())
                        .handle((taken, failure) -> failure == null)
                        .join();
    }

    private boolean connect() {
        if (client != null && client.getState().isConnected()) {
            return true;
        }
        BrokerEndpoint endpoint = endpoints.get(attempts++ % endpoints.size());
        client = new MqttClientSettings(
                        endpoint.broker().getHost(),
                        endpoint.broker().getPort(),
                        MqttTls.clientConfig(Optional.of(endpoint.directory().resolve("broker.crt")))
                                .build(),
                        NAME,
                        keys.get(NAME).password())
                .createClient(NAME);
        client.publishes(
                MqttGlobalPublishFilter.ALL, command -> commands.add(new String(command.getPayloadAsBytes(), UTF_8)));
        try {
            client.connect().join();
            client.subscribeWith()
                    .topicFilter(DeviceMessage.DOWNLINK_TOPIC_PREFIX + NAME)
                    .qos(MqttQos.AT_LEAST_ONCE)
                    .send()
                    .join();
            return true;
        } catch (RuntimeException notLeading) {
            close();
            return false;
        }
    }

    @Override
    public void close() {
        Optional.ofNullable(client).ifPresent(Mqtt5AsyncClient::disconnect);
    }
}
