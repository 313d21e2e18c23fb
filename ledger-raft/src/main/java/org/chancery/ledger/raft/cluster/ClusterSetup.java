package org.chancery.ledger.raft.cluster;

import java.nio.file.Path;
import java.util.List;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.SigningConfig;

/**
 * Sets up a Raft group whose voters run in separate processes, on one or more machines. The initial nodes are created
 * together: each data directory gets its voter's key, the log and group keys wrapped for that voter, and the list of
 * all voters with their certificates. Each node is then started independently with {@code LedgerNode.start} on the
 * machine at its address.
 */
public final class ClusterSetup {

    private ClusterSetup() {}

    /**
     * The location of one node.
     *
     * @param data its data directory; created owner-only, since it holds keys
     * @param host host name or address as seen by the other nodes
     * @param port port of its Raft endpoint
     */
    public record NodeSpec(Path data, String host, int port) {}

    /**
     * Creates the data directories of a new cluster.
     *
     * @param origin the log's name
     * @param nodes the nodes; an odd number, since four tolerate no more failures than three
     * @param signing signing keys in addition to Ed25519; must match each node's settings
     * @throws LedgerException.Unavailable if a directory already holds a voter or is not writable; existing files are
     *     unchanged
     */
    public static void bootstrap(String origin, List<NodeSpec> nodes, SigningConfig signing) {
        ClusterBootstrapper.bootstrap(origin, nodes, signing);
    }

    /**
     * Prepares a new node for a running cluster: generates its keys and the change line that two administrators must
     * approve. {@link PendingJoin#await} then completes the directory, and the node starts as usual. Can be retried if
     * interrupted.
     *
     * @param data its data directory, empty or missing; owner-only, since it holds keys
     * @param clusterFile the {@code cluster} file of any node, listing the members to trust
     * @throws LedgerException.Unavailable if either path is unusable; nothing was changed
     */
    public static PendingJoin join(Path data, Path clusterFile, String host, int port) {
        return new PendingJoin(ClusterJoinClient.forNewNode(data, clusterFile, host, port));
    }

    /** Generates a new key for a stopped node. Its peers accept the key once approved, as with {@link #join}. */
    public static PendingJoin renew(Path data) {
        return new PendingJoin(ClusterJoinClient.forRenewal(data));
    }

    /**
     * Returns whether the directory belongs to a log-only node, as far as that node has read the ledger.
     *
     * @throws LedgerException.Unavailable if its node list is unusable
     */
    public static boolean isLogOnly(Path data) {
        return ClusterBootstrapper.isLogOnly(data);
    }

    /** Returns whether the directory belongs to a cluster node. */
    public static boolean isNode(Path data) {
        return ClusterBootstrapper.isNode(data);
    }
}
