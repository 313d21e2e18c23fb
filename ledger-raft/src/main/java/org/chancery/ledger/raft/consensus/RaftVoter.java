package org.chancery.ledger.raft.consensus;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.raft.membership.RaftMembership;
import org.chancery.ledger.raft.storage.RaftLogFiles;
import org.chancery.ledger.raft.transport.LeafTransfer;
import org.chancery.ledger.raft.transport.PeerConnections;

/** A running member of the group: its Raft server and its store. */
public final class RaftVoter implements AutoCloseable {

    /** Timeout for a query to a peer's state machine. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    private static final int MAX_RETRIES = 3;

    /** Time allowed for a new member to catch up. */
    private static final Duration RECONFIGURATION_TIMEOUT = Duration.ofMinutes(10);

    private final String id;
    private final Supplier<RaftMembership> membership;
    private final PeerConnections connections;
    private final LogStore store;
    private final RaftServer server;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong callIds = new AtomicLong();
    private final SnapshotNotificationGuard snapshotGuard = new SnapshotNotificationGuard();

    /** By group id. Raft looks up the groups it finds in its storage here. */
    private final Map<RaftGroupId, GroupSpec> specs = new ConcurrentHashMap<>();

    /**
     * The setup of one Raft group on this voter.
     *
     * @param name the group's display name
     * @param group the initial voters; none if this voter must learn them from the leader
     */
    public record GroupSpec(String name, RaftGroup group, StateMachine machine) {}

    /** Creates the groups of a starting voter, the main ledger's first. */
    @FunctionalInterface
    public interface GroupSpecFactory {
        List<GroupSpec> build(Function<RaftGroupId, LeafTransfer.Source> peers);
    }

