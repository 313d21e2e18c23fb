package org.chancery.features.city.twin.ingest;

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
import org.chancery.console.ManuallySetClock;
import org.chancery.engine.api.Actor;
import org.chancery.features.city.twin.CityEntity;
import org.chancery.features.city.twin.CityVocabulary;
import org.chancery.features.city.twin.IngestConfig;
import org.chancery.features.city.twin.IngestFault;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinFixture;
import org.chancery.features.city.twin.TwinJournal;

/** Three neighbouring detectors and a signal, all enrolled, with a real journal and an ingest pipeline per node. */
final class IngestFixture implements AutoCloseable {

    static final Actor ADMIN = new Actor("p-admin", "it", Set.of(Actor.Role.ADMINISTRATOR), Set.of());
    static final String A = CityVocabulary.id(CityVocabulary.DETECTOR, "a");
    static final String B = CityVocabulary.id(CityVocabulary.DETECTOR, "b");
    static final String C = CityVocabulary.id(CityVocabulary.DETECTOR, "c");
    static final String SIGNAL = CityVocabulary.id(CityVocabulary.SIGNAL, "s");
    static final String GATEWAY = "cabinet";

    final ManuallySetClock clock = new ManuallySetClock(Instant.parse("2026-03-02T00:00:00Z"));
    final FakeDeviceService devices = new FakeDeviceService();
    final Map<String, DeviceKey> keys = new HashMap<>();

    /** Acquiring this blocks the pipeline's commits. */
    final Semaphore commits = new Semaphore(1);

    final Path directory;
    TwinFixture twin;
    IngestPipeline pipeline;

    private final IngestConfig config;
    private final List<TwinEvent> events = new CopyOnWriteArrayList<>();
    private final List<AutoCloseable> resources = new ArrayList<>();

    IngestFixture(Path directory, IngestConfig config) {
        this.directory = directory;
        this.config = config;
        twin = TwinFixture.start(directory.resolve("first"), clock);
        twin.describe(List.of(detector("a"), detector("b"), detector("c"), CityEntity.of(CityVocabulary.SIGNAL, "s")));
        enrol("", GATEWAY);
        enrol(GATEWAY, A, B, C, SIGNAL);
        open();
    }

    void enrol(String gateway, String... ids) {
        devices.issueKeys(ADMIN, List.of(ids), gateway).forEach((id, key) -> keys.put(id, new DeviceKey(key)));
    }

    /** Makes a new node the leader, with its own ingest pipeline. */
    void failOver() {
        IngestPipeline old = pipeline;
        twin.loseQuorum();
        await("the old leader stands down", () -> !old.status().accepting());
        twin = twin.standby(directory.resolve("node-" + resources.size()));
        twin.becomeLeader();
        open();
    }

    private void open() {
        resources.add(twin);
        pipeline = IngestPipeline.open(
                config, directory, devices, new RecordingJournal(twin.journal()), twin.readModel(), clock);
        resources.add(pipeline);
        await("it takes messages", () -> pipeline.status().accepting());
    }

    /** Logs in to the embedded broker. */
    Mqtt5AsyncClient connect(String login) {
        return connect(login, keys.get(login).password());
    }

    Mqtt5AsyncClient connect(String login, String password) {
        int port = pipeline.status().broker().getPort();
        Mqtt5AsyncClient client = new MqttClientSettings(
                        "127.0.0.1",
                        port,
                        MqttTls.clientConfig(Optional.of(certificate())).build(),
                        login,
                        password)
                .createClient(UUID.randomUUID().toString());
        client.toBlocking().connect();
        resources.add(client::disconnect);
        return client;
    }

    Path certificate() {
        return directory.resolve("broker.crt");
    }

    /** The returned future completes on acknowledgement. */
    static CompletableFuture<?> publish(Mqtt5AsyncClient client, String login, String... lines) {
        return client.publishWith()
                .topic(DeviceMessage.UPLINK_TOPIC_PREFIX + login)
                .qos(MqttQos.AT_LEAST_ONCE)
                .payload(String.join("\n", lines).getBytes(UTF_8))
                .send()
                .thenAccept(result -> result.getError().ifPresent(error -> {
                    throw new IllegalStateException(error);
                }));
    }

    String occupancy(String device, long number, double value) {
        return report(device, number, clock.instant(), Map.of(CityVocabulary.OCCUPANCY, value));
    }

    String report(String device, long number, Instant at, Map<String, ?> values) {
        return DeviceMessage.of(DeviceMessage.Kind.REPORT, device, number, at, values)
                .sign(keys.get(device));
    }

    void advanceClock(Duration span) {
        clock.set(clock.instant().plus(span));
    }

    /** Returns all events of this type that the pipelines have committed. */
    <T> List<T> committedEvents(Class<T> kind) {
        return events.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    List<SensorReading> readings(String device) {
        return committedEvents(SensorReading.class).stream()
                .filter(reading -> reading.device().equals(device))
                .toList();
    }

    List<IngestFault> faults() {
        return committedEvents(IngestFault.class);
    }

    static void await(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - end).as(what).isNegative();
            LockSupport.parkNanos(5_000_000);
        }
    }

    private static CityEntity detector(String name) {
        return CityEntity.of(CityVocabulary.DETECTOR, name)
                .withRelationship(
                        CityVocabulary.NEIGHBOURS,
                        Stream.of(A, B, C)
                                .filter(id -> !id.endsWith(":" + name))
                                .toList());
    }

    private final class RecordingJournal implements TwinJournal {

        private final TwinJournal journal;

        RecordingJournal(TwinJournal journal) {
            this.journal = journal;
        }

        @Override
        public void append(List<? extends TwinEvent> more) {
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
        public AutoCloseable subscribe(Consumer<List<TwinEvent>> listener) {
            return journal.subscribe(listener);
        }
    }

    @Override
    public void close() {
        commits.release();
        for (AutoCloseable resource : resources.reversed()) {
            try {
                resource.close();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
