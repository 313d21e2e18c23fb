package org.chancery.ledger.raft;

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
import org.chancery.ledger.Cluster.Seat;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.NodeRole;
import org.chancery.ledger.QuorumConfig;
import org.chancery.ledger.Signing;
import org.chancery.ledger.witness.ClusterWitnesses;

/** Creates the data directories of a cluster's nodes; see {@link org.chancery.ledger.Cluster}. */
public final class ClusterFounding {

    private ClusterFounding() {}

    public static boolean isNode(Path data) {
        return Files.exists(ClusterFile.in(data));
    }

    public static boolean isLogOnly(Path data) {
        return ClusterFile.read(data).stream()
                .flatMap(list -> list.having(NodeRole.LOG_ONLY).stream())
                .anyMatch(id -> Files.isDirectory(data.resolve(id)));
    }

    public static void found(String origin, List<Seat> seats, Signing signing) {
        requireNew(seats);
        List<VoterSlot> voters = IntStream.range(0, seats.size())
                .mapToObj(i -> Seats.slot(seats.get(i).data(), "voter-" + (i + 1), "engine"))
                .toList();
        voters.forEach(voter -> voter.folder().create());
        // Once per directory, to write each node's top-level files; the keys are the same.
        SortedMap<Integer, Path> nodes = new TreeMap<>();
        SharedKeys keys = null;
        for (Seat seat : seats) {
            keys = new SharedKeys(config(origin, seat, signing), voters, Optional.empty());
            nodes.put(nodes.size() + 1, seat.data());
        }
        ClusterWitnesses.found(nodes, keys.verifierKey(), Clock.systemUTC());
        ClusterFile file = new ClusterFile(origin, places(seats, voters));
        voters.forEach(voter -> VoterFolder.writeDurably(voter.folder().founding(), new byte[0]));
        seats.forEach(seat -> file.write(seat.data())); // last, since this file marks the directory as a node's
    }

    private static QuorumConfig config(String origin, Seat seat, Signing signing) {
        return new QuorumConfig(origin, seat.data(), List.of(), Duration.ZERO, 0, signing);
    }

    private static List<ClusterFile.Place> places(List<Seat> seats, List<VoterSlot> voters) {
        List<ClusterFile.Place> places = new ArrayList<>();
        for (int i = 0; i < seats.size(); i++) {
            VoterSlot voter = voters.get(i);
            places.add(new ClusterFile.Place(
                    voter.id(),
                    seats.get(i).host(),
                    seats.get(i).port(),
                    MemberKey.in(voter.folder().memberKey(), voter.id()).certificate()));
        }
        return places;
    }

    private static void requireNew(List<Seat> seats) {
        for (Seat seat : seats) {
            try {
                Files.createDirectories(seat.data());
                try (var files = Files.list(seat.data())) {
                    if (files.anyMatch(file -> file.getFileName().toString().startsWith("voter-"))) {
                        throw new LedgerException.Unavailable(
                                seat.data() + " already holds a voter. Nothing was changed; choose new directories", null);
                    }
                }
            } catch (IOException e) {
                throw new LedgerException.Unavailable(seat.data() + " cannot be used: " + e, e);
            }
        }
    }
}
