package org.chancery.ledger.raft;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import org.chancery.ledger.Cluster;
import org.chancery.ledger.Committed;
import org.chancery.ledger.Entry;
import org.chancery.ledger.Joining;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.QuorumConfig;
import org.chancery.ledger.Signing;
import org.chancery.ledger.TrialPorts;

/** In-process cluster nodes, named {@code voter-1} onwards, each with its own directory. */
final class LocalNodes implements AutoCloseable {

    private final String origin;
    private final Path temp;
    private final Function<String, RaftSettings> settings;
    private final Map<String, LocalGroup> running = new ConcurrentSkipListMap<>();

    private LocalNodes(String origin, Path temp, Function<String, RaftSettings> settings) {
        this.settings = settings;
        this.origin = origin;
        this.temp = temp;
    }

    /** Bootstraps a three-node cluster without starting it. */
    static LocalNodes found(String origin, Path temp) {
        return found(origin, temp, node -> new RaftSettings(50));
    }

    static LocalNodes found(String origin, Path temp, Function<String, RaftSettings> settings) {
        LocalNodes nodes = new LocalNodes(origin, temp, settings);
        List<Cluster.Seat> seats = new ArrayList<>();
        for (int node = 1; node <= 3; node++) {
            seats.add(new Cluster.Seat(nodes.folder("voter-" + node), "127.0.0.1", TrialPorts.next()));
        }
        Cluster.found(origin, seats, Signing.PLAIN);
        return nodes;
    }

    /** Prepares an additional node. The membership change must still be approved. */
    Joining join(String node) {
        return Cluster.join(folder(node), ClusterFile.in(folder("voter-1")), "127.0.0.1", TrialPorts.next());
    }

    Path folder(String node) {
        return temp.resolve(node);
    }

    QuorumConfig config(String node) {
        return new QuorumConfig(origin, folder(node), List.of(), Duration.ofSeconds(4), 0);
    }

    void start(String... nodes) {
        start(this::config, nodes);
    }

    void start(Function<String, QuorumConfig> config, String... nodes) {
        List<CompletableFuture<Void>> starting = new ArrayList<>();
        for (String node : nodes) {
            starting.add(CompletableFuture.runAsync(
                    () -> running.put(
                            node, LocalGroup.start(config.apply(node), settings.apply(node), Clock.systemUTC())),
                    Thread::startVirtualThread));
        }
        try {
            starting.forEach(CompletableFuture::join);
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException refusal ? refusal : e;
        }
    }

    void stop(String node) {
        running.remove(node).close();
    }

    /** Returns the running nodes by name. A node removed from the map is not closed with the fixture. */
    Map<String, LocalGroup> running() {
        return running;
    }

    LocalGroup get(String node) {
        return running.get(node);
    }

    Ledger ledger(String node) {
        return running.get(node).ledger();
    }

    String leader() {
        Records.await(
                "a leader that can write both groups",
                () -> running.values().stream()
                        .anyMatch(node -> node.ledger().writableTerm().isPresent()
                                && node.ledger().status().personKeys()));
        return running.entrySet().stream()
                .filter(node -> node.getValue().ledger().writableTerm().isPresent())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseGet(this::leader);
    }

    /** Appends through the leader, retrying on the next leader if it fails. */
    Committed append(Entry entry) {
        return Records.surely(() -> {
            Ledger leading = ledger(leader());
            return leading.append(entry, leading.writableTerm().orElse(0L));
        });
    }

    /** Appends this many records, each through the current leader. */
    void append(int records) {
        for (int i = 0; i < records; i++) {
            append(Records.of(UUID.randomUUID()));
        }
    }

    /** Looks up a subject key on this node. Retries, because the lookup needs a leader. */
    Optional<byte[]> key(String node, String person) {
        return Records.surely(() -> get(node).personKeys().find(person));
    }

    void awaitEqualHeads() {
        Records.await(
                "equal heads",
                () -> running.values().stream()
                                .map(node -> node.ledger().head())
                                .distinct()
                                .count()
                        == 1);
    }

    @Override
    public void close() {
        running.values().forEach(LocalGroup::close);
    }
}
