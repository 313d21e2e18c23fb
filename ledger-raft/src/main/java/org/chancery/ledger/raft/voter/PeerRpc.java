package org.chancery.ledger.raft.voter;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.chancery.ledger.ClusterMembership;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.raft.consensus.NodeAndKeyObserver;
import org.chancery.ledger.raft.consensus.RaftVoter;
import org.chancery.ledger.raft.transport.RpcRequestCodec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * RPC between members, for the layers above the ledger. A request travels as a Raft read of the peer's state, so it
 * uses the group's connections and authentication.
 */
public final class PeerRpc implements ClusterMessaging {

    private static final Logger LOG = LoggerFactory.getLogger(PeerRpc.class);
    private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(2);

    private static final String READY_TOPIC = "ready";
    private static final String FORMAT_TOPIC = "record-format";
    private static final String GROUP_TOPIC = "group";
    private static final byte[] YES = {1};
    private static final byte[] NO = {0};
    private static final Duration PROBE_TIMEOUT = Duration.ofMillis(500);

    /** Idle threads terminate on their own. They can outlive the web server, so must not inherit its class loader. */
    static final Executor EXECUTOR = Executors.newCachedThreadPool(task -> {
        Thread thread = Thread.ofPlatform().daemon().name("peer-rpc").unstarted(task);
        thread.setContextClassLoader(PeerRpc.class.getClassLoader());
        return thread;
    });

    private final VoterSlot slot;
    private final LeadershipVerifier leadership;
    private volatile boolean ready;
    private volatile int format;
    private volatile Optional<MembershipObserver> observer = Optional.empty();
    private volatile boolean diskAvailable = true;
    private final Map<String, UnaryOperator<byte[]>> handlers = new ConcurrentHashMap<>();

    private final Map<String, ShardScopedMessaging> shards = new ConcurrentHashMap<>();

    PeerRpc(VoterSlot slot) {
        this.slot = slot;
        this.leadership = new LeadershipVerifier(
                this, () -> slot.running().map(running -> running.voter().ledger()), EXECUTOR);
        registerHandler(READY_TOPIC, payload -> ready && diskAvailable ? YES : NO);
        registerHandler(FORMAT_TOPIC, payload -> new byte[] {(byte) (hasEngine() ? format : 0)});
        registerHandler(GROUP_TOPIC, group -> hasJoined(new String(group, StandardCharsets.US_ASCII)) ? YES : NO);
    }

    private boolean hasEngine() {
        return ready || shards.values().stream().anyMatch(ShardScopedMessaging::hasEngine);
    }

    /** Returns the messaging for a shard; always the same instance. */
    public ShardScopedMessaging forShard(String name) {
        return shards.computeIfAbsent(name, first -> new ShardScopedMessaging(slot, name));
    }

    /** @param cluster applies the cluster's membership and key changes */
    public void setObserver(MembershipObserver cluster) {
        observer = Optional.of(cluster);
    }

    /** Returns the observer of membership and key changes. */
    public NodeAndKeyObserver observer() {
        return observer.<NodeAndKeyObserver>map(cluster -> cluster).orElse(NodeAndKeyObserver.NONE);
    }

    @Override
    public ClusterMembership membership() {
        return observer.orElseThrow(() -> new IllegalStateException("all voters run in this process"))
                .nodes();
    }

    @Override
    public String self() {
        return slot.id();
    }

    @Override
    public Optional<String> leader() {
        return slot.running()
                .flatMap(running ->
                        Optional.ofNullable(running.voter().ledger().getInfo().getLeaderId()))
                .map(RaftPeerId::toString);
    }

    @Override
    public boolean confirmLeadership() {
        return leadership.confirm();
    }

    @Override
    public byte[] request(String member, String topic, byte[] payload, Duration timeout) {
        RaftVoter voter = slot.requireRunning().voter();
        if (voter.membership().peers().stream()
                .noneMatch(peer -> peer.getId().toString().equals(member))) {
            throw new LedgerException.Unavailable("There is no node " + member + " any more");
        }
        try {
            return voter.connections()
                    .request(
                            voter.membership().ledgerGroup(),
                            RaftPeerId.valueOf(member),
                            RpcRequestCodec.encode(topic, payload),
                            timeout)
                    .toByteArray();
        } catch (IOException e) {
            throw new LedgerException.Unavailable(member + " did not respond: " + e, e);
        }
    }

    @Override
    public void setLeaderEligible(boolean eligible) {
        ready = eligible;
    }

    /** Sets whether this member has disk space. Without it nothing can be recorded, so another member should lead. */
    public void setDiskAvailable(boolean enough) {
        diskAvailable = enough;
    }

