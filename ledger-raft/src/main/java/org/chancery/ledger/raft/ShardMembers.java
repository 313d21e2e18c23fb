package org.chancery.ledger.raft;

import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.Members;
import org.chancery.ledger.Roster;

/** Cluster messaging scoped to one shard, with the shard's leader and its own topic namespace. */
final class ShardMembers implements Members {

    private static final String READY = "ready";
    private static final byte[] YES = {1};
    private static final Duration SHORTLY = Duration.ofSeconds(1);

    private final VoterSlot slot;
    private final String name;
    private final LeadCheck lead;
    private volatile boolean engine;

    ShardMembers(VoterSlot slot, String name) {
        this.slot = slot;
        this.name = name;
        this.lead = new LeadCheck(this, this::group, Questions.THREADS);
        answer(READY, question -> isReady() ? YES : new byte[] {0});
    }

    @Override
    public String self() {
        return slot.id();
    }

    @Override
    public Roster roster() {
        return slot.questions().roster();
    }

    @Override
    public Optional<String> leader() {
        return group().map(group -> group.getInfo().getLeaderId()).map(RaftPeerId::toString);
    }

    private Optional<RaftServer.Division> group() {
        return slot.running().flatMap(running -> running.sides().member(name)).map(LedgerMember::division);
    }

    @Override
    public boolean confirmsLead() {
        return lead.confirms();
    }

    @Override
    public byte[] ask(String member, String topic, byte[] question, Duration patience) {
        return slot.questions().ask(member, name + "/" + topic, question, patience);
    }

    @Override
    public void answer(String topic, UnaryOperator<byte[]> answerer) {
        slot.questions().answer(name + "/" + topic, answerer);
    }

    @Override
    public void mayLead(boolean can) {
        engine = can;
    }

    /** All engines on a node have the same version. */
    @Override
    public void reads(int form) {
        slot.questions().reads(form);
    }

    @Override
    public void handOver() {
        slot.required().sides().lead(name).ifPresent(ShardLead::handOver);
    }

    boolean isStandby(String member) {
        return slot.questions().isStandby(member);
    }

    boolean hasEngine() {
        return engine;
    }

    boolean isReady() {
        return engine && slot.questions().mayWrite();
    }

    /** Returns whether a member can execute this shard's cases; false unless it responds promptly. */
    boolean isReady(String member) {
        try {
            return member.equals(self()) ? isReady() : Arrays.equals(YES, ask(member, READY, new byte[0], SHORTLY));
        } catch (LedgerException away) {
            return false;
        }
    }
}
