package org.chancery.ledger.raft;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.NodeOrder;
import org.chancery.ledger.NodeRole;
import org.chancery.ledger.Roster;
import org.chancery.ledger.Voucher;
import org.chancery.ledger.raft.ClusterFile.Place;
import org.chancery.ledger.verify.Transitions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member's view of the cluster membership. It sees every entry before the store does, so Raft redelivers the entry
 * after a crash. A change that was already applied has an older list version and is skipped.
 */
final class MemberRoster implements Roster {

    private static final Logger LOG = LoggerFactory.getLogger(MemberRoster.class);
    private static final String GENERATION = "generation";
    private static final String KEYS = "keys";

    private final NodeList nodes;
    private final VoterSlot slot;
    private final SharedKeys keys;
    /** Voters of the last configuration in the log; accessed only by the apply thread. */
    private final Set<String> voted = new HashSet<>();

    MemberRoster(NodeList nodes, VoterSlot slot, SharedKeys keys) {
        this.nodes = nodes;
        this.slot = slot;
        this.keys = keys;
    }

    @Override
    public long number() {
        return nodes.now().number();
    }

    @Override
    public List<Node> nodes() {
        return nodes.now().places().stream()
                .map(place -> new Node(
                        place.id(),
                        place.address(),
                        fingerprint(place.certificate()),
                        nodes.votes(place.id()),
                        nodes.now().role(place.id())))
                .toList();
    }

    /** Also true for a log-only node, which acts as a standby while it has an engine. */
    boolean isStandby(String id) {
        return nodes.now().role(id) != NodeRole.ENGINE;
    }