    @Override
    public void setSupportedFormat(int newest) {
        format = newest;
    }

    /** Returns whether every responsive peer can read the format that this member writes. */
    public boolean isFormatSupportedByAll() {
        return slot.running()
                .flatMap(RunningVoter::peerHeads)
                .filter(others -> !others.allSupportFormat(format))
                .isEmpty();
    }

    /** Returns the other members that may lead, oldest record format first; on a tie, standbys come last. */
    List<RaftPeer> leaderCandidates() {
        RunningVoter running = slot.requireRunning();
        return running.voter().membership().others(slot.id()).stream()
                .filter(peer -> !running.consortium()
                        .excludedLeaders()
                        .contains(peer.getId().toString()))
                .sorted(Comparator.comparing(peer -> isStandby(peer.getId().toString())))
                .sorted(Comparator.comparing(peer -> running.peerHeads()
                        .map(others -> others.format(peer.getId().toString()))
                        .orElse(0)))
                .toList();
    }

    /** Returns whether a member writes a format this one cannot read, and so would hand leadership back. */
    boolean hasNewerFormat(String member) {
        return slot.requireRunning()
                .peerHeads()
                .filter(others -> others.supportsNewerThan(member, format))
                .isPresent();
    }

    /** Returns whether a member should lead only when no other can. */
    boolean isStandby(String member) {
        return observer.filter(cluster -> cluster.isStandby(member)).isPresent();
    }

    static ByteString formatRequest() {
        return RpcRequestCodec.encode(FORMAT_TOPIC, new byte[0]);
    }

    /** Returns whether this member's engine is ready and can write. */
    public boolean isReady() {
        return ready && canWrite();
    }

    /** Returns whether this node's engines can write to any ledger. */
    boolean canWrite() {
        return diskAvailable && isFormatSupportedByAll();
    }

    private boolean hasJoined(String group) {
        return slot.running()
                .filter(running -> running.voter().hasJoined(group))
                .isPresent();
    }

    /** Returns whether a peer has joined the group; false unless it responds promptly. */
    boolean hasJoined(String member, RaftGroupId group) {
        try {
            byte[] id = group.getUuid().toString().getBytes(StandardCharsets.US_ASCII);
            return Arrays.equals(YES, request(member, GROUP_TOPIC, id, PROBE_TIMEOUT));
        } catch (LedgerException unreachable) {
            return false;
        }
    }

    /** Returns whether a peer's engine is ready; false unless it responds promptly. */
    boolean isReady(String member) {
        try {
            return Arrays.equals(YES, request(member, READY_TOPIC, new byte[0], PROBE_TIMEOUT));
        } catch (LedgerException unreachable) {
            return false;
        }
    }

    @Override
    public void transferLeadership() {
        RaftVoter voter = slot.requireRunning().voter();
        for (RaftPeer other : leaderCandidates()) {
            if (!isReady(other.getId().toString())) {
                continue;
            }
            if (!voter.ledger().getInfo().isLeader()) {
                return;
            }
            try {
                transferTo(other);
            } catch (IOException e) {
                LOG.info("Could not transfer leadership to {}: {}", other.getId(), e.toString());
            }
        }
    }

    /** Transfers leadership of the main ledger to the peer. */
    void transferTo(RaftPeer other) throws IOException {
        RaftVoter voter = slot.requireRunning().voter();
        voter.connections()
                .transferLeadership(
                        voter.membership().ledgerGroup(),
                        RaftPeerId.valueOf(slot.id()),
                        other.getId(),
                        TRANSFER_TIMEOUT);
    }

    @Override
    public void registerHandler(String topic, UnaryOperator<byte[]> handler) {
        handlers.put(topic, handler);
    }

    /** Handles a request on a separate thread, since the handler may wait for the log. */
    public CompletableFuture<ByteString> handleAsync(ByteString request) {
        CompletableFuture<ByteString> response = new CompletableFuture<>();
        EXECUTOR.execute(() -> {
            try {
                response.complete(ByteString.copyFrom(dispatch(RpcRequestCodec.decode(request))));
            } catch (RuntimeException | Error e) {
                response.completeExceptionally(new CompletionException(e));
            }
        });
        return response;
    }

    private byte[] dispatch(RpcRequestCodec.Request request) {
        UnaryOperator<byte[]> handler = handlers.get(request.topic());
        if (handler == null) {
            throw new IllegalStateException("no handler is registered for '" + request.topic() + "' yet");
        }
        byte[] payload = request.payload().toByteArray();
        return request.sender()
                .map(sender -> ScopedValue.where(SENDER, sender).call(() -> handler.apply(payload)))
                .orElseGet(() -> handler.apply(payload));
    }
}
