package org.chancery.ledger.raft.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.NodeRole;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.raft.keys.GroupKeyManager;
import org.chancery.ledger.raft.membership.ClusterFile;
import org.chancery.ledger.raft.membership.MemberKey;
import org.chancery.ledger.raft.storage.DataFiles;
import org.chancery.ledger.raft.voter.GroupTopology;
import org.chancery.ledger.raft.voter.VoterSlot;
import org.chancery.ledger.witness.ClusterWitnessSetup;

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
     * @param specs the nodes; three tolerate a crash, and four also a witness that lies
     * @param signing signing keys in addition to Ed25519; must match each node's settings
     * @throws LedgerException.Unavailable if a directory already holds a voter or is not writable; existing files are
     *     unchanged
     */
    public static void bootstrap(String origin, List<NodeSpec> specs, SigningConfig signing) {
        requireNew(specs);
        List<VoterSlot> voters = IntStream.range(0, specs.size())
                .mapToObj(i -> GroupTopology.slot(specs.get(i).data(), "voter-" + (i + 1), "engine"))
                .toList();
        voters.forEach(voter -> voter.directory().create());
        // Once per directory, to write each node's top-level files; the keys are the same.
        SortedMap<Integer, Path> nodes = new TreeMap<>();
        GroupKeyManager keys = null;
        for (NodeSpec spec : specs) {
            keys = new GroupKeyManager(config(origin, spec, signing), voters, Optional.empty());
            nodes.put(nodes.size() + 1, spec.data());
        }
        ClusterWitnessSetup.bootstrap(nodes, keys.verifierKey(), Clock.systemUTC());
        ClusterFile file = new ClusterFile(origin, toNodes(specs, voters));
        voters.forEach(voter -> DataFiles.writeDurably(voter.directory().bootstrapMarker(), new byte[0]));
        specs.forEach(spec -> file.write(spec.data())); // last, since this file marks the directory as a node's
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
        return PendingJoin.forNewNode(data, clusterFile, host, port);
    }

    /** Generates a new key for a stopped node. Its peers accept the key once approved, as with {@link #join}. */
    public static PendingJoin renew(Path data) {
        return PendingJoin.forRenewal(data);
    }

    /**
     * Returns whether the directory belongs to a log-only node, as far as that node has read the ledger.
     *
     * @throws LedgerException.Unavailable if its node list is unusable
     */
    public static boolean isLogOnly(Path data) {
        return ClusterFile.read(data).stream()
                .flatMap(list -> list.idsWithRole(NodeRole.LOG_ONLY).stream())
                .anyMatch(id -> Files.isDirectory(data.resolve(id)));
    }

    /** Returns whether the directory belongs to a cluster node. */
    public static boolean isNode(Path data) {
        return Files.exists(ClusterFile.pathIn(data));
    }

    private static LedgerNodeConfig config(String origin, NodeSpec spec, SigningConfig signing) {
        return new LedgerNodeConfig(origin, spec.data(), List.of(), Duration.ZERO, 0, signing);
    }

    private static List<ClusterFile.NodeEntry> toNodes(List<NodeSpec> specs, List<VoterSlot> voters) {
        List<ClusterFile.NodeEntry> nodes = new ArrayList<>();
        for (int i = 0; i < specs.size(); i++) {
            VoterSlot voter = voters.get(i);
            nodes.add(new ClusterFile.NodeEntry(
                    voter.id(),
                    specs.get(i).host(),
                    specs.get(i).port(),
                    MemberKey.loadOrCreate(voter.directory().memberKey(), voter.id())
                            .certificate()));
        }
        return nodes;
    }

    private static void requireNew(List<NodeSpec> specs) {
        for (NodeSpec spec : specs) {
            try {
                Files.createDirectories(spec.data());
                try (var files = Files.list(spec.data())) {
                    if (files.anyMatch(file -> file.getFileName().toString().startsWith("voter-"))) {
                        throw new LedgerException.Unavailable(
                                spec.data() + " already holds a voter. Nothing was changed; choose new directories");
                    }
                }
            } catch (IOException e) {
                throw new LedgerException.Unavailable(spec.data() + " cannot be used: " + e, e);
            }
        }
    }
}
