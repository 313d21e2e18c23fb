package org.chancery.ledger.raft.group;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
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
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.LedgerStatus;
import org.chancery.ledger.Receipt;
import org.chancery.ledger.SubjectKeyStore;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.raft.cluster.ClusterChangeApplier;
import org.chancery.ledger.raft.cluster.ClusterSetup;
import org.chancery.ledger.raft.cluster.DefaultClusterMembership;
import org.chancery.ledger.raft.cluster.JoinRequestHandler;
import org.chancery.ledger.raft.consensus.LeafDispatcher;
import org.chancery.ledger.raft.consensus.LedgerAppender;
import org.chancery.ledger.raft.consensus.RaftSettings;
import org.chancery.ledger.raft.consensus.RaftVoter;
import org.chancery.ledger.raft.keys.ClusterLogKeyManager;
import org.chancery.ledger.raft.keys.GroupKeyManager;
import org.chancery.ledger.raft.keys.LogKeyCoordinator;
import org.chancery.ledger.raft.keys.LogKeyFiles;
import org.chancery.ledger.raft.membership.ClusterFile;
import org.chancery.ledger.raft.membership.ClusterNodeRegistry;
import org.chancery.ledger.raft.membership.LoopbackPorts;
import org.chancery.ledger.raft.membership.MemberKey;
import org.chancery.ledger.raft.membership.RaftMembership;
import org.chancery.ledger.raft.voter.GroupTopology;
import org.chancery.ledger.raft.voter.LedgerStatusCollector;
import org.chancery.ledger.raft.voter.PeerRpc;
import org.chancery.ledger.raft.voter.ReplicatedSubjectKeyStore;
import org.chancery.ledger.raft.voter.RunningVoter;
import org.chancery.ledger.raft.voter.VoterSlot;
import org.chancery.ledger.verify.SiblingLogs;
import org.chancery.ledger.witness.ClusterWitnessSetup;
import org.chancery.ledger.witness.LocalWitnessSetup;
import org.chancery.ledger.witness.WitnessRegistry;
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
public final class LocalVoterGroup implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LocalVoterGroup.class);
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    private final LedgerNodeConfig config;
    private final RaftSettings settings;
    private final Clock clock;
    private final GroupTopology topology;
    private final Map<String, VoterSlot> slots = new LinkedHashMap<>();
    private final Map<String, MainLedger> ledgers = new LinkedHashMap<>();
    private final SubjectKeyStore subjectKeys;
    private final GroupKeyManager keys;
    private final Optional<LogKeyCoordinator> keyCoordinator;
    private final WitnessRegistry witnesses;
    private final Map<String, DiskSpaceMonitor> diskMonitors;
    private final ScheduledExecutorService rosterRecorder = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("roster-recorder").factory());
    private volatile Supplier<RaftMembership> membership;

    private LocalVoterGroup(LedgerNodeConfig config, RaftSettings settings, Clock clock, boolean changesKeys) {
        this.config = config;
        this.clock = clock;
        this.topology = GroupTopology.of(config);
        this.settings = topology.isStandalone() ? settings : settings.forCluster();
        for (VoterSlot slot : topology.localVoters()) {
            slot.directory().create();
            slots.put(slot.id(), slot);
            ledgers.put(slot.id(), new MainLedger(slot, this));
        }
        this.keys = new GroupKeyManager(config, slots.values(), topology.nodes());
        this.keyCoordinator = topology.nodes()
                .map(nodes -> new LogKeyCoordinator(
                        config.data(),
                        config.origin(),
                        first(),
                        new ClusterLogKeyManager(config.data(), nodes, first(), keys, !changesKeys),
                        ledger()));
        topology.nodes().ifPresent(this::registerClusterHandlers);
        PeerRpc rpc = first().rpc();
        this.witnesses = topology.isStandalone()
                ? LocalWitnessSetup.start(config.data(), config.witnesses(), keys.verifierKey(), clock)
                : ClusterWitnessSetup.start(
                        config.data(), topology.nodeNumber(), keys.verifierKey(), clock, rpc, this::store);
        keyCoordinator.ifPresent(coordinator -> coordinator.keyManager().onChange(witnesses::setLogKeys));
        this.subjectKeys = new ReplicatedSubjectKeyStore(first(), config.appendTimeout(), this::isRunning);
        this.diskMonitors = slots.values().stream()
                .collect(Collectors.toMap(VoterSlot::id, slot -> new DiskSpaceMonitor(config.disk(), slot, this)));
    }

    /** Makes a cluster node apply membership changes from the log and serve join requests. */
    private void registerClusterHandlers(ClusterNodeRegistry nodes) {
        PeerRpc rpc = first().rpc();
        rpc.setObserver(new ClusterChangeApplier(
                new DefaultClusterMembership(nodes, first(), keys),
                keyCoordinator.orElseThrow().keyManager()));
        rpc.registerHandler(
                JoinRequestHandler.TOPIC,
                new JoinRequestHandler(config.data(), nodes, first().directory(), keys)::handle);
    }

    /**
     * Starts the local voters and waits, up to a timeout, until {@code voter-1} can append records and create subject
     * keys or, in a cluster, until a leader is known.
     *
     * @throws LedgerException.DamagedStore if the store of {@code voter-1}, or of a majority, is damaged
     * @throws LedgerException.Unavailable also if a log key change is incomplete, or the configured algorithms changed
     *     without a log entry
     */
    public static LocalVoterGroup start(LedgerNodeConfig config) {
        if (!ClusterSetup.isNode(config.data())) { // in a cluster the log determines the key; see ClusterLogKeyManager
            SigningKeyPreconditions.requireAnnounced(config.data());
        }
        SigningKeyPreconditions.requireSettingsMatchLog(config);
        return start(config, RaftSettings.DEFAULT, Clock.systemUTC());
    }

    /** Like {@link #start}, but allowed during a log key change. */
    public static LocalVoterGroup startForKeyChange(LedgerNodeConfig config) {
        return start(config, RaftSettings.DEFAULT, Clock.systemUTC(), true);
    }

    /** Starts the voters with these Raft settings, without checking the signing keys first. */
    public static LocalVoterGroup start(LedgerNodeConfig config, RaftSettings settings, Clock clock) {
        return start(config, settings, clock, false);
    }

    private static LocalVoterGroup start(
            LedgerNodeConfig config, RaftSettings settings, Clock clock, boolean changesKeys) {
        LocalVoterGroup group = new LocalVoterGroup(config, settings, clock, changesKeys);
        try {
            group.startAll();
            group.awaitReady();
            group.keyCoordinator.filter(coordinator -> !changesKeys).ifPresent(LogKeyCoordinator::start);
            group.diskMonitors.values().forEach(DiskSpaceMonitor::start);
            MainLedger main = group.ledgers.get(group.first().id());
            group.rosterRecorder.scheduleWithFixedDelay(
                    () -> main.reconcileRoster(config, clock), 1, 1, TimeUnit.SECONDS);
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
    public static boolean isInitialized(LedgerNodeConfig config) {
        return GroupTopology.of(config).localVoters().stream()
                .anyMatch(slot -> slot.directory().hasStore());
    }

    /** See {@link org.chancery.ledger.node.LedgerNode#rotateGroupKey}. */
    public static String rotateGroupKey(LedgerNodeConfig config, Set<String> lost) {
        if (!isInitialized(config)) {
            throw new LedgerException.Unavailable(
                    "There is no log in " + config.data() + " whose key could be renewed. Nothing was changed");
        }
        ClusterFile.requireStandalone(
                config.data(),
                "Its group key is rotated whenever a node is removed or gets a new certificate (docs/how-to/run-a-cluster.md)");
        return new GroupKeyManager(config, GroupTopology.of(config).localVoters(), Optional.empty())
                .rotateGroupKey(lost);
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

    public SubjectKeyStore subjectKeys() {
        return subjectKeys;
    }

    /** Returns the witnesses that cosign the local voters' checkpoints. */
    public WitnessRegistry witnesses() {
        return witnesses;
    }

    /** Returns a main ledger receipt even if too few witnesses cosign it. A key's revocation must not depend on them. */
    public Receipt bestEffortReceipt(long index) {
        return ledgers.get(first().id()).bestEffortReceipt(index);
    }

    /** See {@link org.chancery.ledger.node.LedgerNode#proposeUnchecked}. */
    public void proposeUnchecked(LedgerEntry entry) {
        RaftVoter voter = first().requireRunning().voter();
        MainLedger ledger = ledgers.get(voter.id());
        RaftPeerId leader = voter.ledger().getInfo().getLeaderId();
        try {
            if (leader != null && ledger.writableTerm().isEmpty()) {
                voter.connections()
                        .transferLeadership(
                                voter.membership().ledgerGroup(), leader, RaftPeerId.valueOf(voter.id()), STOP_TIMEOUT);
            }
        } catch (IOException refused) {
            throw new LedgerException.NoQuorum("the others do not let this node lead");
        }
        await(() -> ledger.writableTerm().isPresent());
        ledger.appendUnchecked(
                entry, ledger.writableTerm().orElseThrow(() -> new LedgerException.NoQuorum("another node leads")));
    }

    private LogStore store(String origin) {
        return origin.equals(config.origin())
                ? first().requireRunning().main().store()
                : first().requireReplica(SiblingLogs.name(origin)).store();
    }

    /** The verifier key of the log (C2SP signed-note), one line. */
    public String verifierKey() {
        return keys.verifierKey().text();
    }

    MemberKey memberKey(String voter) {
        return keys.memberKey(voter);
    }

    Optional<Instant> logKeyAddedAt() {
        return LogKeyFiles.main(config.data()).history().addedAt(keys.verifierKey());
    }

    /** Returns the keys with which this process currently signs checkpoints. */
    public Optional<LogSigningKeys> signingKeys() {
        return keys.logKey();
    }

    /** Returns the coordinator of cluster-wide key changes; empty on a standalone node. */
    public Optional<LogKeyCoordinator> keyCoordinator() {
        return keyCoordinator;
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
        if (slot.running().filter(RunningVoter::isAlive).isPresent()) {
            return;
        }
        slot.stop();
        slot.directory().create();
        keys.distribute();
        if (!topology.isStandalone()
                || LoopbackPorts.isFree(membership.get().address(voter).getPort())) {
            Predicate<RaftGroupId> established = topology.established(
                    membership.get(),
                    slots.values().stream()
                            .flatMap(other -> other.running().stream())
                            .map(other -> other.voter().store()));
            startOne(slot, openStore(slot), established);
        } else {
            LOG.warn("The port of {} was taken; all voters of this process move to new addresses", voter);
            slots.values().forEach(VoterSlot::stop);
            startAll();
        }
    }

    private synchronized void startAll() {
        membership = topology.membership();
        Map<VoterSlot, LogStore> stores = new LinkedHashMap<>();
        try {
            for (VoterSlot slot : slots.values()) {
                openOrExclude(slot, stores);
            }
            requireMajority(stores.size());
        } catch (RuntimeException e) {
            stores.values().forEach(LogStore::close);
            throw e;
        }
        // The first voter starts an election at once, so the others must already be listening.
        List<VoterSlot> order = new ArrayList<>(stores.keySet()).reversed();
        Predicate<RaftGroupId> established = topology.established(membership.get(), stores.values().stream());
        int spare = stores.size() - (slots.size() / 2 + 1);
        for (VoterSlot slot : order) {
            try {
                startOne(slot, stores.remove(slot), established);
            } catch (LedgerException e) {
                if (slot == first() || --spare < 0) {
                    stores.values().forEach(LogStore::close);
                    throw e;
                }
                LOG.error("{} stays out of the group: {}", slot.id(), e.getMessage());
            }
        }
    }

    private void openOrExclude(VoterSlot slot, Map<VoterSlot, LogStore> stores) {
        try {
            stores.put(slot, openStore(slot));
        } catch (LedgerException.DamagedStore damaged) {
            if (slot == first()) {
                throw damaged;
            }
            LOG.error("{} stays out of the group: {}", slot.id(), damaged.getMessage());
        }
    }

    private void requireMajority(int healthy) {
        if (healthy <= slots.size() / 2) {
            throw slots.values().stream()
                    .flatMap(slot -> slot.failure().stream())
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static LogStore openStore(VoterSlot slot) {
        try {
            return LogStore.open(slot.directory().store());
        } catch (LedgerException e) {
            slot.markFailed(e);
            throw e;
        }
    }

    private void startOne(VoterSlot slot, LogStore store, Predicate<RaftGroupId> established) {
        try {
            slot.markStarted(new VoterLauncher(slot, membership, settings, topology.nodes())
                    .run(store, established, keys, witnesses, clock));
            if (slot != first()) {
                slot.requireRunning()
                        .consortium()
                        .setSibling(() ->
                                first().running().map(engine -> engine.main().store()));
            }
        } catch (LedgerException e) {
            slot.markFailed(e);
            throw e;
        }
    }

    LedgerStatus status(VoterSlot slot, Optional<String> shard) {
        return new LedgerStatusCollector(
                        shard,
                        List.copyOf(slots.values()),
                        membership.get(),
                        topology.isSingleMachine(),
                        this::isRunning)
                .collect(slot);
    }

    /** Returns store errors by voter; see {@link org.chancery.ledger.node.LedgerNode#verifyStores}. */
    public SortedMap<String, LedgerException> verifyStores() {
        SortedMap<String, LedgerException> failures = new TreeMap<>();
        for (VoterSlot slot : slots.values()) {
            try {
                slot.verifyStores();
            } catch (LedgerException e) {
                failures.put(slot.id(), e);
            }
        }
        return failures;
    }

    /** Returns the disk space of the voters' directories. */
    DiskSpace disk() {
        return config.disk();
    }

    /** Creates an appender for one ledger on one voter. */
    LedgerAppender newAppender(LeafDispatcher dispatcher) {
        return new LedgerAppender(dispatcher, config.appendTimeout(), this::isRunning);
    }

    /** Returns whether all voters run in this process. */
    boolean isStandalone() {
        return topology.isStandalone();
    }

    private boolean isRunning(String voter) {
        VoterSlot slot = slots.get(voter);
        return slot == null || slot.running().isPresent(); // remote voters are assumed to be running
    }

    private VoterSlot first() {
        return slots.values().iterator().next();
    }

    /** @throws IllegalArgumentException if the voter is not local */
    public VoterSlot slot(String voter) {
        VoterSlot slot = slots.get(voter);
        if (slot == null) {
            throw new IllegalArgumentException("no voter " + voter + ", there are " + slots.keySet());
        }
        return slot;
    }

    private void awaitReady() {
        BooleanSupplier ready = topology.isStandalone()
                ? () -> ledger().writableTerm().isPresent() && ledger().status().subjectKeyQuorum()
                : () -> ledger().status().quorum();
        await(ready);
    }

    private static void await(BooleanSupplier ready) {
        long deadline = System.nanoTime() + READY_TIMEOUT.toNanos();
        while (!ready.getAsBoolean() && System.nanoTime() < deadline) {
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
        diskMonitors.values().forEach(DiskSpaceMonitor::close); // first, or it could restart a voter
        rosterRecorder.shutdown();
        keyCoordinator.ifPresent(LogKeyCoordinator::close);
        closeAll();
    }

    private synchronized void closeAll() {
        witnesses.close();
        Map<String, CompletableFuture<Void>> stopping = new LinkedHashMap<>();
        slots.forEach((id, slot) -> stopping.put(
                id,
                CompletableFuture.runAsync(
                                slot::stop,
                                task -> Thread.ofPlatform()
                                        .daemon()
                                        .name("stop-" + id)
                                        .start(task))
                        .thenRun(diskMonitors.get(id)::restoreVoteRecords)));
        try {
            CompletableFuture.allOf(stopping.values().toArray(CompletableFuture[]::new))
                    .orTimeout(STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof TimeoutException) {
                stopping.values().removeIf(CompletableFuture::isDone);
                throw new LedgerException.Unavailable(
                        "Did not stop within " + STOP_TIMEOUT.toSeconds() + " s: " + stopping.keySet()
                                + ". Nothing is lost; the process may be ended.",
                        e.getCause());
            }
            throw e.getCause() instanceof LedgerException known ? known : e;
        }
    }
}
