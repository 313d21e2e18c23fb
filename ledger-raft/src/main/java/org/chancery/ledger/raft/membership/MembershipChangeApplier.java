package org.chancery.ledger.raft.membership;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.ledger.ClusterMembership.Rejection;
import org.chancery.ledger.MembershipChange;
import org.chancery.ledger.NodeRole;
import org.chancery.ledger.raft.membership.ClusterFile.NodeEntry;
import org.chancery.ledger.raft.membership.ClusterFile.RemovedNode;

/** Applies a membership change to a node list. A pure function, so all members get the same result. */
public final class MembershipChangeApplier {

    /** A single node would have no peer to check it. */
    private static final int MIN_NODES = 2;

    private static final String ADD = "add ";
    private static final String RENEW = "renew ";
    private static final String REMOVE = "remove ";
    private static final Pattern ROLE = Pattern.compile("role (voter-\\d+) (\\S+)");

    private MembershipChangeApplier() {}

    /** The change cannot be applied. */
    public static final class RejectedException extends Exception {

        private final transient Rejection rejection;

        public RejectedException(String code, Map<String, String> details) {
            super(code + " " + details);
            this.rejection = new Rejection(code, details);
        }

        public Rejection rejection() {
            return rejection;
        }
    }

    /** Returns the change line that adds a node. */
    public static String addLine(NodeEntry node) {
        return ADD + node.line();
    }

    /** Returns the change line that replaces a node's certificate. */
    public static String renewLine(NodeEntry node) {
        return RENEW + node.line();
    }

    /** Returns the list after the change. */
    public static ClusterFile apply(ClusterFile list, MembershipChange change) throws RejectedException {
        if (change.list() != list.version()) {
            throw new RejectedException("stale", Map.of());
        }
        if (change.upgrade().isPresent()) { // applied by the engines
            return nextVersion(list, list.nodes(), list.removed(), list.roles());
        }
        Matcher role = ROLE.matcher(change.text());
        Optional<NodeRole> wanted = role.matches() ? NodeRole.of(role.group(2)) : Optional.empty();
        return requireViable(
                wanted.isPresent() ? withRole(list, role.group(1), wanted.get()) : withNodes(list, change));
    }

    /** Requires an engine node and two databases, since approving the next change needs two consoles. */
    private static ClusterFile requireViable(ClusterFile next) throws RejectedException {
        if (next.nodes().size() - next.idsWithRole(NodeRole.LOG_ONLY).size() < MIN_NODES) {
            throw new RejectedException("too-few-databases", Map.of("fewest", String.valueOf(MIN_NODES)));
        }
        if (next.idsWithRole(NodeRole.ENGINE).isEmpty()) {
            throw new RejectedException("no-engine", Map.of());
        }
        return next;
    }

    private static ClusterFile withRole(ClusterFile list, String nodeId, NodeRole role) throws RejectedException {
        if (list.findNode(nodeId).isEmpty()) {
            throw new RejectedException("unknown", Map.of("node", nodeId));
        }
        Map<String, NodeRole> roles = new HashMap<>(list.roles());
        roles.put(nodeId, role);
        return nextVersion(list, list.nodes(), list.removed(), roles);
    }

    private static ClusterFile withNodes(ClusterFile list, MembershipChange change) throws RejectedException {
        Optional<String> added = findLine(change, ADD);
        Optional<String> renewed = findLine(change, RENEW);
        Optional<String> removed = findLine(change, REMOVE);
        long recognized =
                Stream.of(added, renewed, removed).flatMap(Optional::stream).count();
        if (recognized == 0 || recognized != change.changes().size() || recognized == 2 && renewed.isPresent()) {
            throw new RejectedException("unreadable", Map.of("line", change.text()));
        }
        List<NodeEntry> nodes = new ArrayList<>(list.nodes());
        List<RemovedNode> removedNodes = new ArrayList<>(list.removed());
        Optional<NodeEntry> successor = Optional.empty();
        if (added.isPresent()) {
            successor = Optional.of(validateAddition(list, added.get()));
            nodes.add(successor.get());
        }
        if (renewed.isPresent()) {
            NodeEntry next = validateRenewal(list, renewed.get());
            nodes.replaceAll(node -> node.id().equals(next.id()) ? next : node);
        }
        if (removed.isPresent()) {
            NodeEntry old = list.findNode(removed.get())
                    .orElseThrow(() -> new RejectedException("unknown", Map.of("node", removed.get())));
            nodes.remove(old);
            removedNodes.add(new RemovedNode(old.id(), successor.map(NodeEntry::id), old.certificate()));
        }
        if (nodes.size() < MIN_NODES) {
            throw new RejectedException("too-few", Map.of("fewest", String.valueOf(MIN_NODES)));
        }
        return nextVersion(list, nodes, removedNodes, list.roles());
    }

    private static ClusterFile nextVersion(
            ClusterFile list, List<NodeEntry> nodes, List<RemovedNode> removedNodes, Map<String, NodeRole> roles) {
        return new ClusterFile(list.origin(), list.version() + 1, nodes, removedNodes, roles);
    }

    /** Returns whether the change revokes a member key, which must not decrypt any new data. */
    public static boolean revokesKey(MembershipChange change) {
        return findLine(change, REMOVE).isPresent() || findLine(change, RENEW).isPresent();
    }

    private static Optional<String> findLine(MembershipChange change, String kind) {
        return change.changes().stream()
                .filter(line -> line.startsWith(kind))
                .map(line -> line.substring(kind.length()))
                .findFirst();
    }

    private static NodeEntry validateAddition(ClusterFile list, String line) throws RejectedException {
        NodeEntry node = parseNode(line);
        boolean taken = list.findNode(node.id()).isPresent()
                || list.removed().stream().anyMatch(one -> one.id().equals(node.id()))
                || list.nodes().stream().anyMatch(other -> other.address().equals(node.address()));
        if (taken || isCertificateUsed(list, node)) {
            throw new RejectedException("taken", Map.of("node", node.id(), "address", node.address()));
        }
        return node;
    }

    /** Requires an unchanged address, since peers cache it. To move a node, replace it. */
    private static NodeEntry validateRenewal(ClusterFile list, String line) throws RejectedException {
        NodeEntry node = parseNode(line);
        NodeEntry old =
                list.findNode(node.id()).orElseThrow(() -> new RejectedException("unknown", Map.of("node", node.id())));
        if (!old.address().equals(node.address())) {
            throw new RejectedException("moved", Map.of("node", node.id(), "address", old.address()));
        }
        if (isCertificateUsed(list, node)) {
            throw new RejectedException("taken", Map.of("node", node.id(), "address", node.address()));
        }
        return node;
    }

    /** Returns whether the certificate belongs to a current or removed member. */
    private static boolean isCertificateUsed(ClusterFile list, NodeEntry node) {
        return Stream.concat(
                        list.nodes().stream().map(NodeEntry::certificate),
                        list.removed().stream().map(RemovedNode::certificate))
                .anyMatch(node.certificate()::equals);
    }

    private static NodeEntry parseNode(String line) throws RejectedException {
        try {
            return NodeEntry.parse(line);
        } catch (IllegalArgumentException e) {
            throw new RejectedException("unreadable", Map.of("line", line));
        }
    }
}