    static String fingerprint(X509Certificate certificate) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot hash a parsed certificate", e);
        }
    }

    @Override
    public Voucher propose(NodeOrder order, String personId) {
        return SignedOrder.propose(nodes.now().origin(), order, personId, slot.id(), keys.memberKey(slot.id()));
    }

    @Override
    public Voucher confirm(NodeOrder order, Voucher proposed, String personId) {
        return SignedOrder.confirm(
                nodes.now().origin(), order, proposed, personId, slot.id(), keys.memberKey(slot.id()));
    }

    @Override
    public Optional<Objection> objection(NodeOrder order) {
        ClusterFile list = nodes.now();
        try {
            return lacking(list, NodeChanges.of(list, order));
        } catch (NodeChanges.Refused e) {
            return Optional.of(e.objection());
        }
    }

    /** Checks that the new list has a responsive majority, not counting nodes that have yet to join or rejoin. */
    private Optional<Objection> lacking(ClusterFile list, ClusterFile next) {
        List<String> silent = next.places().stream()
                .filter(place -> !list.places().contains(place) || !answers(place.id()))
                .map(Place::id)
                .toList();
        int needed = next.places().size() / 2 + 1;
        return next.places().size() - silent.size() >= needed
                ? Optional.empty()
                : Optional.of(new Objection(
                        "no-quorum",
                        Map.of(
                                "silent", String.join(", ", silent),
                                "needed", String.valueOf(needed),
                                "nodes", String.valueOf(next.places().size()))));
    }

    private boolean answers(String id) {
        return id.equals(slot.id())
                || slot.running()
                        .flatMap(RunningVoter::others)
                        .filter(others -> others.answers(id))
                        .isPresent();
    }

    @Override
    public Optional<Objection> objection(NodeOrder order, Voucher proposed, Voucher confirmed) {
        return signed(order, proposed, confirmed).objection(nodes.now()).or(() -> objection(order));
    }

    private SignedOrder signed(NodeOrder order, Voucher proposed, Voucher confirmed) {
        return new SignedOrder(nodes.now().origin(), order, proposed, confirmed);
    }

    @Override
    public Map<String, Object> told(NodeOrder order, Voucher proposed, Voucher confirmed) {
        Map<String, Object> told =
                new TreeMap<>(signed(order, proposed, confirmed).told());
        if (NodeChanges.shutsOut(order)) {
            try {
                GroupKeys.Offer offer = GroupKeys.offer(NodeChanges.of(nodes.now(), order).places().stream()
                        .collect(Collectors.toMap(Place::id, Place::certificate)));
                told.put(GENERATION, offer.generation());
                told.put(KEYS, offer.wrapped());
            } catch (NodeChanges.Refused e) {
                throw new IllegalArgumentException("invalid membership change", e);
            }
        }
        return told;
    }

    /** See {@link NodeWatch#read}. */
    void read(byte[] publicPart) {
        if (!new String(publicPart, StandardCharsets.ISO_8859_1).contains(ORDERED)) {
            return;
        }
        Transitions.of(ORDERED, publicPart).forEach(this::follow);
    }

    /**
     * Verifies a Raft configuration against the node list. Otherwise a compromised leader could add or drop voters
     * without approval and then decide alone. A removed node keeps voting until its removal is committed.
     */
    void voting(RaftConfigurationProto voters) {
        ClusterFile list = nodes.now();
        Set<String> now = new TreeSet<>();
        for (RaftPeerProto peer : voters.getPeersList()) {
            String id = peer.getId().toStringUtf8();
            requireOrdered(list.place(id).isPresent() || list.isGone(id), id + " votes");
            now.add(id);
        }
        voted.addAll(voters.getOldPeersList().stream()
                .map(peer -> peer.getId().toStringUtf8())
                .toList());
        voted.removeAll(now);
        voted.forEach(id -> requireOrdered(list.isGone(id), id + " no longer votes"));
        voted.clear();
        voted.addAll(now);
    }

    private void requireOrdered(boolean ordered, String what) {
        if (!ordered) {
            throw new LedgerException.Unavailable(
                    "According to the Raft log " + what
                            + ", but no ledger entry authorises that: the leader may be"
                            + " compromised. This voter has stopped; compare the node lists on the other nodes, and remove"
                            + " the node that was the leader",
                    null);
        }
    }

    private void follow(Map<String, Object> told) {
        ClusterFile list = nodes.now();
        Optional<SignedOrder> signed = SignedOrder.read(list.origin(), told);
        if (signed.filter(one -> one.order().list() < list.number()).isPresent()) {
            return;
        }
        try {
            if (signed.isEmpty()) {
                throw new NodeChanges.Refused("unreadable", Map.of());
            }
            Optional<Objection> wrong = signed.get().objection(list);
            if (wrong.isPresent()) {
                throw new NodeChanges.Refused(wrong.get().code(), wrong.get().details());
            }
            follow(signed.get().order(), NodeChanges.of(list, signed.get().order()), offer(told));
        } catch (NodeChanges.Refused e) {
            LOG.error(
                    "Ignoring an invalid membership change in the log: {}. Find out which node wrote it, and"
                            + " whether that node is compromised",
                    e.getMessage());
        }
    }

    private void follow(NodeOrder order, ClusterFile next, Optional<GroupKeys.Offer> offer) throws NodeChanges.Refused {
        boolean stays = next.place(slot.id()).isPresent();
        if (NodeChanges.shutsOut(order)
                && !offer.map(key -> key.wrapped().keySet())
                        .equals(Optional.of(
                                next.places().stream().map(Place::id).collect(Collectors.toSet())))) {
            throw new NodeChanges.Refused("no-key", Map.of());
        }
        if (stays && NodeChanges.shutsOut(order)) {
            adopt(offer.orElseThrow());
        }
        boolean wasLogOnly = isLogOnly(slot.id());
        nodes.change(next);
        LOG.info(
                "Node list version {} is now active: {}",
                next.number(),
                next.places().stream().map(Place::id).toList());
        if (!stays) {
            LOG.warn(
                    "This node ({}) was removed from its cluster. Stop it and destroy its data directory, which holds keys",
                    slot.id());
        } else if (wasLogOnly != isLogOnly(slot.id())) {
            LOG.warn(
                    "This node ({}) now has the role {}. Restart it to run {} engine, database and console",
                    slot.id(),
                    next.role(slot.id()).word(),
                    wasLogOnly ? "with" : "without");
        }
    }

    /**
     * Installs the new group key. On failure the member keeps replicating, and its engine reports unreadable entries.
     */
    private void adopt(GroupKeys.Offer offer) {
        try {
            keys.adopt(slot.id(), offer);
        } catch (LedgerException.Unreadable e) {
            LOG.error("Cannot unwrap the new group key {} on this node", offer.generation(), e);
        }
    }

    /** Parses the new group key. If any wrapped key is malformed, the result is empty on every node. */
    private static Optional<GroupKeys.Offer> offer(Map<String, Object> told) {
        if (!(told.get(GENERATION) instanceof String name)
                || !name.matches("[0-9a-f]{16}")
                || !(told.get(KEYS) instanceof Map<?, ?> wrapped)) {
            return Optional.empty();
        }
        Map<String, String> keys = new TreeMap<>();
        wrapped.forEach((member, key) -> keys.put(String.valueOf(member), String.valueOf(key)));
        GroupKeys.Offer offer = new GroupKeys.Offer(name, keys);
        return offer.isWellFormed() ? Optional.of(offer) : Optional.empty();
    }
}
