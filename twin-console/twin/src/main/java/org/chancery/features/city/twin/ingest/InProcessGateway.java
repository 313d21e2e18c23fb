package org.chancery.features.city.twin.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.hivemq.client.mqtt.MqttGlobalPublishFilter;
import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.mqtt5.Mqtt5AsyncClient;
import com.hivemq.client.mqtt.mqtt5.message.publish.Mqtt5PublishResult;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.features.city.twin.DeviceUplink;

/** An in-process device gateway. It follows docs/reference/device-protocol.md and reconnects automatically. */
final class InProcessGateway implements DeviceUplink {

    /** Applies to an unreachable broker. There is no timeout under backpressure. */
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(30);

    private static final long RETRY_DELAY_MILLIS = 250;

    private final String name;
    private final MqttClientSettings settings;
    private final Map<String, DeviceKey> keys;
    private final DeviceCommandReceiver commandHandler;
    private final Map<String, DeviceMessage> lastMessages = new HashMap<>();
    private final Object connectionLock = new Object();
    private final ScheduledExecutorService executor = DaemonThreads.scheduler("twin-gateway");

    /** Null before the first connection. */
    private volatile Mqtt5AsyncClient client;

    private volatile boolean closed;
    private volatile Throwable lastError;

    InProcessGateway(String name, MqttClientSettings settings, Map<String, DeviceKey> keys, InstantSource clock) {
        this.name = name;
        this.settings = settings;
        this.keys = keys;
        this.commandHandler = new DeviceCommandReceiver(keys, clock, line -> publish(client, line.getBytes(UTF_8)));
        connect();
        executor.scheduleWithFixedDelay(
                this::connect, 1, 1, TimeUnit.SECONDS); // stay connected for commands, even while idle
    }

    @Override
    public synchronized void report(List<Report> reports) {
        for (Report report : reports) {
            if (!keys.containsKey(report.device())) {
                throw new IllegalArgumentException(report.device() + " does not belong to gateway " + name);
            }
        }
        send(reports.stream().map(this::nextMessage).toList());
    }

    @Override
    public synchronized void replay(List<String> devices) {
        send(devices.stream()
                .filter(lastMessages::containsKey)
                .map(lastMessages::get)
                .toList());
    }

    private DeviceMessage nextMessage(Report report) {
        return lastMessages.compute(report.device(), (device, before) -> {
            long number = before == null ? 1 : before.number() + 1;
            return DeviceMessage.of(DeviceMessage.Kind.REPORT, device, number, report.at(), report.values());
        });
    }

    private void send(List<DeviceMessage> lines) {
        Deque<byte[]> unacknowledged = pack(lines);
        long deadline = System.nanoTime() + RETRY_TIMEOUT.toNanos();
        try {
            while (!unacknowledged.isEmpty()) {
                if (connect() && deliver(unacknowledged)) {
                    deadline = System.nanoTime() + RETRY_TIMEOUT.toNanos();
                } else if (closed || System.nanoTime() - deadline > 0) {
                    throw new EngineException.NoQuorum(lastError);
                } else {
                    Thread.sleep(RETRY_DELAY_MILLIS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException.NoQuorum(e);
        }
    }

    private Deque<byte[]> pack(List<DeviceMessage> lines) {
        Deque<byte[]> payloads = new ArrayDeque<>();
        ByteArrayOutputStream payload = new ByteArrayOutputStream();
        for (DeviceMessage line : lines) {
            byte[] bytes = (line.sign(keys.get(line.device())) + "\n").getBytes(UTF_8);
            if (payload.size() + bytes.length > DeviceMessage.MAX_PAYLOAD_BYTES) {
                payloads.add(payload.toByteArray());
                payload.reset();
            }
            payload.writeBytes(bytes);
        }
        if (payload.size() > 0) {
            payloads.add(payload.toByteArray());
        }
        return payloads;
    }

    /**
     * Publishes the payloads and removes the acknowledged ones.
     *
     * @return whether any were acknowledged
     */
    private boolean deliver(Deque<byte[]> payloads) throws InterruptedException {
        Mqtt5AsyncClient connection = client;
        int before = payloads.size();
        try {
            for (CompletableFuture<Mqtt5PublishResult> sent : payloads.stream()
                    .map(payload -> publish(connection, payload))
                    .toList()) {
                if (sent.get().getError().orElse(null) instanceof Throwable error) {
                    throw new ExecutionException(error);
                }
                payloads.poll();
            }
        } catch (ExecutionException e) {
            lastError = e.getCause();
        }
        return payloads.size() < before;
    }

    private CompletableFuture<Mqtt5PublishResult> publish(Mqtt5AsyncClient connection, byte[] payload) {
        return connection
                .publishWith()
                .topic(DeviceMessage.UPLINK_TOPIC_PREFIX + name)
                .qos(MqttQos.AT_LEAST_ONCE)
                .payload(payload)
                .send();
    }

    /** @return whether it is connected now */
    private boolean connect() {
        synchronized (connectionLock) {
            if (closed || client != null && client.getState().isConnected()) {
                return !closed;
            }
            Mqtt5AsyncClient next = settings.createClient("gateway-" + name);
            client = next;
            next.publishes(
                    MqttGlobalPublishFilter.ALL,
                    command -> dispatchCommands(command.getPayloadAsBytes()),
                    Runnable::run);
            try {
                next.toBlocking().connect();
                next.toBlocking()
                        .subscribeWith()
                        .topicFilter(DeviceMessage.DOWNLINK_TOPIC_PREFIX + name)
                        .qos(MqttQos.AT_LEAST_ONCE)
                        .send();
                return true;
            } catch (RuntimeException e) {
                lastError = e;
                next.disconnect();
                return false;
            }
        }
    }

    private void dispatchCommands(byte[] payload) {
        try {
            executor.execute(() -> DeviceMessage.split(payload).forEach(commandHandler::handle));
        } catch (RejectedExecutionException e) {
            lastError = e; // the gateway was closed in the meantime
        }
    }

    @Override
    public void onCommand(Actuator actuator) {
        commandHandler.setActuator(actuator);
    }

    @Override
    public void close() {
        closed = true;
        executor.shutdown();
        synchronized (connectionLock) {
            client.disconnect();
        }
    }
}
