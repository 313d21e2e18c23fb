package org.chancery.features.city.twin.projection;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.features.city.api.CityServices;
import org.chancery.features.city.api.HouseholdKeyProvider;
import org.chancery.features.city.twin.CityDomains;
import org.chancery.features.city.twin.TwinConfig;
import org.chancery.features.city.twin.TwinEvent;
import org.chancery.features.city.twin.TwinJournal;
import org.chancery.features.city.twin.TwinReadModel;
import org.chancery.features.city.twin.journal.JournalBatchWriter;
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.SideLedgerService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One node's replica of the journal, and the read model derived from it. Thread-safe. */
public final class TwinJournalReplica implements TwinJournal, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TwinJournalReplica.class);

    /** Limits the wait, so that a node also starts without a quorum or with a long journal to replay. */
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration APPLY_TIMEOUT = Duration.ofSeconds(60);

    /**
     * Performance trade-offs.
     *
     * @param segmentEvents the events between snapshots: fewer use more disk, more slow down historical queries
     * @param minWriteInterval the minimum average interval between entries: shorter adds load, longer adds latency
     */
    public record Tuning(int segmentEvents, Duration minWriteInterval) {
        public static final Tuning DEFAULT = new Tuning(200_000, Duration.ofMillis(50));
    }

    private final List<Consumer<List<TwinEvent>>> listeners = new CopyOnWriteArrayList<>();
    private final SideLedgerService sideLedgers;
    private final HouseholdReadingCipher cipher;
    private final Runnable createLedger;
    private final JournalApplier applier;
    private final JournalBatchWriter writer;

    /** The last term in which this node led, and the journal size at its start. */
    private record LeaderTerm(long term, long startSize) {}

    private LeaderTerm leaderTerm = new LeaderTerm(-1, 0);
    private volatile boolean creationRejected;
    private volatile CityDomains domains = CityDomains.BUILT_IN;

    public static TwinJournalReplica start(
            TwinConfig config, SideLedgerService sideLedgers, HouseholdKeyProvider keys, Runnable createLedger) {
        return start(config, sideLedgers, keys, createLedger, Tuning.DEFAULT);
    }

    /**
     * Starts the replica. Returns once the journal is replayed or a quorum is needed; after ten seconds, replay
     * continues in the background.
     *
     * @param createLedger creates the side ledger; retried until it exists
     */
    public static TwinJournalReplica start(
            TwinConfig config,
            SideLedgerService sideLedgers,
            HouseholdKeyProvider keys,
            Runnable createLedger,
            Tuning tuning) {
        TwinJournalReplica replica = new TwinJournalReplica(config, sideLedgers, keys, createLedger, tuning);
        JournalApplier applier = replica.applier;
        applier.start();
        applier.await(() -> replica.creationRejected || applier.isInitialReplayDone(), STARTUP_TIMEOUT);
        return replica;
    }

    private TwinJournalReplica(
            TwinConfig config,
            SideLedgerService sideLedgers,
            HouseholdKeyProvider keys,
            Runnable createLedger,
            Tuning tuning) {
        this.sideLedgers = sideLedgers;
        this.cipher = new HouseholdReadingCipher(keys);
        this.createLedger = createLedger;
        applier = new JournalApplier(config, tuning.segmentEvents(), this::findOrCreateLedger, this::notifyListeners);
        writer = new JournalBatchWriter(this::leadership, this::isPersonal, config.clock(), tuning.minWriteInterval());
    }

    /** Replaces the declarations that all read models give. */
    public void useDomains(CityDomains declared) {
        domains = declared;
    }

    private Optional<Ledger> findOrCreateLedger() {
        if (sideLedgers.ledger(LEDGER).isEmpty()) {
            try {
                createLedger.run();
            } catch (EngineException e) {
                if (!creationRejected) {
                    LOG.info("The twin is waiting for its journal to be added to the ledger: {}", e.code());
                }
                creationRejected = true;
            }
        }
        if (Optional.ofNullable(sideLedgers.all().get(LEDGER))
                .filter(SideLedgerService.Status::shard)
                .isPresent()) {
            throw new IllegalStateException("a shard is called " + LEDGER + ", so this office cannot have a twin");
        }
        return sideLedgers.ledger(LEDGER);
    }

    /** Returns the right to append. A new leader gets it only after applying the previous leader's entries. */
    private synchronized Optional<JournalBatchWriter.Leadership> leadership() {
        try {
            return applier.attachedLedger()
                    .filter(_ -> applier.isHealthy())
                    .flatMap(ledger -> ledger.writableTerm()
                            .filter(term -> {
                                if (term != leaderTerm.term()) {
                                    leaderTerm =
                                            new LeaderTerm(term, ledger.head().size());
                                }
                                return applier.publishedSize() >= leaderTerm.startSize();
                            })
                            .map(term -> new JournalBatchWriter.Leadership(ledger, term)));
        } catch (LedgerException stopped) {
            return Optional.empty();
        }
    }

    private boolean isPersonal(String device) {
        return applier.visible().isPersonal(device);
    }

    @Override
    public boolean isWritable() {
        return leadership().isPresent();
    }

    @Override
    public void append(List<? extends TwinEvent> events) {
        if (applier.isApplyThread()) {
            throw new IllegalStateException("appending from a journal listener would deadlock");
        }
        if (!events.isEmpty()) {
            AppendResult last = writer.commit(cipher.encryptPersonal(events, this::isPersonal));
            applier.wake();
            if (!applier.await(() -> applier.publishedSize() > last.index(), APPLY_TIMEOUT)) {
                throw new EngineException.UnknownOutcome(last.id(), JournalApplier.notCurrent());
            }
        }
    }

    @Override
    public AutoCloseable subscribe(Consumer<List<TwinEvent>> listener) {
        Consumer<List<TwinEvent>> registration = listener::accept;
        listeners.add(registration);
        return () -> listeners.remove(registration);
    }

    /** Notifies all listeners. A failing listener does not affect the others. */
    private void notifyListeners(List<TwinEvent> events) {
        for (Consumer<List<TwinEvent>> listener : listeners) {
            try {
                listener.accept(events);
            } catch (RuntimeException | Error e) {
                LOG.error("A listener of the city's journal failed", e);
            }
        }
    }

    /** Returns the unfiltered read model, including personal readings, for the twin's own components. */
    public TwinReadModel readModel() {
        return new DefaultTwinReadModel(applier, sideLedgers, cipher, true, _ -> true, () -> domains);
    }

    /**
     * Returns the unfiltered read model for components that also run on followers. It must be current, since an unread
     * entry may mark any device personal.
     *
     * @throws EngineException.NotCurrent while this node is replaying its journal or cannot continue
     */
    public TwinReadModel requireCurrentReadModel() {
        if (applier.attachedLedger().isEmpty() || applier.isBehind() || !applier.isHealthy()) {
            throw JournalApplier.notCurrent();
        }
        return readModel();
    }

    /** Returns the filtered read model for a user-facing component that controls access to collections itself. */
    public TwinReadModel readModel(Actor actor) {
        return readModel(actor, _ -> true);
    }

    /**
     * Implements {@link org.chancery.features.city.twin.DigitalTwin#readModel}. The twin's own components call this at startup and
     * succeed even while the node is behind; all readings are withheld until it catches up.
     *
     * @param readableCollections selects the collections that may be read
     */
    public TwinReadModel readModel(Actor actor, Predicate<String> readableCollections) {
        CityServices.requireReadAccess(actor);
        if (applier.isBehind() && !actor.equals(Actor.TWIN)) {
            throw JournalApplier.notCurrent();
        }
        return new DefaultTwinReadModel(applier, sideLedgers, cipher, false, readableCollections, () -> domains);
    }

    @Override
    public void close() {
        writer.close();
        applier.close();
    }
}
