package org.chancery.ledger.raft;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftGroupId;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.PersonKeys;
import org.chancery.ledger.QuorumConfig;
import org.chancery.ledger.log.LogKey;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.witness.ClusterWitnesses;
import org.chancery.ledger.witness.GroupWitnesses;
import org.chancery.ledger.witness.LocalWitnesses;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The voters of one process: {@code voter-1} serves the engine and leads when it can; the others only replicate the
 * log.
 *
 * <p><b>Damage.</b> A voter with a damaged store does not start. The others continue if it is not {@code voter-1} and a
 * majority remains. Once its store or directory is moved away, it is rebuilt from the leader. Having lost what it
 * acknowledged, it cannot vote until the leader sends it the group configuration. This is safe for one voter at a time.
 */
public final class LocalGroup implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LocalGroup.class);
    private static final Duration READY = Duration.ofSeconds(30);
    private static final Duration STOPPED = Duration.ofSeconds(30);

    private final QuorumConfig config;
    private final RaftSettings settings;
    private final Clock clock;
    private final Seats seats;
    private final Map<String, VoterSlot> slots = new LinkedHashMap<>();
    private final Map<String, Ledger> ledgers = new LinkedHashMap<>();
    private final PersonKeys personKeys;
    private final SharedKeys keys;
    private final Optional<KeyDesk> keyDesk;
    private final GroupWitnesses cosigning;
    private final Optional<DiskWatch> diskWatch;
    private volatile Supplier<Membership> membership;

    private LocalGroup(QuorumConfig config, RaftSettings settings, Clock clock, boolean changesKeys) {
        this.config = config;
        this.clock = clock;
        this.seats = Seats.of(config);
        this.settings = seats.alone() ? settings : settings.ofCluster();
        for (VoterSlot slot : seats.here()) {
            slot.folder().create();
            slots.put(slot.id(), slot);
            ledgers.put(slot.id(), new VoterLedger(slot, this));
        }
        this.keys = new SharedKeys(config, slots.values(), seats.nodes());
        this.keyDesk = seats.nodes()
                .map(nodes -> new KeyDesk(
                        config.data(),
                        config.origin(),
                        first(),
                        new KeySuccession(config.data(), nodes, first(), keys, !changesKeys),
                        ledger()));
        seats.nodes().ifPresent(this::shape);
        Questions asked = first().questions();
        this.cosigning = seats.alone()
                ? LocalWitnesses.start(config.data(), config.witnesses(), keys.verifierKey(), clock)
                : ClusterWitnesses.start(config.data(), seats.number(), keys.verifierKey(), clock, asked);
        keyDesk.ifPresent(desk -> desk.succession().onChange(cosigning::signedWith));
        this.personKeys = new ReplicatedPersonKeys(first(), config.appendTimeout(), this::runs);
        this.diskWatch = seats.alone() ? Optional.empty() : Optional.of(new DiskWatch(config.disk(), first(), this));
    }

    /** Makes a cluster node apply membership changes from the log and serve join requests. */
    private void shape(NodeList nodes) {
        Questions questions = first().questions();
        questions.shapedBy(new ClusterWatch(
                new MemberRoster(nodes, first(), keys), keyDesk.orElseThrow().succession()));
        questions.answer(Admission.TOPIC, new Admission(config.data(), nodes, first().folder(), keys)::answer);
    }

    /**
     * Starts the local voters and waits, up to a timeout, until {@code voter-1} can append records and create subject
     * keys or, in a cluster, until a leader is known.
     *
     * @throws LedgerException.DamagedStore if the store of {@code voter-1}, or of a majority, is damaged
     * @throws LedgerException.Unavailable also if a log key change is incomplete, or the configured algorithms changed
     *     without a log entry
     */
    public static LocalGroup start(QuorumConfig config) {
        if (!ClusterFounding.isNode(config.data())) { // in a cluster the log determines the key; see ClusterLogKeyManager
            KeyChange.requireAnnounced(config.data());
        }
        LineChange.requireOrdered(config);
        return start(config, RaftSettings.USUAL, Clock.systemUTC());
    }

    /** Like {@link #start}, but allowed during a log key change. */
    static LocalGroup startToChangeKeys(QuorumConfig config) {
        return start(config, RaftSettings.USUAL, Clock.systemUTC(), true);
    }

    static LocalGroup start(QuorumConfig config, RaftSettings settings, Clock clock) {
        return start(config, settings, clock, false);
    }

    private static LocalGroup start(QuorumConfig config, RaftSettings settings, Clock clock, boolean changesKeys) {
        LocalGroup group = new LocalGroup(config, settings, clock, changesKeys);
        try {
            group.startAll();
            group.awaitReady();
            group.keyDesk.filter(desk -> !changesKeys).ifPresent(KeyDesk::start);
            group.diskWatch.ifPresent(DiskWatch::start);
            return group;
        } catch (RuntimeException e) {
            try {
                group.close();
            } catch (LedgerException notStopped) {
                e.addSuppressed(notStopped);
            }
            throw e;
        }
    }

    /** Returns whether any voter in the data directory has ever opened a store. */
    public static boolean hasBegun(QuorumConfig config) {
        return Seats.of(config).here().stream().anyMatch(slot -> slot.folder().hasStore());
    }

    /** See {@link org.chancery.ledger.Quorum#renewGroupKey}. */
    public static String renewGroupKey(QuorumConfig config, Set<String> lost) {
        if (!hasBegun(config)) {
            throw new LedgerException.Unavailable(
                    "There is no log in " + config.data() + " whose key could be renewed. Nothing was changed", null);
        }
        ClusterFile.requireNone(
                config.data(),
                "Its group key is rotated whenever a node is removed or gets a new certificate (OPERATING, clusters)");
        return new SharedKeys(config, Seats.of(config).here(), Optional.empty()).renew(lost);
    }

    /** The ledger as this voter sees it. */
    public Ledger ledger(String voter) {
        slot(voter);
        return ledgers.get(voter);
    }

    /** The ledger as the engine's voter sees it. */
    public Ledger ledger() {
        return ledgers.get(first().id());
    }

    public PersonKeys personKeys() {
        return personKeys;
    }

    /** Returns the witnesses that cosign the local voters' checkpoints. */
    public GroupWitnesses witnesses() {
        return cosigning;
    }

    /** The verifier key of the log (C2SP signed-note), one line. */
    public String verifierKey() {
        return keys.verifierKey().text();
    }

    /** Returns the keys with which this process currently signs checkpoints. */
    Optional<LogKey> signs() {
        return keys.logKey();
    }

    /** Returns the coordinator of cluster-wide key changes; empty on a standalone node. */
    Optional<KeyDesk> keyDesk() {
        return keyDesk;
    }

    /** Stops one voter, if it is running. */
    public synchronized void stop(String voter) {
        slot(voter).stop();
    }

    /**
     * Starts a stopped or failed voter. If its port has been taken, all voters restart on new addresses.
     *
     * @throws LedgerException.DamagedStore if its store is damaged
     */
    public synchronized void start(String voter) {
        VoterSlot slot = slot(voter);
        if (slot.running().filter(RunningVoter::alive).isPresent()) {
            return;
        }
        slot.stop();
        slot.folder().create();
        keys.share();
        if (!seats.alone() || Loopback.free(membership.get().address(voter).getPort())) {
            Predicate<RaftGroupId> begun = seats.begun(
                    membership.get(),
                    slots.values().stream()
                            .flatMap(other -> other.running().stream())
                            .map(other -> other.voter().store()));
            startOne(slot, openStore(slot), begun);
        } else {
            LOG.warn("The port of {} was taken; all voters of this process move to new addresses", voter);
            slots.values().forEach(VoterSlot::stop);
            startAll();
        }
    }

    private synchronized void startAll() {
        membership = seats.membership();
        Map<VoterSlot, LogStore> stores = new LinkedHashMap<>();
        try {
            for (VoterSlot slot : slots.values()) {
                openOrRefuse(slot, stores);
            }
            requireEnough(stores.size());
        } catch (RuntimeException e) {
            stores.values().forEach(LogStore::close);
            throw e;
        }
        // The first voter starts an election at once, so the others must already be listening.
        List<VoterSlot> order = new ArrayList<>(stores.keySet()).reversed();
        Predicate<RaftGroupId> begun = seats.begun(membership.get(), stores.values().stream());
        int spare = stores.size() - (slots.size() / 2 + 1);
        for (VoterSlot slot : order) {
            try {
                startOne(slot, stores.remove(slot), begun);
            } catch (LedgerException e) {
                if (slot == first() || --spare < 0) {
                    stores.values().forEach(LogStore::close);
                    throw e;
                }
                LOG.error("{} stays out of the group: {}", slot.id(), e.getMessage());
            }
        }
    }

    private void openOrRefuse(VoterSlot slot, Map<VoterSlot, LogStore> stores) {
        try {
            stores.put(slot, openStore(slot));
        } catch (LedgerException.DamagedStore damaged) {
            if (slot == first()) {
                throw damaged;
            }
            LOG.error("{} stays out of the group: {}", slot.id(), damaged.getMessage());
        }
    }

    private void requireEnough(int sound) {
        if (sound <= slots.size() / 2) {
            throw slots.values().stream()
                    .flatMap(slot -> slot.refusal().stream())
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static LogStore openStore(VoterSlot slot) {
        try {
            return LogStore.open(slot.folder().store());
        } catch (LedgerException e) {
            slot.refused(e);
            throw e;
        }
    }

    private void startOne(VoterSlot slot, LogStore store, Predicate<RaftGroupId> begun) {
        try {
            slot.started(new VoterStart(slot, membership, settings, seats.nodes())
                    .run(store, begun, keys, cosigning, clock));
        } catch (LedgerException e) {
            slot.refused(e);
            throw e;
        }
    }

    LedgerStatus status(VoterSlot slot, Optional<String> shard) {
        return new GroupStatus(shard, List.copyOf(slots.values()), membership.get(), seats.onOneMachine(), this::runs)
                .seenBy(slot);
    }

    /** Returns store errors by voter; see {@link org.chancery.ledger.Quorum#verifyStores}. */
    public SortedMap<String, LedgerException> verifyStores() {
        SortedMap<String, LedgerException> wrong = new TreeMap<>();
        for (VoterSlot slot : slots.values()) {
            try {
                slot.verifyStores();
            } catch (LedgerException e) {
                wrong.put(slot.id(), e);
            }
        }
        return wrong;
    }

    /** Returns the disk space of the voters' directories. */
    DiskSpace disk() {
        return config.disk();
    }

    /** Creates an appender for one ledger on one voter. */
    Appending appending(LeafDelivery delivery) {
        return new Appending(delivery, config.appendTimeout(), this::runs);
    }

    /** Returns whether all voters run in this process. */
    boolean isAlone() {
        return seats.alone();
    }

    private boolean runs(String voter) {
        VoterSlot slot = slots.get(voter);
        return slot == null || slot.running().isPresent(); // remote voters are assumed to be running
    }

    private VoterSlot first() {
        return slots.values().iterator().next();
    }

    VoterSlot slot(String voter) {
        VoterSlot slot = slots.get(voter);
        if (slot == null) {
            throw new IllegalArgumentException("no voter " + voter + ", there are " + slots.keySet());
        }
        return slot;
    }

    private void awaitReady() {
        BooleanSupplier ready = seats.alone()
                ? () -> ledger().writableTerm().isPresent() && ledger().status().personKeys()
                : () -> ledger().status().quorum();
        long until = System.nanoTime() + READY.toNanos();
        while (!ready.getAsBoolean() && System.nanoTime() < until) {
            try {
                TimeUnit.MILLISECONDS.sleep(5);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    /**
     * Stops all voters in parallel.
     *
     * @throws LedgerException.Unavailable if one does not stop in time; the data on disk is still valid, as after a
     *     crash
     */
    @Override
    public void close() {
        diskWatch.ifPresent(DiskWatch::close); // first, or it could restart a voter
        keyDesk.ifPresent(KeyDesk::close);
        closeAll();
    }

    private synchronized void closeAll() {
        cosigning.close();
        Map<String, CompletableFuture<Void>> stopping = new LinkedHashMap<>();
        slots.forEach((id, slot) -> stopping.put(
                id,
                CompletableFuture.runAsync(
                        slot::stop,
                        task -> Thread.ofPlatform().daemon().name("stop-" + id).start(task))));
        try {
            CompletableFuture.allOf(stopping.values().toArray(CompletableFuture[]::new))
                    .orTimeout(STOPPED.toSeconds(), TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof TimeoutException) {
                stopping.values().removeIf(CompletableFuture::isDone);
                throw new LedgerException.Unavailable(
                        "Did not stop within " + STOPPED.toSeconds() + " s: " + stopping.keySet()
                                + ". Nothing is lost; the process may be ended.",
                        e.getCause());
            }
            throw e.getCause() instanceof LedgerException known ? known : e;
        }
    }
}
