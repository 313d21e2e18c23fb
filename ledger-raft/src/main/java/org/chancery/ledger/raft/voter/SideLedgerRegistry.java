package org.chancery.ledger.raft.voter;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.chancery.ledger.GroupCipher;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.LogSigningKeys;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.raft.consensus.CheckpointSigner;
import org.chancery.ledger.raft.consensus.LedgerReplica;
import org.chancery.ledger.raft.consensus.LedgerStateMachine;
import org.chancery.ledger.raft.consensus.NodeAndKeyObserver;
import org.chancery.ledger.raft.consensus.RaftVoter;
import org.chancery.ledger.raft.membership.RaftMembership;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.raft.storage.RaftGroupStorage;
import org.chancery.ledger.raft.storage.SideLedgerDirectory;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.ledger.raft.transport.LeafTransfer;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.witness.CosignatureCollector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running voter's side ledgers, each with its own store, Raft group and checkpoints. Those on disk are opened at
 * startup; others are added at runtime. As with the main ledger, damage to a side ledger stops the whole voter.
 */
public final class SideLedgerRegistry implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SideLedgerRegistry.class);

    private final VoterSlot slot;
    private final Supplier<RaftMembership> membership;
    private final Supplier<LogSigningKeys> key;
    private final GroupCipher cipher;
    private final Clock clock;
    private final BooleanSupplier shared;
    private final Function<String, CosignatureCollector> witnesses;
    private final Map<String, OpenLedger> opened = new ConcurrentSkipListMap<>();
    private final Map<String, LedgerReplica> replicas = new ConcurrentSkipListMap<>();

    /** The leaf of the main ledger that added each shard, by its name. */
    private final Map<String, Long> shards = new ConcurrentHashMap<>();

    private final Map<String, ShardLeaderBalancer> balancers = new ConcurrentHashMap<>();
    private Optional<SideLedgerTracker> tracker = Optional.empty();
    private boolean clustered;
    private List<VerifierKey> signingKeys = List.of();

    private record OpenLedger(
            SideLedgerDirectory directory, LogStore store, CheckpointSigner signer, RaftVoter.GroupSpec spec) {}

    /**
     * @param key the main ledger's keys, read for each checkpoint
     * @param witnesses a shard's witnesses, by shard name
     */
    public SideLedgerRegistry(
            VoterSlot slot,
            Supplier<RaftMembership> membership,
            Supplier<LogSigningKeys> key,
            GroupCipher cipher,
            Function<String, CosignatureCollector> witnesses,
            BooleanSupplier shared,
            Clock clock) {
        this.shared = shared;
        this.witnesses = witnesses;
        this.slot = slot;
        this.membership = membership;
        this.key = key;
        this.cipher = cipher;
        this.clock = clock;
    }

    /**
     * Opens the side ledgers found on disk.
     *
     * @param established tests for groups that have committed entries and a local voter with a vote record
     */
    public List<RaftVoter.GroupSpec> reopen(
            Function<RaftGroupId, LeafTransfer.Source> peers, Predicate<RaftGroupId> established) {
        List<RaftVoter.GroupSpec> specs = new ArrayList<>();
        for (SideLedgerDirectory directory : SideLedgerDirectory.list(slot.directory())) {
            directory.create();
            specs.add(open(directory, peers, established).spec());
        }
        return specs;
    }

    private OpenLedger open(
            SideLedgerDirectory directory,
            Function<RaftGroupId, LeafTransfer.Source> peers,
            Predicate<RaftGroupId> established) {
        RaftGroupId group = membership.get().sideGroup(directory.name());
        directory.shardSince().ifPresent(leaf -> shards.put(directory.name(), leaf));
        Optional<CosignatureCollector> cosigning =
                Optional.of(directory.name()).filter(this::isShard).map(witnesses);
        LogStore store = LogStore.open(directory.store());
        try {
            RaftGroup initialGroup = initialGroup(directory, group, established, store.lastApplied());
            CheckpointSigner signer = new CheckpointSigner(
                    () -> key.get().forOrigin(origin(directory.name())),
                    store,
                    directory.checkpoint(),
                    clock,
                    signed ->
                            cosigning.ifPresent(collector -> collector.offer(signed, new LocalLogView(store, cipher))));
            LedgerStateMachine machine = new LedgerStateMachine(
                    store,
                    NodeAndKeyObserver.NONE,
                    slot.dispatcher(directory.name()),
                    request -> CompletableFuture.failedFuture(
                            new IOException("peer requests must go to the main ledger's group")),
                    signer::onLeafAdded,
                    peers.apply(group),
                    slot::markFailed);
            machine.setFilter(new SideLedgerFilter(shared, store.size() == 0));
            OpenLedger side = new OpenLedger(
                    directory, store, signer, new RaftVoter.GroupSpec(origin(directory.name()), initialGroup, machine));
            opened.put(directory.name(), side);
            return side;
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }

    /** Returns the group's initial configuration, as far as this voter may assume one. */
    private RaftGroup initialGroup(
            SideLedgerDirectory directory,
            RaftGroupId group,
            Predicate<RaftGroupId> established,
            LogStore.RaftPosition applied) {
        RaftGroupStorage storage = new RaftGroupStorage(slot.directory(), group);
        Optional<List<String>> initialVoters = directory.initialVoters();
        boolean newcomer =
                initialVoters.isEmpty() && established.test(group) && storage.checkStateLost(applied.index() < 0);
        storage.repair(applied.index());
        if (!newcomer && initialVoters.isEmpty()) {
            storage.resumeAfter(
                    applied.term(),
                    List.copyOf(membership.get().group(group, false).getPeers()));
        }
        initialVoters.ifPresent(ids -> storage.bootstrap(membership.get().peers(ids)));
        return initialVoters
                .map(ids -> RaftGroup.valueOf(group, membership.get().peers(ids)))
                .orElseGet(() -> membership.get().group(group, newcomer));
    }

    /**
     * Moves away Raft groups whose ledger directory is missing, since Raft would load them. The voter must rediscover
     * those ledgers.
     *
     * @return whether there were any
     */
    public static boolean quarantineOrphanedGroups(VoterDirectory directory, RaftMembership membership) {
        Set<String> known = Stream.concat(
                        Stream.of(membership.ledgerGroup(), membership.subjectKeyGroup()),
                        SideLedgerDirectory.list(directory).stream().map(side -> membership.sideGroup(side.name())))
                .map(group -> group.getUuid().toString())
                .collect(Collectors.toSet());
        try (Stream<Path> groups = Files.list(directory.raft())) {
            List<Path> orphans = groups.filter(Files::isDirectory)
                    .filter(group -> !known.contains(group.getFileName().toString()))
                    .toList();
            for (Path group : orphans) {
                Path target = directory.removedGroups().resolve(group.getFileName());
                LOG.warn(
                        "The ledger of the Raft group in {} is missing on this voter; moving the group's files to {}",
                        group,
                        target);
                Files.createDirectories(target.getParent());
                DataFiles.deleteRecursively(target);
                Files.move(group, target, StandardCopyOption.ATOMIC_MOVE);
            }
            return !orphans.isEmpty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Registers the open ledgers and starts tracking the main ledger. */
    void onVoterStarted(RaftVoter voter, LedgerReplica main, boolean inCluster) {
        clustered = inCluster;
        opened.values().forEach(side -> register(voter, side));
        tracker = Optional.of(new SideLedgerTracker(main, this, slot.directory()));
    }

    private void register(RaftVoter voter, OpenLedger side) {
        String name = side.directory().name();
        LedgerReplica replica = new LedgerReplica(voter, side.spec().group().getGroupId(), side.store(), side.signer());
        if (clustered && isShard(name)) {
            balancers.put(name, new ShardLeaderBalancer(replica, slot.rpc().forShard(name), rank(name)));
        }
        replicas.put(name, replica);
    }

    /** Returns the shard's ordinal by creation order, starting at 1; the same on every node. */
    private int rank(String name) {
        return (int) shards.values().stream()
                .filter(leaf -> leaf <= shards.get(name))
                .count();
    }

    /** Marks a ledger that is about to be opened as a shard. An open ledger is unchanged. */
    void markShard(String name, long leaf) {
        if (!opened.containsKey(name)) {
            shards.put(name, leaf);
            new SideLedgerDirectory(slot.directory(), name).markShard(leaf);
        }
    }

    public boolean isShard(String name) {
        return shards.containsKey(name);
    }

    boolean isShard(RaftServer.Division group) {
        return shards.keySet().stream()
                .map(membership.get()::sideGroup)
                .anyMatch(group.getMemberId().getGroupId()::equals);
    }

    /** Returns this voter's shard replicas. */
    public List<LedgerReplica> shards() {
        return shards.keySet().stream().flatMap(name -> replica(name).stream()).toList();
    }

    /** Returns a shard's leader balancer; empty for other ledgers and on a standalone node. */
    Optional<ShardLeaderBalancer> balancer(String name) {
        return Optional.ofNullable(balancers.get(name));
    }

    /** Re-signs after a key change, so that an idle ledger does not keep a checkpoint under a retired key. */
    void refreshKeys() {
        List<VerifierKey> now = key.get().verifierKeys();
        if (!now.equals(signingKeys)) {
            signingKeys = now;
            opened.values().forEach(side -> side.signer().onKeysChanged());
        }
    }

    /**
     * Creates and opens a new side ledger.
     *
     * @param initialVoters the initial voters; empty if this voter must learn them from the leader
     */
    void open(RaftVoter voter, String name, Optional<List<String>> initialVoters) {
        if (!opened.containsKey(name)) {
            SideLedgerDirectory directory = new SideLedgerDirectory(slot.directory(), name);
            // first, because a directory without votes would look like lost data
            initialVoters.ifPresentOrElse(directory::markBootstrapping, directory::clearBootstrapMarker);
            directory.create();
            open(directory, voter::peersOf, group -> true);
        }
    }

    /**
     * Joins the Raft group of an open ledger.
     *
     * @throws IOException if Raft does not add the group; the caller should retry
     */
    void join(RaftVoter voter, String name) throws IOException {
        if (replicas.containsKey(name)) {
            return;
        }
        voter.join(opened.get(name).spec());
        register(voter, opened.get(name));
        LOG.info("{} now replicates the ledger {}", slot.id(), membership.get().sideOrigin(name));
    }

    /** Ends the bootstrap of groups that have a leader, so that it is not repeated after a crash. */
    void clearBootstrapMarkers() {
        replicas.forEach((name, replica) -> {
            SideLedgerDirectory directory = opened.get(name).directory();
            if (directory.initialVoters().isPresent()
                    && replica.division().getInfo().getLeaderId() != null) {
                directory.clearBootstrapMarker();
            }
        });
    }

    /** Returns the log name in a side ledger's checkpoints. */
    public String origin(String name) {
        return membership.get().sideOrigin(name);
    }

    /** Returns the ledger's verifier keys; none while this node lacks the log's keys. */
    public List<String> keys(String name) {
        try {
            return key.get().forOrigin(origin(name)).verifierKeys().stream()
                    .map(VerifierKey::text)
                    .toList();
        } catch (LedgerException.Unavailable keyless) {
            return List.of();
        }
    }

    public Optional<LedgerReplica> replica(String name) {
        return Optional.ofNullable(replicas.get(name));
    }

    /** Returns a snapshot of the replicas by name. */
    public SortedMap<String, LedgerReplica> replicas() {
        return new TreeMap<>(replicas);
    }

    /** @throws java.util.NoSuchElementException before {@link #onVoterStarted} */
    public SideLedgerTracker tracker() {
        return tracker.orElseThrow();
    }

    /** Stops signing and tracking, before the voter is closed. */
    public void stop() {
        tracker.ifPresent(SideLedgerTracker::close);
        balancers.values().forEach(ShardLeaderBalancer::close);
        opened.values().forEach(side -> side.signer().close());
    }

    /** Closes the stores. */
    @Override
    public void close() {
        opened.values().forEach(side -> side.store().close());
    }
}
