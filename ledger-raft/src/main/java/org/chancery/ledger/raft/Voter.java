package org.chancery.ledger.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.log.LogStore;

/** A running member of the group: its Raft server and its store. */
final class Voter implements AutoCloseable {

    /** Timeout for a query to a peer's state machine. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final int TRIES_AGAIN = 3;

    /** Time allowed for a new member to catch up. */
    private static final Duration CONFIGURING = Duration.ofMinutes(10);

    private final String id;
    private final Supplier<Membership> membership;
    private final MemberLines lines;
    private final LogStore store;
    private final RaftServer server;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private final SnapshotNotificationGuard snapshotGuard = new SnapshotNotificationGuard();

    /** By group id. Raft looks up the groups it finds in its storage here. */
    private final Map<RaftGroupId, Part> parts = new ConcurrentHashMap<>();

    /**
     * The setup of one Raft group on this voter.
     *
     * @param name the group's display name
     * @param group the initial voters; none if this voter must learn them from the leader
     */
    record Part(String name, RaftGroup group, StateMachine machine) {}

    /** Creates the groups of a starting voter, the main ledger's first. */
    @FunctionalInterface
    interface MachineRoom {
        List<Part> build(Function<RaftGroupId, LeafCopy.Source> peers);
    }

    private Voter(
            String id,
            Supplier<Membership> members,
            RaftProperties properties,
            Parameters tls,
            LogStore store,
            MachineRoom room)
            throws IOException {
        this.id = id;
        this.membership = members;
        this.store = store;
        List<Part> begun = room.build(this::peersOf);
        begun.forEach(part -> parts.put(part.group().getGroupId(), part));
        snapshotGuard.install(tls);
        this.server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(id))
                .setProperties(properties)
                .setParameters(tls)
                .setStateMachineRegistry(group -> parts.get(group).machine())
                .setGroup(begun.getFirst().group())
                .setOption(RaftStorage.StartupOption.RECOVER)
                .build();
        // Raft's stored configuration may have stale addresses; the first ones registered win.
        server.getServerRpc().addRaftPeers(members.get().others(id));
        this.lines = new MemberLines(members, properties, tls);
    }

    /** Returns a client for the peers' state machines in a group. */
    LeafCopy.Source peersOf(RaftGroupId group) {
        return new LeafCopy.Source() {
            @Override
            public ByteString ask(ByteString peer, ByteString request) throws IOException {
                return Voter.this.ask(group, RaftPeerId.valueOf(peer), request);
            }

            @Override
            public void met(RaftPeerProto leader) {
                lines.met(List.of(ProtoUtils.toRaftPeer(leader)));
            }
        };
    }

    /**
     * Starts a member on its store; closes the store if that fails.
     *
     * @param tls how it connects to its peers, see {@link MemberTls}
     * @throws LedgerException.Unavailable if Raft does not start
     */
    static Voter start(
            String id,
            Supplier<Membership> membership,
            RaftProperties properties,
            Parameters tls,
            LogStore store,
            MachineRoom room) {
        Voter voter = null;
        try {
            voter = new Voter(id, membership, properties, tls, store, room);
            voter.server.start();
            for (Part part : voter.parts.values()) {
                voter.join(part);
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
    void join(Part part) throws IOException {
        RaftGroupId group = part.group().getGroupId();
        parts.put(group, part);
        for (RaftGroupId known : server.getGroupIds()) {
            if (known.equals(group)) {
                snapshotGuard.markStarted(group);
                return;
            }
        }
        boolean anew = !Files.exists(storage(server.getProperties(), group)); // exists if the previous attempt failed
        RaftClientReply reply = server.groupManagement(GroupManagementRequest.newAdd(
                client, RaftPeerId.valueOf(id), calls.incrementAndGet(), part.group(), anew));
        if (!reply.isSuccess()) {
            throw new IOException("the group of " + part.name() + " was not added", reply.getException());
        }
        snapshotGuard.markStarted(group);
    }

    private static Path storage(RaftProperties properties, RaftGroupId group) {
        return RaftServerConfigKeys.storageDir(properties)
                .getFirst()
                .toPath()
                .resolve(group.getUuid().toString());
    }

    String id() {
        return id;
    }

    LogStore store() {
        return store;
    }

    /** Returns the current membership, which can change at runtime in a cluster. */
    Membership membership() {
        return membership.get();
    }

    /** Returns the joined groups by display name. */
    Map<String, RaftServer.Division> groups() {
        Map<String, RaftServer.Division> groups = new TreeMap<>();
        for (RaftGroupId group : server.getGroupIds()) {
            groups.put(parts.get(group).name(), division(group));
        }
        return groups;
    }

    /** @param group its UUID */
    boolean takesPart(String group) {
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
    Set<String> voting() {
        Set<String> voting = new HashSet<>();
        for (RaftServer.Division group : groups().values()) {
            Collection<RaftPeer> peers = group.getRaftConf().getCurrentPeers();
            lines.met(peers);
            if (!membership().isSide(group.getMemberId().getGroupId())) {
                peers.forEach(peer -> voting.add(peer.getId().toString()));
            }
        }
        return voting;
    }

    /**
     * Changes a group's voters, after any new one has caught up. This member must be the leader.
     *
     * @throws IOException if the change failed, for example because a new voter does not respond
     */
    void configure(RaftGroupId group, List<RaftPeer> peers) throws IOException, InterruptedException {
        SetConfigurationRequest request =
                new SetConfigurationRequest(client, RaftPeerId.valueOf(id), group, calls.incrementAndGet(), peers);
        try {
            RaftClientReply reply =
                    server.setConfigurationAsync(request).get(CONFIGURING.toMillis(), TimeUnit.MILLISECONDS);
            if (!reply.isSuccess()) {
                throw new IOException(String.valueOf(reply.getException()), reply.getException());
            }
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(e.toString(), e);
        }
    }

    RaftServer.Division ledger() {
        return division(membership().ledgerGroup());
    }

    RaftServer.Division persons() {
        return division(membership().personsGroup());
    }

    RaftServer.Division division(RaftGroupId group) {
        try {
            return server.getDivision(group);
        } catch (IOException e) {
            throw new LedgerException.Unavailable("Voter " + id + " has left its group: " + e, e);
        }
    }

    /** Submits to the local Raft server, which replies with an error if it is not the leader. */
    CompletableFuture<RaftClientReply> submit(RaftGroupId group, ByteString message, RaftClientRequest.Type type)
            throws IOException {
        return server.submitClientRequestAsync(RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(RaftPeerId.valueOf(id))
                .setGroupId(group)
                .setCallId(calls.incrementAndGet())
                .setMessage(Message.valueOf(message))
                .setType(type)
                .build());
    }

    /**
     * Waits until this member has applied everything the group committed before the call.
     *
     * @param question any query that the state machine accepts; the response is ignored
     * @throws LedgerException.NoQuorum if the group cannot confirm its commit index
     */
    void catchUp(RaftGroupId group, ByteString question, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            String cause;
            try {
                RaftClientReply reply = submit(group, question, RaftClientRequest.readRequestType())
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
                throw new LedgerException.NoQuorum(parts.get(group).name() + " may be behind: " + cause);
            }
        }
    }

    ByteString askPersons(RaftPeerId peer, ByteString request) throws IOException {
        return ask(membership().personsGroup(), peer, request);
    }

    /** Queries a peer's state, whatever its role. Retries, since the peer may have just started. */
    private ByteString ask(RaftGroupId group, RaftPeerId peer, ByteString request) throws IOException {
        for (int tries = 1; ; tries++) {
            try {
                return lines.ask(group, peer, request, PATIENCE);
            } catch (IOException e) {
                if (tries > TRIES_AGAIN || Thread.interrupted()) {
                    throw e;
                }
                LockSupport.parkNanos(LeafCopy.AGAIN_NANOS);
            }
        }
    }

    MemberLines lines() {
        return lines;
    }

    /** Stops the member and then closes its store. */
    @Override
    public void close() {
        try (lines) {
            server.close();
        } catch (IOException e) {
            throw new LedgerException.Unavailable("Voter " + id + " did not close cleanly: " + e, e);
        } finally {
            store.close();
        }
    }
}
