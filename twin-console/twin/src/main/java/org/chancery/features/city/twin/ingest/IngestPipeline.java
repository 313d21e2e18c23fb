package org.chancery.features.city.twin.ingest;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.concurrent.DaemonThreads;
import org.chancery.features.city.api.DeviceService;
import org.chancery.features.city.twin.DeviceCommand;
import org.chancery.features.city.twin.DeviceCommandService;
import org.chancery.features.city.twin.DeviceUplink;
import org.chancery.features.city.twin.HttpIngestService;
import org.chancery.features.city.twin.IngestConfig;
import org.chancery.features.city.twin.IngestFault;
import org.chancery.features.city.twin.IngestService;
import org.chancery.features.city.twin.SensorReading;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinJournal;
import org.chancery.features.city.twin.TwinReadModel;
import org.chancery.features.city.twin.ingest.DeviceCommandTracker.Request;
import org.chancery.features.city.twin.ingest.IngestQueue.Delivery;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ingests device messages and sends device commands on one node. A single thread takes everything that arrived during
 * the previous commit, then validates, commits and acknowledges it, so batches grow with the load.
 */
public final class IngestPipeline implements IngestService, DeviceCommandService, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(IngestPipeline.class);

    /** The interval for checking leadership, keys and the clock while idle. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** The journal commits this many events atomically, even at their maximum size. */
    private static final int MAX_ATOMIC_EVENTS = 4_000;

    private static final int MAX_FIELD_LENGTH = 200;

    private final IngestConfig config;
    private final DeviceService devices;
    private final TwinJournal journal;
    private final TwinReadModel readModel;
    private final Clock clock;
    private final IngestQueue queue;
    private final DeviceFaultThrottle faults;
    private final DeviceKeyCache keys;
    private final IngestBroker broker;
    private final Queue<Request> commandRequests = new ConcurrentLinkedQueue<>();
    private final AtomicLong readingCount = new AtomicLong();
    private final AtomicLong faultCount = new AtomicLong();
    private final Thread thread = DaemonThreads.named("twin-intake").unstarted(this::run);

    /** Null unless this node is the leader. */
    private IngestLeaderState leaderState;

    private String lastError = "";
    private volatile boolean closed;

    /**
     * @param directory the directory for the embedded broker's certificate
     * @throws IllegalStateException if the broker settings are invalid
     */
    public static IngestPipeline open(
            IngestConfig config,
            Path directory,
            DeviceService devices,
            TwinJournal journal,
            TwinReadModel readModel,
            Clock clock) {
        IngestPipeline pipeline = new IngestPipeline(config, directory, devices, journal, readModel, clock);
        LOG.info("Receiving device messages at {}", pipeline.broker.address());
        pipeline.thread.start();
        return pipeline;
    }

    private IngestPipeline(
            IngestConfig config,
            Path directory,
            DeviceService devices,
            TwinJournal journal,
            TwinReadModel readModel,
            Clock clock) {
        this.config = config;
        this.devices = devices;
        this.journal = journal;
        this.readModel = readModel;
        this.clock = clock;
        queue = new IngestQueue(config.capacity());
        faults = new DeviceFaultThrottle(clock, System::nanoTime);
        keys = new DeviceKeyCache(devices, this::disconnect);
        broker = switch (config.broker()) {
            case IngestConfig.Embedded embedded ->
                new EmbeddedMqttBroker(
                        embedded,
                        directory,
                        new EmbeddedMqttBroker.Dependencies(
                                keys,
                                queue,
                                faults,
                                clock,
                                login -> findMapping(login).isPresent()));
            case IngestConfig.External external -> new ExternalBrokerClient(external, queue, faults, clock);
        };
    }

    @Override
    public Status status() {
        return new Status(
                broker.address(),
                broker.isOpen(),
                readingCount.get(),
                queue.pending(),
                config.capacity(),
                faultCount.get());
    }

    @Override
    public DeviceUplink connectGateway(Actor administrator, String name, List<String> ids, Clock deviceClock) {
        DeviceKey login = new DeviceKey(
                devices.issueKeys(administrator, List.of(name), "").get(name));
        Map<String, DeviceKey> issued = new HashMap<>();
        devices.issueKeys(administrator, ids, name).forEach((id, key) -> issued.put(id, new DeviceKey(key)));
        keys.refresh();
        return new InProcessGateway(name, broker.clientSettings(name, login), issued, deviceClock);
    }

    @Override
    public DeviceCommand execute(
            String id, String caseNumber, String device, String attribute, String value, Duration timeout) {
        if (attribute.length() > MAX_FIELD_LENGTH || value.length() > MAX_FIELD_LENGTH) {
            throw new IllegalArgumentException("a command's attribute and value are limited to 200 characters");
        }
        Request request = new Request(id, caseNumber, device, attribute, value, timeout, new CompletableFuture<>());
        commandRequests.add(request);
        queue.wake();
        try {
            if (closed) {
                throw new EngineException.NoQuorum(null);
            }
            return request.result().get();
        } catch (ExecutionException e) {
            throw new EngineException.NoQuorum(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new EngineException.NoQuorum(e);
        }
    }

    private Optional<GatewayMapping> findMapping(String login) {
        return GatewayMapping.find(readModel.now(), login);
    }

    /** Returns this node's endpoint for messages that arrive over HTTP. */
    public HttpIngestService httpEndpoint() {
        return new DefaultHttpIngestService(journal, keys, queue, this::findMapping, clock);
    }

    private void run() {
        try {
            while (!closed) {
                runOnce();
            }
            if (leaderState != null) {
                commit(faults.drainAll(), List.of());
            }
        } catch (InterruptedException | EngineException e) {
            LOG.info("Ingest stopped without committing its pending faults: {}", e.toString());
        } finally {
            closed = true;
            stepDown(new EngineException.NoQuorum(null));
        }
    }

    private void runOnce() throws InterruptedException {
        try {
            if (journal.isWritable()) {
                processBatch();
                lastError = "";
                return;
            }
            stepDown(new EngineException.NoQuorum(null));
        } catch (RuntimeException e) {
            if (!e.toString().equals(lastError)) {
                lastError = e.toString();
                LOG.warn(
                        "Ingest is paused; devices keep unacknowledged messages: {}",
                        lastError,
                        e instanceof EngineException ? null : e);
            }
            stepDown(e);
        }
        Thread.sleep(POLL_INTERVAL);
    }

    private void processBatch() throws InterruptedException {
        if (leaderState == null) {
            keys.refresh();
            leaderState = new IngestLeaderState(
                    keys,
                    this::findMapping,
                    faults,
                    new ReportProcessor(readModel, faults, config),
                    new DeviceCommandTracker(readModel, keys, clock));
        }
        if (!broker.isOpen()) {
            leaderState.reports().markDelayedUntil(clock.instant());
            broker.open();
        }
        List<Delivery> deliveries = queue.take(POLL_INTERVAL);
        Instant processedUntil =
                deliveries.isEmpty() ? clock.instant() : deliveries.getLast().arrivedAt();
        keys.refresh();
        for (Request request = commandRequests.poll(); request != null; request = commandRequests.poll()) {
            leaderState.commands().submit(request);
        }
        List<TwinEvent> events = leaderState.process(deliveries);
        events.addAll(leaderState.commands().drainUpdates(processedUntil));
        List<IngestFault> dueFaults = faults.drainDue();
        commit(dueFaults, events);
        if (hasDelayedDevices(dueFaults, deliveries)) {
            leaderState.reports().markDelayedUntil(clock.instant());
        }
        queue.markCommitted();
        deliveries.forEach(delivery -> delivery.acknowledge().run());
        leaderState.commands().onCommitted(broker);
    }

    /**
     * Returns whether the twin has delayed devices. They wait under backpressure, and many send nothing until
     * acknowledged.
     */
    private boolean hasDelayedDevices(List<IngestFault> dueFaults, List<Delivery> deliveries) {
        Instant threshold = clock.instant().minus(config.skew().dividedBy(2));
        return dueFaults.stream().anyMatch(fault -> fault.kind() == IngestFault.Kind.OVERLOAD)
                || !deliveries.isEmpty() && deliveries.getFirst().arrivedAt().isBefore(threshold);
    }

    /** Commits faults first, so the journal never holds a message without the gap that precedes it. */
    private void commit(List<IngestFault> dueFaults, List<TwinEvent> others) {
        List<TwinEvent> events = new ArrayList<>(dueFaults);
        events.addAll(others);
        for (int from = 0, to; from < events.size(); from = to) {
            to = Math.min(events.size(), from + MAX_ATOMIC_EVENTS);
            while (to < events.size() && isSameMessage(events.get(to - 1), events.get(to))) {
                to++;
            }
            List<TwinEvent> part = events.subList(from, to);
            journal.append(part);
            readingCount.addAndGet(
                    part.stream().filter(SensorReading.class::isInstance).count());
            faultCount.addAndGet(part.stream()
                    .mapToLong(event -> event instanceof IngestFault fault ? fault.count() : 0)
                    .sum());
        }
    }

    /**
     * Detects readings that must be committed together. After a partial commit, the rest would be dropped as a
     * duplicate.
     */
    private static boolean isSameMessage(TwinEvent one, TwinEvent next) {
        return one instanceof SensorReading first
                && next instanceof SensorReading second
                && first.sequence() == second.sequence()
                && !first.isVouchedByGateway()
                && first.device().equals(second.device());
    }

    private void stepDown(RuntimeException cause) {
        if (leaderState != null) {
            broker.suspend();
            queue.clear();
            leaderState.commands().failAll(cause);
            leaderState = null;
        }
        for (Request request = commandRequests.poll(); request != null; request = commandRequests.poll()) {
            request.result().completeExceptionally(cause);
        }
    }

    private void disconnect(String login) {
        broker.disconnect(login);
    }

    @Override
    public void close() {
        closed = true;
        queue.wake();
        try {
            if (!thread.join(Duration.ofSeconds(10))) {
                thread.interrupt();
                thread.join(Duration.ofSeconds(10));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        broker.close();
    }
}
