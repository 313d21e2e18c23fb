package org.chancery.ledger.raft;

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
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.LogKey;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.verify.VerifierKey;
import org.chancery.ledger.witness.Cosigning;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running voter's side ledgers, each with its own store, Raft group and checkpoints. Those on disk are opened at
 * startup; others are added at runtime. As with the main ledger, damage to a side ledger stops the whole voter.
 */
final class Sides implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Sides.class);

    private final VoterSlot slot;
    private final Supplier<Membership> membership;
    private final Supplier<LogKey> key;
    private final Clock clock;
    private final Function<String, Cosigning> witnesses;
    private final Map<String, Opened> opened = new ConcurrentSkipListMap<>();
    private final Map<String, LedgerMember> members = new ConcurrentSkipListMap<>();

    /** The leaf of the main ledger that added each shard, by its name. */
    private final Map<String, Long> shards = new ConcurrentHashMap<>();

    private final Map<String, ShardLead> leads = new ConcurrentHashMap<>();
    private Optional<SideFollowing> following = Optional.empty();
    private boolean ofCluster;
    private List<VerifierKey> signing = List.of();

    private record Opened(SideFolder folder, LogStore store, CheckpointSigner signer, Voter.Part part) {}

    /**
     * @param key the main ledger's keys, read for each checkpoint
     * @param witnesses a shard's witnesses, by shard name
     */
    Sides(
            VoterSlot slot,
            Supplier<Membership> membership,
            Supplier<LogKey> key,
            Function<String, Cosigning> witnesses,
            Clock clock) {
        this.witnesses = witnesses;
        this.slot = slot;
        this.membership = membership;
        this.key = key;
        this.clock = clock;
    }

    /**
     * Opens the side ledgers found on disk.
     *
     * @param begun tests for groups that have committed entries and a local voter with a vote record
     */
    List<Voter.Part> reopen(Function<RaftGroupId, LeafCopy.Source> peers, Predicate<RaftGroupId> begun) {
        List<Voter.Part> parts = new ArrayList<>();
        for (SideFolder folder : SideFolder.of(slot.folder())) {
            folder.create();
            parts.add(open(folder, peers, begun).part());
        }
        return parts;
    }

    private Opened open(SideFolder folder, Function<RaftGroupId, LeafCopy.Source> peers, Predicate<RaftGroupId> begun) {
        RaftGroupId group = membership.get().sideGroup(folder.name());
        folder.shardSince().ifPresent(leaf -> shards.put(folder.name(), leaf));
        Optional<Cosigning> cosigning =
                Optional.of(folder.name()).filter(this::isShard).map(witnesses);
        LogStore store = LogStore.open(folder.store());
        try {
            RaftGroup first = first(folder, group, begun, store.lastApplied().index());
            CheckpointSigner signer = new CheckpointSigner(
                    () -> key.get().signingFor(origin(folder.name())),
                    store,
                    folder.checkpoint(),
                    clock,
                    signed -> cosigning.ifPresent(asked -> asked.offer(signed, new StoreView(store))));
            LedgerStateMachine machine = new LedgerStateMachine(
                    store,
                    NodeWatch.NONE,
                    slot.delivery(folder.name()),
                    question -> CompletableFuture.failedFuture(new IOException("peer requests must go to the main ledger's group")),
                    signer::advanced,
                    peers.apply(group),
                    slot::refused);
            Opened side = new Opened(folder, store, signer, new Voter.Part(origin(folder.name()), first, machine));
            opened.put(folder.name(), side);
            return side;
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }

    /** Returns the group's initial configuration, as far as this voter may assume one. */
    private RaftGroup first(SideFolder folder, RaftGroupId group, Predicate<RaftGroupId> begun, long applied) {
        GroupMemory memory = new GroupMemory(slot.folder(), group);
        Optional<List<String>> founders = folder.founders();
        boolean newcomer = founders.isEmpty() && begun.test(group) && memory.lost(applied < 0);
        memory.mend(applied);
        founders.ifPresent(ids -> memory.found(membership.get().peers(ids)));
        return founders.map(ids -> RaftGroup.valueOf(group, membership.get().peers(ids)))
                .orElseGet(() -> membership.get().group(group, newcomer));
    }

    /**
     * Moves away Raft groups whose ledger directory is missing, since Raft would load them. The voter must rediscover
     * those ledgers.
     *
     * @return whether there were any
     */
    static boolean putLostAside(VoterFolder folder, Membership membership) {
        Set<String> known = Stream.concat(
                        Stream.of(membership.ledgerGroup(), membership.personsGroup()),
                        SideFolder.of(folder).stream().map(side -> membership.sideGroup(side.name())))
                .map(group -> group.getUuid().toString())
                .collect(Collectors.toSet());
        try (Stream<Path> groups = Files.list(folder.raft())) {
            List<Path> lost = groups.filter(Files::isDirectory)
                    .filter(group -> !known.contains(group.getFileName().toString()))
                    .toList();
            for (Path group : lost) {
                Path aside = folder.removedGroups().resolve(group.getFileName());
                LOG.warn(
                        "The ledger of the Raft group in {} is missing on this voter; moving the group's files to {}",
                        group,
                        aside);
                Files.createDirectories(aside.getParent());
                RaftLogFiles.delete(aside);
                Files.move(group, aside, StandardCopyOption.ATOMIC_MOVE);
            }
            return !lost.isEmpty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Registers the open ledgers and starts tracking the main ledger. */
    void started(Voter voter, LedgerMember main, boolean inCluster) {
        ofCluster = inCluster;
        opened.values().forEach(side -> joined(voter, side));
        following = Optional.of(new SideFollowing(main, this, slot.folder()));
    }

    private void joined(Voter voter, Opened side) {
        String name = side.folder().name();
        LedgerMember member = new LedgerMember(voter, side.part().group().getGroupId(), side.store(), side.signer());
        if (ofCluster && isShard(name)) {
            leads.put(name, new ShardLead(member, slot.questions().ofShard(name), rank(name)));
        }
        members.put(name, member);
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
            new SideFolder(slot.folder(), name).markShard(leaf);
        }
    }

    boolean isShard(String name) {
        return shards.containsKey(name);
    }

    boolean isShard(RaftServer.Division group) {
        return shards.keySet().stream()
                .map(membership.get()::sideGroup)
                .anyMatch(group.getMemberId().getGroupId()::equals);
    }

    /** Returns this voter's shard replicas. */
    List<LedgerMember> shards() {
        return shards.keySet().stream().flatMap(name -> member(name).stream()).toList();
    }

    /** Returns a shard's leader balancer; empty for other ledgers and on a standalone node. */
    Optional<ShardLead> lead(String name) {
        return Optional.ofNullable(leads.get(name));
    }

    /** Re-signs after a key change, so that an idle ledger does not keep a checkpoint under a retired key. */
    void followKeys() {
        List<VerifierKey> now = key.get().verifierKeys();
        if (!now.equals(signing)) {
            signing = now;
            opened.values().forEach(side -> side.signer().rekeyed());
        }
    }

    /**
     * Creates and opens a new side ledger.
     *
     * @param founders the initial voters; empty if this voter must learn them from the leader
     */
    void open(Voter voter, String name, Optional<List<String>> founders) {
        if (!opened.containsKey(name)) {
            SideFolder folder = new SideFolder(slot.folder(), name);
            // first, because a directory without votes would look like lost data
            founders.ifPresentOrElse(folder::found, folder::founded);
            folder.create();
            open(folder, voter::peersOf, group -> true);
        }
    }

    /**
     * Joins the Raft group of an open ledger.
     *
     * @throws IOException if Raft does not add the group; the caller should retry
     */
    void join(Voter voter, String name) throws IOException {
        if (members.containsKey(name)) {
            return;
        }
        voter.join(opened.get(name).part());
        joined(voter, opened.get(name));
        LOG.info(
                "{} now replicates the ledger {}",
                slot.id(),
                membership.get().sideOrigin(name));
    }

    /** Ends the bootstrap of groups that have a leader, so that it is not repeated after a crash. */
    void founded() {
        members.forEach((name, member) -> {
            SideFolder folder = opened.get(name).folder();
            if (folder.founders().isPresent() && member.division().getInfo().getLeaderId() != null) {
                folder.founded();
            }
        });
    }

    String origin(String name) {
        return membership.get().sideOrigin(name);
    }

    /** Returns the ledger's verifier keys; none while this node lacks the log's keys. */
    List<String> keys(String name) {
        try {
            return key.get().signingFor(origin(name)).verifierKeys().stream()
                    .map(VerifierKey::text)
                    .toList();
        } catch (LedgerException.Unavailable keyless) {
            return List.of();
        }
    }

    Optional<LedgerMember> member(String name) {
        return Optional.ofNullable(members.get(name));
    }

    SortedMap<String, LedgerMember> members() {
        return new TreeMap<>(members);
    }

    /** @throws java.util.NoSuchElementException before {@link #started} */
    SideFollowing following() {
        return following.orElseThrow();
    }

    /** Stops signing and tracking, before the voter is closed. */
    void stop() {
        following.ifPresent(SideFollowing::close);
        leads.values().forEach(ShardLead::close);
        opened.values().forEach(side -> side.signer().close());
    }

    /** Closes the stores. */
    @Override
    public void close() {
        opened.values().forEach(side -> side.store().close());
    }
}
