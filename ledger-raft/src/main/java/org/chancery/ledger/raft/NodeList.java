package org.chancery.ledger.raft;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.Set;

/**
 * This node's current node list and the certificates it accepts. A removed node stays trusted while it still votes, so
 * that its removal can be committed.
 */
final class NodeList {

    private final Path data;
    private volatile ClusterFile file;
    private volatile Membership membership;
    private volatile Set<X509Certificate> members;
    private Set<String> voting = Set.of();

    NodeList(Path data, ClusterFile file) {
        this.data = data;
        take(file);
    }

    ClusterFile now() {
        return file;
    }

    Membership membership() {
        return membership;
    }

    /** Returns the trusted certificates; the same instance until they change. */
    Set<X509Certificate> members() {
        return members;
    }

    /** Persists and activates a new list. */
    synchronized void change(ClusterFile next) {
        next.write(data);
        take(next);
    }

    /** Sets the current voters, as reported by Raft. */
    synchronized void voting(Set<String> ids) {
        if (!ids.equals(voting)) {
            voting = Set.copyOf(ids);
            take(file);
        }
    }

    synchronized boolean votes(String id) {
        return voting.contains(id);
    }

    /**
     * A joining node does not know the voters yet and catches up from the leader, which may be the node it replaces. It
     * therefore trusts that node until it votes itself.
     */
    private boolean replacedByThis(ClusterFile next, ClusterFile.Gone one) {
        return one.successor()
                .filter(id -> next.place(id).isPresent() && !voting.contains(id))
                .filter(id -> Files.isDirectory(data.resolve(id)))
                .isPresent();
    }

    private void take(ClusterFile next) {
        Set<X509Certificate> known = new HashSet<>(next.certificates());
        next.gone().stream()
                .filter(one -> voting.contains(one.id()) || replacedByThis(next, one))
                .map(ClusterFile.Gone::certificate)
                .forEach(known::add);
        file = next;
        membership = Membership.of(next);
        members = Set.copyOf(known);
    }
}