    private RaftVoter(
            String id,
            Supplier<RaftMembership> members,
            RaftProperties properties,
            Parameters tls,
            LogStore store,
            GroupSpecFactory factory)
            throws IOException {
        this.id = id;
        this.membership = members;
        this.store = store;
        List<GroupSpec> initialSpecs = factory.build(this::peersOf);
        initialSpecs.forEach(spec -> specs.put(spec.group().getGroupId(), spec));
        snapshotGuard.install(tls);
        this.server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(id))
                .setProperties(properties)
                .setParameters(tls)
                .setStateMachineRegistry(group -> specs.get(group).machine())
                .setGroup(initialSpecs.getFirst().group())
                .setOption(RaftStorage.StartupOption.RECOVER)
                .build();
        // Raft's stored configuration may have stale addresses; the first ones registered win.
        server.getServerRpc().addRaftPeers(members.get().others(id));
        this.connections = new PeerConnections(members, properties, tls);
    }

    /** Returns a client for the peers' state machines in a group. */
    public LeafTransfer.Source peersOf(RaftGroupId group) {
        return new LeafTransfer.Source() {
            @Override
            public ByteString request(ByteString peer, ByteString request) throws IOException {
                return RaftVoter.this.query(group, RaftPeerId.valueOf(peer), request);
            }

            @Override
            public void registerLeader(RaftPeerProto leader) {
                connections.addPeers(List.of(ProtoUtils.toRaftPeer(leader)));
            }
        };
    }

    /**
     * Starts a member on its store; closes the store if that fails.
     *
     * @param tls how it connects to its peers, see {@code MemberTls}
     * @throws LedgerException.Unavailable if Raft does not start
     */
    public static RaftVoter start(
            String id,
            Supplier<RaftMembership> membership,
            RaftProperties properties,
            Parameters tls,
            LogStore store,
            GroupSpecFactory factory) {
        RaftVoter voter = null;
        try {
            voter = new RaftVoter(id, membership, properties, tls, store, factory);
            voter.server.start();
            for (GroupSpec spec : voter.specs.values()) {
                voter.join(spec);
            }
            return voter;
        } catch (IOException | RuntimeException e) {
            if (voter != null) {
                voter.close();
            } else {
                store.close();
            }
            throw e instanceof LedgerException known
                    ? known
                    : new LedgerException.Unavailable(
                            "Voter " + id + " does not start: " + e + ". "
                                    + RaftLogFiles.remedy(
                                            storage(properties, membership.get().ledgerGroup())
                                                    .resolve("current")),
                            e);
        }
    }

    /** Joins an additional group, unless Raft has already loaded it from storage. */
    public void join(GroupSpec spec) throws IOException {
        RaftGroupId group = spec.group().getGroupId();
        specs.put(group, spec);
        for (RaftGroupId known : server.getGroupIds()) {
            if (known.equals(group)) {
                snapshotGuard.markStarted(group);
                return;
            }
        }
        boolean format = !Files.exists(storage(server.getProperties(), group)); // exists if the previous attempt failed
        RaftClientReply reply = server.groupManagement(GroupManagementRequest.newAdd(
                client, RaftPeerId.valueOf(id), callIds.incrementAndGet(), spec.group(), format));
        if (!reply.isSuccess()) {
            throw new IOException("the group of " + spec.name() + " was not added", reply.getException());
        }
        snapshotGuard.markStarted(group);
    }

    private static Path storage(RaftProperties properties, RaftGroupId group) {
        return RaftServerConfigKeys.storageDir(properties)
                .getFirst()
                .toPath()
                .resolve(group.getUuid().toString());
    }

    public String id() {
        return id;
    }

    public LogStore store() {
        return store;
    }

    /** Returns the current membership, which can change at runtime in a cluster. */
    public RaftMembership membership() {
        return membership.get();
    }

    /** Returns the joined groups by display name. */
    public Map<String, RaftServer.Division> groups() {
        Map<String, RaftServer.Division> groups = new TreeMap<>();
        for (RaftGroupId group : server.getGroupIds()) {
            groups.put(specs.get(group).name(), division(group));
        }
        return groups;
    }

    /** Returns the storage of each group, except those that are being added or removed. */
    public List<RaftStorage> storages() {
        List<RaftStorage> storages = new ArrayList<>();
        for (RaftGroupId group : server.getGroupIds()) {
            try {
                storages.add(server.getDivision(group).getRaftStorage());
            } catch (IOException | IllegalStateException changing) {
                // It has no vote to protect.
            }
        }
        return storages;
    }

    /** @param group its UUID */
    public boolean hasJoined(String group) {
        for (RaftGroupId known : server.getGroupIds()) {
            if (known.getUuid().toString().equals(group)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the voters of the main ledger and subject key groups, and registers the peers of all groups. Side ledgers
     * do not affect trust: a replaced, possibly stolen node would otherwise stay trusted until all of them were copied.
     */
    public Set<String> currentVoters() {
        Set<String> voters = new HashSet<>();
        for (RaftServer.Division group : groups().values()) {
            Collection<RaftPeer> peers = group.getRaftConf().getCurrentPeers();
            connections.addPeers(peers);
            if (!membership().isSide(group.getMemberId().getGroupId())) {
                peers.forEach(peer -> voters.add(peer.getId().toString()));
            }
        }
        return voters;
    }

    /**
     * Changes a group's voters, after any new one has caught up. This member must be the leader.
     *
     * @throws IOException if the change failed, for example because a new voter does not respond
     */
    public void setVoters(RaftGroupId group, List<RaftPeer> peers) throws IOException, InterruptedException {
        SetConfigurationRequest request =
                new SetConfigurationRequest(client, RaftPeerId.valueOf(id), group, callIds.incrementAndGet(), peers);
        try {
            RaftClientReply reply = server.setConfigurationAsync(request)
                    .get(RECONFIGURATION_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            if (!reply.isSuccess()) {
                throw new IOException(String.valueOf(reply.getException()), reply.getException());
            }
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(e.toString(), e);
        }
    }

    public RaftServer.Division ledger() {
        return division(membership().ledgerGroup());
    }

    public RaftServer.Division subjectKeyGroup() {
        return division(membership().subjectKeyGroup());
    }

    /** Returns the local Raft server's part of a group. */
    public RaftServer.Division division(RaftGroupId group) {
        try {
            return server.getDivision(group);
        } catch (IOException e) {
            throw new LedgerException.Unavailable("Voter " + id + " has left its group: " + e, e);
        }
    }

    /** Submits to the local Raft server, which replies with an error if it is not the leader. */
    public CompletableFuture<RaftClientReply> submit(RaftGroupId group, ByteString message, RaftClientRequest.Type type)
            throws IOException {
        return server.submitClientRequestAsync(RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(RaftPeerId.valueOf(id))
                .setGroupId(group)
                .setCallId(callIds.incrementAndGet())
                .setMessage(Message.valueOf(message))
                .setType(type)
                .build());
    }

    /**
     * Waits until this member has applied everything the group committed before the call.
     *
     * @param query any query that the state machine accepts; the response is ignored
     * @throws LedgerException.NoQuorum if the group cannot confirm its commit index
     */
    public void catchUp(RaftGroupId group, ByteString query, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            String cause;
            try {
                RaftClientReply reply = submit(group, query, RaftClientRequest.readRequestType())
                        .get(Math.max(1, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
                if (reply.isSuccess()) {
                    return;
                }
                cause = String.valueOf(reply.getException());
                TimeUnit.MILLISECONDS.sleep(20);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new LedgerException.NoQuorum("interrupted");
            } catch (IOException | ExecutionException | TimeoutException e) {
                cause = e.toString();
            }
            if (System.nanoTime() >= deadline) {
                throw new LedgerException.NoQuorum(specs.get(group).name() + " may be behind: " + cause);
            }
        }
    }

    /** Sends a read request to a peer's subject key state machine. */
    public ByteString querySubjectKeys(RaftPeerId peer, ByteString request) throws IOException {
        return query(membership().subjectKeyGroup(), peer, request);
    }

    /**
     * Queries a peer's state, whatever its role. Retries, since the peer may have just started, but not after a timeout:
     * a voter that copies from a hung leader accepts no entries from the next one.
     */
    private ByteString query(RaftGroupId group, RaftPeerId peer, ByteString request) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return connections.request(group, peer, request, REQUEST_TIMEOUT);
            } catch (IOException e) {
                if (e instanceof TimeoutIOException || attempt > MAX_RETRIES || Thread.interrupted()) {
                    throw e;
                }
                LockSupport.parkNanos(LeafTransfer.RETRY_DELAY_NANOS);
            }
        }
    }

    public PeerConnections connections() {
        return connections;
    }

    /** Stops the member and then closes its store. */
    @Override
    public void close() {
        try (connections) {
            server.close();
        } catch (IOException e) {
            throw new LedgerException.Unavailable("Voter " + id + " did not close cleanly: " + e, e);
        } finally {
            store.close();
        }
    }
}
