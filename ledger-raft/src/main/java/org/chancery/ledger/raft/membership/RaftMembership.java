package org.chancery.ledger.raft.membership;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.chancery.ledger.verify.SiblingLogs;

/**
 * The voters and their addresses.
 *
 * @param origin the log's name, from which the Raft group ids are derived
 * @param peers the voters
 */
public record RaftMembership(String origin, List<RaftPeer> peers) {

    private static final int EQUAL_PRIORITY = 1;

    /** Creates a cluster's membership. Priorities are equal, so Raft does not move leadership. */
    public static RaftMembership of(ClusterFile file) {
        return new RaftMembership(
                file.origin(),
                file.nodes().stream()
                        .map(node -> peer(node.id(), node.address(), EQUAL_PRIORITY))
                        .toList());
    }

    /** @param priority the eligible peer with the highest priority leads */
    public static RaftPeer peer(String id, String address, int priority) {
        return RaftPeer.newBuilder()
                .setId(id)
                .setAddress(address)
                .setPriority(priority)
                .build();
    }

    /** Returns a voter's listen address. */
    public InetSocketAddress address(String id) {
        String address = requirePeer(id).getAddress();
        int colon = address.lastIndexOf(':');
        return InetSocketAddress.createUnresolved(
                address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
    }

    /** Returns whether this voter starts an election immediately at startup while the others wait. */
    public boolean isFirst(String id) {
        return !peers.isEmpty() && peers.getFirst().getId().equals(RaftPeerId.valueOf(id));
    }

    public RaftGroupId ledgerGroup() {
        return groupId("ledger");
    }

    public RaftGroupId subjectKeyGroup() {
        return groupId("persons");
    }

    /** Returns the group id of a side ledger. */
    public RaftGroupId sideGroup(String name) {
        return groupId("side/" + name);
    }

    /** Returns whether the group belongs to a side ledger. */
    public boolean isSide(RaftGroupId group) {
        return !group.equals(ledgerGroup()) && !group.equals(subjectKeyGroup());
    }

    /** Returns a side ledger's origin: the main origin with its last segment replaced. */
    public String sideOrigin(String name) {
        return SiblingLogs.of(origin, name);
    }

    /** Returns the peers with these ids; a removed one gets an unreachable address. */
    public List<RaftPeer> peers(List<String> ids) {
        return ids.stream()
                .map(id -> peers.stream()
                        .filter(peer -> peer.getId().toString().equals(id))
                        .findFirst()
                        .orElseGet(() -> peer(id, LoopbackPorts.HOST + ":1", 0)))
                .toList();
    }

    /**
     * Returns the initial group. A newcomer gets no peers, so it cannot vote until the leader sends the configuration.
     */
    public RaftGroup group(RaftGroupId id, boolean asNewcomer) {
        return asNewcomer ? RaftGroup.valueOf(id) : RaftGroup.valueOf(id, peers);
    }

    RaftPeer requirePeer(String id) {
        return peers.stream()
                .filter(peer -> peer.getId().equals(RaftPeerId.valueOf(id)))
                .findFirst()
                .orElseThrow();
    }

    /** Returns all peers except this one. */
    public List<RaftPeer> others(String id) {
        return peers.stream()
                .filter(peer -> !peer.getId().equals(RaftPeerId.valueOf(id)))
                .toList();
    }

    private RaftGroupId groupId(String kind) {
        return RaftGroupId.valueOf(UUID.nameUUIDFromBytes((origin + "/" + kind).getBytes(StandardCharsets.UTF_8)));
    }
}
