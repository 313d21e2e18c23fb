package org.chancery.twin.ingest;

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
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.chancery.engine.EngineException;
import org.chancery.twin.Uplink;

/** An in-process device gateway. It follows docs/DEVICES.md like any other, and reconnects automatically. */
final class Gateway implements Uplink {

    /** Applies to an unreachable broker. There is no timeout under backpressure. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final long LOOK_AGAIN_MILLIS = 250;

    private final String name;
    private final Dial dial;
    private final Map<String, DeviceKey> keys;
    private final Obedience obedience;
    private final Map<String, Line> last = new HashMap<>();
    private final Object link = new Object();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("twin-gateway").daemon().factory());

    /** Null before the first connection. */
    private volatile Mqtt5AsyncClient client;

    private volatile boolean closed;
    private volatile Throwable trouble;

    Gateway(String name, Dial dial, Map<String, DeviceKey> keys, InstantSource clock) {
        this.name = name;
        this.dial = dial;
        this.keys = keys;
        this.obedience = new Obedience(keys, clock, line -> publish(client, line.getBytes(UTF_8)));
        connect();
        thread.scheduleWithFixedDelay(this::connect, 1, 1, TimeUnit.SECONDS); // stay connected for commands, even while idle
    }

    @Override
    public synchronized void report(List<Report> reports) {
        for (Report report : reports) {
            if (!keys.containsKey(report.device())) {
                throw new IllegalArgumentException(report.device() + " does not belong to gateway " + name);
            }
        }
        send(reports.stream().map(this::next).toList());
    }

    @Override
    public synchronized void replay(List<String> devices) {
        send(devices.stream().filter(last::containsKey).map(last::get).toList());
    }

    private Line next(Report report) {
        return last.compute(report.device(), (device, before) -> {
            long number = before == null ? 1 : before.number() + 1;
            return Line.of(Line.Kind.REPORT, device, number, report.at(), report.values());
        });
    }

    private void send(List<Line> lines) {
        Deque<byte[]> unacknowledged = pack(lines);
        long giveUp = System.nanoTime() + PATIENCE.toNanos();
        try {
            while (!unacknowledged.isEmpty()) {
                if (connect() && deliver(unacknowledged)) {
                    giveUp = System.nanoTime() + PATIENCE.toNanos();
                } else if (closed || System.nanoTime() - giveUp > 0) {
                    throw new EngineException.NoQuorum(trouble);
                } else {
                    Thread.sleep(LOOK_AGAIN_MILLIS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException.NoQuorum(e);
        }
    }

    private Deque<byte[]> pack(List<Line> lines) {
        Deque<byte[]> payloads = new ArrayDeque<>();
        ByteArrayOutputStream payload = new ByteArrayOutputStream();
        for (Line line : lines) {
            byte[] bytes = (line.signed(keys.get(line.device())) + "\n").getBytes(UTF_8);
            if (payload.size() + bytes.length > Line.LONGEST_PUBLISH) {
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
        Mqtt5AsyncClient one = client;
        int before = payloads.size();
        try {
            for (CompletableFuture<Mqtt5PublishResult> sent :
                    payloads.stream().map(payload -> publish(one, payload)).toList()) {
                if (sent.get().getError().orElse(null) instanceof Throwable refusal) {
                    throw new ExecutionException(refusal);
                }
                payloads.poll();
            }
        } catch (ExecutionException e) {
            trouble = e.getCause();
        }
        return payloads.size() < before;
    }

    private CompletableFuture<Mqtt5PublishResult> publish(Mqtt5AsyncClient one, byte[] payload) {
        return one.publishWith()
                .topic(Line.UP + name)
                .qos(MqttQos.AT_LEAST_ONCE)
                .payload(payload)
                .send();
    }

    /** @return whether it is connected now */
    private boolean connect() {
        synchronized (link) {
            if (closed || client != null && client.getState().isConnected()) {
                return !closed;
            }
            Mqtt5AsyncClient next = dial.client("gateway-" + name);
            client = next;
            next.publishes(MqttGlobalPublishFilter.ALL, order -> obey(order.getPayloadAsBytes()), Runnable::run);
            try {
                next.toBlocking().connect();
                next.toBlocking()
                        .subscribeWith()
                        .topicFilter(Line.DOWN + name)
                        .qos(MqttQos.AT_LEAST_ONCE)
                        .send();
                return true;
            } catch (RuntimeException e) {
                trouble = e;
                next.disconnect();
                return false;
            }
        }
    }

    private void obey(byte[] payload) {
        try {
            thread.execute(() -> Line.split(payload).forEach(obedience::obey));
        } catch (RejectedExecutionException e) {
            trouble = e; // the gateway was closed in the meantime
        }
    }

    @Override
    public void onOrder(Actuator actuator) {
        obedience.through(actuator);
    }

    @Override
    public void close() {
        closed = true;
        thread.shutdown();
        synchronized (link) {
            client.disconnect();
        }
    }
}
