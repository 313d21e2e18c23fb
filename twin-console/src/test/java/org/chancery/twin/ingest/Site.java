package org.chancery.twin.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.mqtt5.Mqtt5AsyncClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.chancery.console.clock.SetClock;
import org.chancery.engine.Actor;
import org.chancery.twin.Entity;
import org.chancery.twin.Event;
import org.chancery.twin.Fault;
import org.chancery.twin.IntakeConfig;
import org.chancery.twin.Journal;
import org.chancery.twin.Reading;
import org.chancery.twin.Terms;
import org.chancery.twin.TrialTwin;

/** Three neighbouring detectors and a signal, all enrolled, with a real journal and an ingest pipeline per node. */
final class Site implements AutoCloseable {

    static final Actor ADMIN = new Actor("p-admin", "it", Set.of(Actor.Role.ADMINISTRATOR), Set.of());
    static final String A = Terms.id(Terms.DETECTOR, "a");
    static final String B = Terms.id(Terms.DETECTOR, "b");
    static final String C = Terms.id(Terms.DETECTOR, "c");
    static final String SIGNAL = Terms.id(Terms.SIGNAL, "s");
    static final String GATEWAY = "cabinet";

    final SetClock clock = new SetClock(Instant.parse("2026-03-02T00:00:00Z"));
    final DevicesInMemory devices = new DevicesInMemory();
    final Map<String, DeviceKey> keys = new HashMap<>();

    /** Acquiring this blocks the pipeline's commits. */
    final Semaphore commits = new Semaphore(1);

    final Path folder;
    TrialTwin twin;
    Reception reception;

    private final IntakeConfig config;
    private final List<Event> events = new CopyOnWriteArrayList<>();
    private final List<AutoCloseable> parts = new ArrayList<>();

    Site(Path folder, IntakeConfig config) {
        this.folder = folder;
        this.config = config;
        twin = TrialTwin.start(folder.resolve("first"), clock);
        twin.describe(List.of(detector("a"), detector("b"), detector("c"), Entity.of(Terms.SIGNAL, "s")));
        enrol("", GATEWAY);
        enrol(GATEWAY, A, B, C, SIGNAL);
        open();
    }

    void enrol(String gateway, String... ids) {
        devices.issue(ADMIN, List.of(ids), gateway).forEach((id, key) -> keys.put(id, new DeviceKey(key)));
    }

    /** Makes a new node the leader, with its own ingest pipeline. */
    void failOver() {
        Reception old = reception;
        twin.loseQuorum();
        await("the old leader stands down", () -> !old.standing().taking());
        twin = twin.standby(folder.resolve("node-" + parts.size()));
        twin.lead();
        open();
    }

    private void open() {
        parts.add(twin);
        reception = Reception.open(config, folder, devices, new Watched(twin.journal()), twin.mirror(), clock);
        parts.add(reception);
        await("it takes messages", () -> reception.standing().taking());
    }

    /** Logs in to the embedded broker. */
    Mqtt5AsyncClient connect(String login) {
        return connect(login, keys.get(login).password());
    }

    Mqtt5AsyncClient connect(String login, String password) {
        int port = reception.standing().broker().getPort();
        Mqtt5AsyncClient client = new Dial(
                        "127.0.0.1",
                        port,
                        Tls.client(Optional.of(certificate())).build(),
                        login,
                        password)
                .client(UUID.randomUUID().toString());
        client.toBlocking().connect();
        parts.add(client::disconnect);
        return client;
    }

    Path certificate() {
        return folder.resolve("broker.crt");
    }

    /** The returned future completes on acknowledgement. */
    static CompletableFuture<?> publish(Mqtt5AsyncClient client, String login, String... lines) {
        return client.publishWith()
                .topic(Line.UP + login)
                .qos(MqttQos.AT_LEAST_ONCE)
                .payload(String.join("\n", lines).getBytes(UTF_8))
                .send()
                .thenAccept(result -> result.getError().ifPresent(error -> {
                    throw new IllegalStateException(error);
                }));
    }

    String occupancy(String device, long number, double value) {
        return report(device, number, clock.instant(), Map.of(Terms.OCCUPANCY, value));
    }

    String report(String device, long number, Instant at, Map<String, ?> values) {
        return Line.of(Line.Kind.REPORT, device, number, at, values).signed(keys.get(device));
    }

    void pass(Duration span) {
        clock.set(clock.instant().plus(span));
    }

    /** Returns all events of this type that the pipelines have committed. */
    <T> List<T> told(Class<T> kind) {
        return events.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    List<Reading> readings(String device) {
        return told(Reading.class).stream()
                .filter(reading -> reading.device().equals(device))
                .toList();
    }

    List<Fault> faults() {
        return told(Fault.class);
    }

    static void await(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - end).as(what).isNegative();
            LockSupport.parkNanos(5_000_000);
        }
    }

    private static Entity detector(String name) {
        return Entity.of(Terms.DETECTOR, name)
                .linking(
                        Terms.NEIGHBOURS,
                        Stream.of(A, B, C)
                                .filter(id -> !id.endsWith(":" + name))
                                .toList());
    }

    private final class Watched implements Journal {

        private final Journal journal;

        Watched(Journal journal) {
            this.journal = journal;
        }

        @Override
        public void append(List<? extends Event> more) {
            commits.acquireUninterruptibly();
            commits.release();
            journal.append(more);
            events.addAll(more);
        }

        @Override
        public boolean isWritable() {
            return journal.isWritable();
        }

        @Override
        public AutoCloseable follow(Consumer<List<Event>> follower) {
            return journal.follow(follower);
        }
    }

    @Override
    public void close() {
        commits.release();
        for (AutoCloseable part : parts.reversed()) {
            try {
                part.close();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
