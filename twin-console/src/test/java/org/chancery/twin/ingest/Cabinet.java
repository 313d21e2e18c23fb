package org.chancery.twin.ingest;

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
import org.chancery.twin.Uplink;

/**
 * A roadside gateway that survives node failures as docs/DEVICES.md specifies: it keeps its keys, sequence numbers and
 * unacknowledged messages, and tries each node in turn. It works only when {@linkplain #tend polled}. Not thread-safe.
 */
public final class Cabinet implements AutoCloseable {

    public static final String NAME = "cabinet";

    /** @param folder the directory of that node's twin */
    public record Door(URI broker, Path folder) {}

    private final Map<String, DeviceKey> keys = new HashMap<>();
    private final Map<String, Long> counted = new HashMap<>();
    private final Deque<String> unacknowledged = new ArrayDeque<>();
    private final Queue<String> orders = new ConcurrentLinkedQueue<>();
    private final List<Door> doors;
    private final Obedience obedience;

    private Set<String> cutOff = Set.of();
    private Mqtt5AsyncClient client;
    private CompletableFuture<?> underWay;
    private int tries;

    /** @param issued the keys of the gateway and its devices */
    public Cabinet(List<Door> doors, Map<String, String> issued, InstantSource clock, Uplink.Actuator actuator) {
        this.doors = doors;
        issued.forEach((id, key) -> keys.put(id, new DeviceKey(key)));
        obedience = new Obedience(keys, clock, unacknowledged::add);
        obedience.through(actuator);
    }

    public void report(List<Uplink.Report> reports) {
        unacknowledged.add(reports.stream()
                .map(it -> Line.of(
                        Line.Kind.REPORT, it.device(), counted.merge(it.device(), 1L, Long::sum), it.at(), it.values()))
                .map(line -> line.signed(keys.get(line.device())))
                .collect(Collectors.joining("\n")));
    }

    /** From now on, drops commands to exactly these devices. */
    public void cutOff(Set<String> devices) {
        cutOff = devices;
    }

    /**
     * Connects, executes received commands and keeps one publish in flight.
     *
     * @return true if all messages are acknowledged
     */
    public boolean tend() {
        if (underWay != null && underWay.isDone()) {
            if (!underWay.isCompletedExceptionally()) {
                unacknowledged.remove();
            }
            underWay = null;
        }
        for (String order; (order = orders.poll()) != null; ) {
            if (!cutOff.contains(Line.parse(order).orElseThrow().line().device())) {
                obedience.obey(order);
            }
        }
        if (underWay == null && connect() && !unacknowledged.isEmpty()) {
            underWay = Site.publish(client, NAME, unacknowledged.element());
        }
        return unacknowledged.isEmpty();
    }

    /**
     * Publishes the oldest message but keeps it queued.
     *
     * @return true if the broker accepted it
     */
    public boolean missAcknowledgement() {
        return connect()
                && Site.publish(client, NAME, unacknowledged.element())
                        .handle((taken, failure) -> failure == null)
                        .join();
    }

    private boolean connect() {
        if (client != null && client.getState().isConnected()) {
            return true;
        }
        Door door = doors.get(tries++ % doors.size());
        client = new Dial(
                        door.broker().getHost(),
                        door.broker().getPort(),
                        Tls.client(Optional.of(door.folder().resolve("broker.crt")))
                                .build(),
                        NAME,
                        keys.get(NAME).password())
                .client(NAME);
        client.publishes(
                MqttGlobalPublishFilter.ALL, order -> orders.add(new String(order.getPayloadAsBytes(), UTF_8)));
        try {
            client.connect().join();
            client.subscribeWith()
                    .topicFilter(Line.DOWN + NAME)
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
