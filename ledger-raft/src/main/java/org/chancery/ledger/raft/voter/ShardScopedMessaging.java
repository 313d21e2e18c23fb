package org.chancery.ledger.raft.voter;

import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.chancery.ledger.ClusterMembership;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.raft.consensus.LedgerReplica;

/** Cluster messaging scoped to one shard, with the shard's leader and its own topic namespace. */
public final class ShardScopedMessaging implements ClusterMessaging {

    private static final String READY_TOPIC = "ready";
    private static final byte[] YES = {1};
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

    private final VoterSlot slot;
    private final String name;
    private final LeadershipVerifier leadership;
    private volatile boolean engineReady;

    ShardScopedMessaging(VoterSlot slot, String name) {
        this.slot = slot;
        this.name = name;
        this.leadership = new LeadershipVerifier(this, this::group, PeerRpc.EXECUTOR);
        registerHandler(READY_TOPIC, payload -> isReady() ? YES : new byte[] {0});
    }

    @Override
    public String self() {
        return slot.id();
    }

    @Override
    public ClusterMembership membership() {
        return slot.rpc().membership();
    }

    @Override
    public Optional<String> leader() {
        return group().map(group -> group.getInfo().getLeaderId()).map(RaftPeerId::toString);
    }

    private Optional<RaftServer.Division> group() {
        return slot.running()
                .flatMap(running -> running.sideLedgers().replica(name))
                .map(LedgerReplica::division);
    }

    @Override
    public boolean confirmLeadership() {
        return leadership.confirm();
    }

    @Override
    public byte[] request(String member, String topic, byte[] payload, Duration timeout) {
        return slot.rpc().request(member, name + "/" + topic, payload, timeout);
    }

    @Override
    public void registerHandler(String topic, UnaryOperator<byte[]> handler) {
        slot.rpc().registerHandler(name + "/" + topic, handler);
    }

    @Override
    public void setLeaderEligible(boolean eligible) {
        engineReady = eligible;
    }

    /** All engines on a node have the same version. */
    @Override
    public void setSupportedFormat(int format) {
        slot.rpc().setSupportedFormat(format);
    }

    @Override
    public void transferLeadership() {
        slot.requireRunning().sideLedgers().balancer(name).ifPresent(ShardLeaderBalancer::transferLeadership);
    }

    boolean isStandby(String member) {
        return slot.rpc().isStandby(member);
    }

    boolean hasEngine() {
        return engineReady;
    }

    boolean isReady() {
        return engineReady && slot.rpc().canWrite();
    }

    /** Returns whether a member can execute this shard's cases; false unless it responds promptly. */
    boolean isReady(String member) {
        try {
            return member.equals(self())
                    ? isReady()
                    : Arrays.equals(YES, request(member, READY_TOPIC, new byte[0], PROBE_TIMEOUT));
        } catch (LedgerException unreachable) {
            return false;
        }
    }
}
