package org.chancery.ledger.raft.cluster;

import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.chancery.ledger.ClusterMembership;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.MembershipChange;
import org.chancery.ledger.NodeRole;
import org.chancery.ledger.SignedApproval;
import org.chancery.ledger.raft.keys.GroupKeyManager;
import org.chancery.ledger.raft.keys.GroupKeyRing;
import org.chancery.ledger.raft.membership.ClusterFile;
import org.chancery.ledger.raft.membership.ClusterFile.NodeEntry;
import org.chancery.ledger.raft.membership.ClusterNodeRegistry;
import org.chancery.ledger.raft.membership.MemberKey;
import org.chancery.ledger.raft.membership.MembershipChangeApplier;
import org.chancery.ledger.raft.membership.SignedMembershipChange;
import org.chancery.ledger.raft.voter.RunningVoter;
import org.chancery.ledger.raft.voter.VoterSlot;
import org.chancery.ledger.verify.TransitionParser;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member's view of the cluster membership. It sees every entry before the store does, so Raft redelivers the entry
 * after a crash. A change that was already applied has an older list version and is skipped.
 */
public final class DefaultClusterMembership implements ClusterMembership {

    private static final Logger LOG = LoggerFactory.getLogger(DefaultClusterMembership.class);
    private static final String GENERATION = "generation";
    private static final String KEYS = "keys";

    private final ClusterNodeRegistry nodes;
    private final VoterSlot slot;
    private final GroupKeyManager keys;
    /** Voters of the last configuration in the log; accessed only by the apply thread. */
    private final Set<String> lastVoters = new HashSet<>();

    public DefaultClusterMembership(ClusterNodeRegistry nodes, VoterSlot slot, GroupKeyManager keys) {
        this.nodes = nodes;
        this.slot = slot;
        this.keys = keys;
    }

    @Override
    public long version() {
        return nodes.current().version();
    }

    @Override
    public List<Node> nodes() {
        return nodes.current().nodes().stream()
                .map(node -> new Node(
                        node.id(),
                        node.address(),
                        MemberKey.fingerprint(node.certificate()),
                        nodes.isVoter(node.id()),
                        nodes.current().role(node.id())))
                .toList();
    }

    /** Also true for a log-only node, which acts as a standby while it has an engine. */
    boolean isStandby(String id) {
        return nodes.current().role(id) != NodeRole.ENGINE;
    }

    @Override
    public SignedApproval propose(MembershipChange change, String personId) {
        return SignedMembershipChange.propose(
                nodes.current().origin(), change, personId, slot.id(), keys.memberKey(slot.id()));
    }

    @Override
    public SignedApproval confirm(MembershipChange change, SignedApproval proposed, String personId) {
        return SignedMembershipChange.confirm(
                nodes.current().origin(), change, proposed, personId, slot.id(), keys.memberKey(slot.id()));
    }

    @Override
    public Optional<Rejection> validate(MembershipChange change) {
        ClusterFile list = nodes.current();
        try {
            return checkQuorum(list, MembershipChangeApplier.apply(list, change));
        } catch (MembershipChangeApplier.RejectedException e) {
            return Optional.of(e.rejection());
        }
    }

    /** Checks that the new list has a responsive majority, not counting nodes that have yet to join or rejoin. */
    private Optional<Rejection> checkQuorum(ClusterFile list, ClusterFile next) {
        List<String> unavailable = next.nodes().stream()
                .filter(node -> !list.nodes().contains(node) || !isResponsive(node.id()))
                .map(NodeEntry::id)
                .toList();
        int needed = next.nodes().size() / 2 + 1;
        return next.nodes().size() - unavailable.size() >= needed
                ? Optional.empty()
                : Optional.of(new Rejection(
                        "no-quorum",
                        Map.of(
                                "silent", String.join(", ", unavailable),
                                "needed", String.valueOf(needed),
                                "nodes", String.valueOf(next.nodes().size()))));
    }

    private boolean isResponsive(String id) {
        return id.equals(slot.id())
                || slot.running()
                        .flatMap(RunningVoter::peerHeads)
                        .filter(others -> others.isResponsive(id))
                        .isPresent();
    }

    @Override
    public Optional<Rejection> validate(MembershipChange change, SignedApproval proposed, SignedApproval confirmed) {
        return toSignedChange(change, proposed, confirmed)
                .validate(nodes.current())
                .or(() -> validate(change));
    }

    private SignedMembershipChange toSignedChange(
            MembershipChange change, SignedApproval proposed, SignedApproval confirmed) {
        return new SignedMembershipChange(nodes.current().origin(), change, proposed, confirmed);
    }

    @Override
    public Map<String, Object> transitionFields(
            MembershipChange change, SignedApproval proposed, SignedApproval confirmed) {
        Map<String, Object> fields =
                new TreeMap<>(toSignedChange(change, proposed, confirmed).toFields());
        if (MembershipChangeApplier.revokesKey(change)) {
            try {
                GroupKeyRing.WrappedGeneration groupKey = GroupKeyRing.newGeneration(
                        certificatesOf(MembershipChangeApplier.apply(nodes.current(), change)));
                fields.put(REPEATABLE_KEYS, true);
                fields.put(GENERATION, groupKey.generation());
                fields.put(KEYS, groupKey.wrapped());
            } catch (MembershipChangeApplier.RejectedException e) {
                throw new IllegalArgumentException("invalid membership change", e);
            }
        }
        return fields;
    }

    private static Map<String, X509Certificate> certificatesOf(ClusterFile list) {
        return list.nodes().stream().collect(Collectors.toMap(NodeEntry::id, NodeEntry::certificate));
    }

