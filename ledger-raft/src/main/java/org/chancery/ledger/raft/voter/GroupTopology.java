package org.chancery.ledger.raft.voter;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.log.LogStore;
import org.chancery.ledger.raft.membership.ClusterFile;
import org.chancery.ledger.raft.membership.ClusterNodeRegistry;
import org.chancery.ledger.raft.membership.LoopbackPorts;
import org.chancery.ledger.raft.membership.RaftMembership;
import org.chancery.ledger.raft.storage.RaftGroupStorage;
import org.chancery.ledger.raft.storage.RaftLogFiles;
import org.chancery.ledger.raft.storage.SideLedgerDirectory;
import org.chancery.ledger.raft.storage.VoterDirectory;
import org.chancery.ledger.raft.subjectkeys.SubjectKeyStateMachine;

/** A group's voters and those that run in this process: all of them, or one on a cluster node. */
public final class GroupTopology {

    private static final int PREFERRED_PRIORITY = 1;

    private final LedgerNodeConfig config;
    private final Optional<ClusterNodeRegistry> cluster;
    private final List<VoterSlot> localVoters;

    private GroupTopology(LedgerNodeConfig config, Optional<ClusterNodeRegistry> cluster, List<VoterSlot> localVoters) {
        this.config = config;
        this.cluster = cluster;
        this.localVoters = localVoters;
    }

    /** @throws LedgerException.Unavailable if the directory belongs to another log or holds no voter of its cluster */
    public static GroupTopology of(LedgerNodeConfig config) {
        Optional<ClusterFile> cluster = ClusterFile.read(config.data());
        if (cluster.isEmpty() && config.ports().size() > 1) {
            requireNoLoneVoter(config.data());
        }
        return new GroupTopology(
                config,
                cluster.map(file -> new ClusterNodeRegistry(config.data(), file)),
                cluster.map(file -> localClusterVoters(config, file))
                        .orElseGet(() -> IntStream.range(0, config.ports().size())
                                .mapToObj(i -> slot(config.data(), "voter-" + (i + 1), i == 0 ? "engine" : "log-only"))
                                .toList()));
    }

    /** Prevents a cluster node that lost its node list from starting as a standalone node. */
    private static void requireNoLoneVoter(Path data) {
        if (!Files.isDirectory(data)) {
            return;
        }
        try (Stream<Path> files = Files.list(data)) {
            List<Path> voters = files.filter(
                            file -> file.getFileName().toString().matches("voter-[1-9]\\d?"))
                    .toList();
            if (voters.size() == 1 && new VoterDirectory(voters.getFirst()).hasStore()) {
                throw new LedgerException.Unavailable(
                        data + " holds " + voters.getFirst().getFileName()
                                + " alone, and no file 'cluster'. Nothing was started or changed. If this is a node of a"
                                + " cluster, copy that file from any other node's directory, run ./chancery join --renew and"
                                + " have its line approved (docs/how-to/change-cluster-membership.md). If it was a standalone"
                                + " node, most of its voters are lost: put their directories back, or restore a backup");
            }
        } catch (IOException e) {
            throw new LedgerException.Unavailable(data + " cannot be read: " + e, e);
        }
    }

    private static List<VoterSlot> localClusterVoters(LedgerNodeConfig config, ClusterFile file) {
        if (!file.origin().equals(config.origin())) {
            throw new LedgerException.Unavailable(
                    config.data() + " belongs to the cluster of the log " + file.origin() + ", not of "
                            + config.origin()
                            + ". Nothing was started; set chancery.origin, or use the right directory");
        }
        List<VoterSlot> localVoters = file.nodes().stream()
                .filter(node -> Files.isDirectory(config.data().resolve(node.id())))
                .map(node -> slot(config.data(), node.id(), "engine"))
                .toList();
        if (localVoters.isEmpty()) {
            requireNotRemoved(config.data(), file);
            throw new LedgerException.Unavailable(
                    "None of the cluster's voters has its directory in " + config.data() + ", which holds "
                            + ClusterFile.pathIn(config.data()).getFileName()
                            + ". Nothing was started; use the directory that was created for this node");
        }
        return localVoters;
    }

