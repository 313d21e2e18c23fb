package org.chancery.ledger.raft.membership;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.Set;

/**
 * This node's current node list and the certificates it accepts. A removed node stays trusted while it still votes, so
 * that its removal can be committed.
 */
public final class ClusterNodeRegistry {

    private final Path data;
    private volatile ClusterFile file;
    private volatile RaftMembership membership;
    private volatile Set<X509Certificate> trustedCertificates;
    private Set<String> voters = Set.of();

    public ClusterNodeRegistry(Path data, ClusterFile file) {
        this.data = data;
        refresh(file);
    }

    public ClusterFile current() {
        return file;
    }

    public RaftMembership membership() {
        return membership;
    }

    /** Returns the trusted certificates; the same instance until they change. */
    public Set<X509Certificate> trustedCertificates() {
        return trustedCertificates;
    }

    /** Persists and activates a new list. */
    public synchronized void update(ClusterFile next) {
        next.write(data);
        refresh(next);
    }

    /** Sets the current voters, as reported by Raft. */
    public synchronized void setVoters(Set<String> ids) {
        if (!ids.equals(voters)) {
            voters = Set.copyOf(ids);
            refresh(file);
        }
    }

    public synchronized boolean isVoter(String id) {
        return voters.contains(id);
    }

    /**
     * A joining node does not know the voters yet and catches up from the leader, which may be the node it replaces. It
     * therefore trusts that node until it votes itself.
     */
    private boolean isReplacedByThisNode(ClusterFile next, ClusterFile.RemovedNode removed) {
        return removed.successor()
                .filter(id -> next.findNode(id).isPresent() && !voters.contains(id))
                .filter(id -> Files.isDirectory(data.resolve(id)))
                .isPresent();
    }

    private void refresh(ClusterFile next) {
        Set<X509Certificate> trusted = new HashSet<>(next.certificates());
        next.removed().stream()
                .filter(removed -> voters.contains(removed.id()) || isReplacedByThisNode(next, removed))
                .map(ClusterFile.RemovedNode::certificate)
                .forEach(trusted::add);
        file = next;
        membership = RaftMembership.of(next);
        trustedCertificates = Set.copyOf(trusted);
    }
}
