package org.chancery.ledger.raft;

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
import org.chancery.ledger.QuorumConfig;
import org.chancery.ledger.log.LogStore;

/** A group's voters and those that run in this process: all of them, or one on a cluster node. */
final class Seats {

    private static final int PREFERRED = 1;

    private final QuorumConfig config;
    private final Optional<NodeList> cluster;
    private final List<VoterSlot> here;

    private Seats(QuorumConfig config, Optional<NodeList> cluster, List<VoterSlot> here) {
        this.config = config;
        this.cluster = cluster;
        this.here = here;
    }

    /** @throws LedgerException.Unavailable if the directory belongs to another log or holds no voter of its cluster */
    static Seats of(QuorumConfig config) {
        Optional<ClusterFile> cluster = ClusterFile.read(config.data());
        if (cluster.isEmpty() && config.ports().size() > 1) {
            requireNoLoneVoter(config.data());
        }
        return new Seats(
                config,
                cluster.map(file -> new NodeList(config.data(), file)),
                cluster.map(file -> ofCluster(config, file))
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
            if (voters.size() == 1 && new VoterFolder(voters.getFirst()).hasStore()) {
                throw new LedgerException.Unavailable(
                        data + " holds " + voters.getFirst().getFileName()
                                + " alone, and no file 'cluster'. Nothing was started or changed. If this is a node of a"
                                + " cluster, copy that file from any other node's directory, run ./chancery join --renew and"
                                + " have its line approved (OPERATING, add, remove and replace nodes). If it was a standalone"
                                + " node, most of its voters are lost: put their directories back, or restore a backup",
                        null);
            }
        } catch (IOException e) {
            throw new LedgerException.Unavailable(data + " cannot be read: " + e, e);
        }
    }

    private static List<VoterSlot> ofCluster(QuorumConfig config, ClusterFile file) {
        if (!file.origin().equals(config.origin())) {
            throw new LedgerException.Unavailable(
                    config.data() + " belongs to the cluster of the log " + file.origin() + ", not of "
                            + config.origin() + ". Nothing was started; set chancery.origin, or use the right directory",
                    null);
        }
        List<VoterSlot> here = file.places().stream()
                .filter(place -> Files.isDirectory(config.data().resolve(place.id())))
                .map(place -> slot(config.data(), place.id(), "engine"))
                .toList();
        if (here.isEmpty()) {
            requireNotRemoved(config.data(), file);
            throw new LedgerException.Unavailable(
                    "None of the cluster's voters has its directory in " + config.data() + ", which holds "
                            + ClusterFile.in(config.data()).getFileName()
                            + ". Nothing was started; use the directory that was created for this node",
                    null);
        }
        return here;
    }

    private static void requireNotRemoved(Path data, ClusterFile file) {
        for (ClusterFile.Gone gone : file.gone()) {
            if (Files.isDirectory(data.resolve(gone.id()))) {
                throw new LedgerException.Unavailable(
                        data + " belongs to " + gone.id()
                                + ", which was removed from its cluster and can no longer"
                                + " connect. Nothing was started; destroy the directory, which holds keys. To bring the machine"
                                + " back, join it again with an empty directory",
                        null);
            }
        }
    }

    static VoterSlot slot(Path data, String id, String kind) {
        return new VoterSlot(id, kind, new VoterFolder(data.resolve(id)));
    }

    /** Returns the voters of this process; the first serves the engine. */
    List<VoterSlot> here() {
        return here;
    }

    /** Returns whether all voters run in this process. */
    boolean alone() {
        return cluster.isEmpty();
    }

    /** Returns this node's number in the cluster, starting at 1. */
    int number() {
        return Integer.parseInt(here.getFirst().id().substring("voter-".length()));
    }

    boolean onOneMachine() {
        return cluster.map(list -> list.now().onOneMachine()).orElse(true);
    }

    /** The cluster's nodes; empty if all voters run here. */
    Optional<NodeList> nodes() {
        return cluster;
    }

    /**
     * Supplies the voters and their addresses: from the current node list in a cluster, otherwise on loopback,
     * replacing any port that is taken.
     */
    Supplier<Membership> membership() {
        if (cluster.isPresent()) {
            return cluster.get()::membership;
        }
        Set<Integer> chosen = new HashSet<>();
        Membership fixed = new Membership(
                config.origin(),
                IntStream.range(0, here.size())
                        .mapToObj(i -> Membership.peer(
                                here.get(i).id(),
                                Loopback.HOST + ":"
                                        + Loopback.port(
                                                here.get(i).folder(),
                                                config.ports().get(i),
                                                chosen),
                                i == 0 ? PREFERRED : 0))
                        .toList());
        return () -> fixed;
    }

    /**
     * Returns a test for groups that may have committed entries. A cluster node cannot inspect its peers, so it assumes
     * they all have unless it has the bootstrap marker ({@link VoterFolder#founding}).
     *
     * @param stores the local voters' stores
     */
    Predicate<RaftGroupId> begun(Membership membership, Stream<LogStore> stores) {
        if (!alone()) {
            boolean founding =
                    here.stream().allMatch(slot -> Files.exists(slot.folder().founding()));
            return group -> !founding;
        }
        Set<RaftGroupId> begun = here.stream()
                .flatMap(slot -> SideFolder.of(slot.folder()).stream())
                .map(side -> membership.sideGroup(side.name()))
                .filter(group -> begun(group, true))
                .collect(Collectors.toSet());
        if (begun(
                membership.ledgerGroup(),
                stores.anyMatch(store -> store.lastApplied().index() >= 0))) {
            begun.add(membership.ledgerGroup());
        }
        if (begun(
                membership.personsGroup(), here.stream().anyMatch(slot -> PersonKeyMachine.hasBegun(slot.folder())))) {
            begun.add(membership.personsGroup());
        }
        return begun::contains;
    }

    /**
     * A group is established if a voter has applied state or a majority has log entries. If no voter has a vote record,
     * all were restored from a backup and start a new Raft log together.
     */
    private boolean begun(RaftGroupId group, boolean inSomeState) {
        List<GroupMemory> memories =
                here.stream().map(slot -> new GroupMemory(slot.folder(), group)).toList();
        long withEntries = memories.stream()
                .filter(memory -> RaftLogFiles.first(memory.log()).isPresent())
                .count();
        return (inSomeState || withEntries > here.size() / 2)
                && memories.stream().anyMatch(GroupMemory::ofVotes);
    }
}