    /** See {@code NodeAndKeyObserver.onEntry}. */
    void onEntry(byte[] publicPart) {
        if (!new String(publicPart, StandardCharsets.ISO_8859_1).contains(CHANGE_TYPE)) {
            return;
        }
        TransitionParser.findByType(CHANGE_TYPE, publicPart).forEach(this::apply);
    }

    /**
     * Verifies a Raft configuration against the node list. Otherwise a compromised leader could add or drop voters
     * without approval and then decide alone. A removed node keeps voting until its removal is committed.
     */
    void onConfiguration(RaftConfigurationProto voters) {
        ClusterFile list = nodes.current();
        Set<String> now = new TreeSet<>();
        for (RaftPeerProto peer : voters.getPeersList()) {
            String id = peer.getId().toStringUtf8();
            requireAuthorized(list.findNode(id).isPresent() || list.isRemoved(id), id + " votes");
            now.add(id);
        }
        lastVoters.addAll(voters.getOldPeersList().stream()
                .map(peer -> peer.getId().toStringUtf8())
                .toList());
        lastVoters.removeAll(now);
        lastVoters.forEach(id -> requireAuthorized(list.isRemoved(id), id + " no longer votes"));
        lastVoters.clear();
        lastVoters.addAll(now);
    }

    private void requireAuthorized(boolean authorized, String description) {
        if (!authorized) {
            throw new LedgerException.Unavailable("According to the Raft log " + description
                    + ", but no ledger entry authorises that: the leader may be"
                    + " compromised. This voter has stopped; compare the node lists on the other nodes, and remove"
                    + " the node that was the leader");
        }
    }

    private void apply(Map<String, Object> fields) {
        ClusterFile list = nodes.current();
        Optional<SignedMembershipChange> signed = SignedMembershipChange.parse(list.origin(), fields);
        if (signed.filter(one -> one.change().list() < list.version()).isPresent()) {
            return;
        }
        try {
            if (signed.isEmpty()) {
                throw new MembershipChangeApplier.RejectedException("unreadable", Map.of());
            }
            Optional<Rejection> rejection = signed.get().validate(list);
            if (rejection.isPresent()) {
                throw new MembershipChangeApplier.RejectedException(
                        rejection.get().code(), rejection.get().details());
            }
            apply(
                    signed.get().change(),
                    MembershipChangeApplier.apply(list, signed.get().change()),
                    parseGroupKey(fields),
                    fields.containsKey(REPEATABLE_KEYS));
        } catch (MembershipChangeApplier.RejectedException e) {
            LOG.error(
                    "Ignoring an invalid membership change in the log: {}. Find out which node wrote it, and"
                            + " whether that node is compromised",
                    e.getMessage());
        }
    }

    private void apply(
            MembershipChange change,
            ClusterFile next,
            Optional<GroupKeyRing.WrappedGeneration> groupKey,
            boolean repeatable)
            throws MembershipChangeApplier.RejectedException {
        boolean stays = next.findNode(slot.id()).isPresent();
        if (MembershipChangeApplier.revokesKey(change)
                && !groupKey.map(key -> key.wrapped().keySet())
                        .equals(Optional.of(
                                next.nodes().stream().map(NodeEntry::id).collect(Collectors.toSet())))) {
            throw new MembershipChangeApplier.RejectedException("no-key", Map.of());
        }
        if (stays && MembershipChangeApplier.revokesKey(change)) {
            installGroupKey(groupKey.orElseThrow(), repeatable ? certificatesOf(next) : Map.of());
        }
        boolean wasLogOnly = isLogOnly(slot.id());
        nodes.update(next);
        LOG.info(
                "Node list version {} is now active: {}",
                next.version(),
                next.nodes().stream().map(NodeEntry::id).toList());
        if (!stays) {
            LOG.warn(
                    "This node ({}) was removed from its cluster. Stop it and destroy its data directory, which holds keys",
                    slot.id());
        } else if (wasLogOnly != isLogOnly(slot.id())) {
            LOG.warn(
                    "This node ({}) now has the role {}. Restart it to run {} engine, database and console",
                    slot.id(),
                    next.role(slot.id()).label(),
                    wasLogOnly ? "with" : "without");
        }
    }

    /**
     * Installs the new group key. On failure the member keeps replicating, and its engine reports unreadable entries.
     */
    private void installGroupKey(GroupKeyRing.WrappedGeneration groupKey, Map<String, X509Certificate> recipients) {
        try {
            keys.installGroupKey(slot.id(), groupKey, recipients);
        } catch (LedgerException.Unreadable e) {
            LOG.error(
                    "Cannot use the new group key {}. If all nodes say so, they keep the old key: renew a node to replace it",
                    groupKey.generation(),
                    e);
        }
    }

    /** Parses the new group key. If any wrapped key is malformed, the result is empty on every node. */
    private static Optional<GroupKeyRing.WrappedGeneration> parseGroupKey(Map<String, Object> fields) {
        if (!(fields.get(GENERATION) instanceof String name)
                || !name.matches("[0-9a-f]{16}")
                || !(fields.get(KEYS) instanceof Map<?, ?> wrapped)) {
            return Optional.empty();
        }
        Map<String, String> keys = new TreeMap<>();
        wrapped.forEach((member, key) -> keys.put(String.valueOf(member), String.valueOf(key)));
        GroupKeyRing.WrappedGeneration groupKey = new GroupKeyRing.WrappedGeneration(name, keys);
        return groupKey.isWellFormed() ? Optional.of(groupKey) : Optional.empty();
    }
}