    private static void requireNotRemoved(Path data, ClusterFile file) {
        for (ClusterFile.RemovedNode removed : file.removed()) {
            if (Files.isDirectory(data.resolve(removed.id()))) {
                throw new LedgerException.Unavailable(data + " belongs to " + removed.id()
                        + ", which was removed from its cluster and can no longer"
                        + " connect. Nothing was started; destroy the directory, which holds keys. To bring the machine"
                        + " back, join it again with an empty directory");
            }
        }
    }

    /** Creates the slot of a voter in this data directory. */
    public static VoterSlot slot(Path data, String id, String kind) {
        return new VoterSlot(id, kind, new VoterDirectory(data.resolve(id)));
    }

    /** Returns the voters of this process; the first serves the engine. */
    public List<VoterSlot> localVoters() {
        return localVoters;
    }

    /** Returns whether all voters run in this process. */
    public boolean isStandalone() {
        return cluster.isEmpty();
    }

    /** Returns this node's number in the cluster, starting at 1. */
    public int nodeNumber() {
        return Integer.parseInt(localVoters.getFirst().id().substring("voter-".length()));
    }

    public boolean isSingleMachine() {
        return cluster.map(list -> list.current().isSingleMachine()).orElse(true);
    }

    /** The cluster's nodes; empty if all voters run here. */
    public Optional<ClusterNodeRegistry> nodes() {
        return cluster;
    }

    /**
     * Supplies the voters and their addresses: from the current node list in a cluster, otherwise on loopback,
     * replacing any port that is taken.
     */
    public Supplier<RaftMembership> membership() {
        if (cluster.isPresent()) {
            return cluster.get()::membership;
        }
        Set<Integer> chosen = new HashSet<>();
        RaftMembership fixed = new RaftMembership(
                config.origin(),
                IntStream.range(0, localVoters.size())
                        .mapToObj(i -> RaftMembership.peer(
                                localVoters.get(i).id(),
                                LoopbackPorts.HOST + ":"
                                        + LoopbackPorts.port(
                                                localVoters.get(i).directory(),
                                                config.ports().get(i),
                                                chosen),
                                i == 0 ? PREFERRED_PRIORITY : 0))
                        .toList());
        return () -> fixed;
    }

    /**
     * Returns a test for groups that may have committed entries. A cluster node cannot inspect its peers, so it assumes
     * they all have unless it has the bootstrap marker ({@link VoterDirectory#bootstrapMarker}).
     *
     * @param stores the local voters' stores
     */
    public Predicate<RaftGroupId> established(RaftMembership membership, Stream<LogStore> stores) {
        if (!isStandalone()) {
            boolean bootstrapping = localVoters.stream()
                    .allMatch(slot -> Files.exists(slot.directory().bootstrapMarker()));
            return group -> !bootstrapping;
        }
        Set<RaftGroupId> established = localVoters.stream()
                .flatMap(slot -> SideLedgerDirectory.list(slot.directory()).stream())
                .map(side -> membership.sideGroup(side.name()))
                .filter(group -> established(group, true))
                .collect(Collectors.toSet());
        if (established(
                membership.ledgerGroup(),
                stores.anyMatch(store -> store.lastApplied().index() >= 0))) {
            established.add(membership.ledgerGroup());
        }
        if (established(
                membership.subjectKeyGroup(),
                localVoters.stream().anyMatch(slot -> SubjectKeyStateMachine.isInitialized(slot.directory())))) {
            established.add(membership.subjectKeyGroup());
        }
        return established::contains;
    }

    /**
     * A group is established if a voter has applied state or a majority has log entries. If no voter has a vote record,
     * all were restored from a backup and start a new Raft log together.
     */
    private boolean established(RaftGroupId group, boolean hasAppliedState) {
        List<RaftGroupStorage> storages = localVoters.stream()
                .map(slot -> new RaftGroupStorage(slot.directory(), group))
                .toList();
        long withEntries = storages.stream()
                .filter(storage ->
                        RaftLogFiles.firstIndex(storage.logDirectory()).isPresent())
                .count();
        return (hasAppliedState || withEntries > localVoters.size() / 2)
                && storages.stream().anyMatch(RaftGroupStorage::hasVoteRecord);
    }
}
