package org.chancery.ledger.raft.group;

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
import org.chancery.ledger.AppendResult;
import org.chancery.ledger.Ledger;
import org.chancery.ledger.LedgerEntry;
import org.chancery.ledger.LedgerNodeConfig;
import org.chancery.ledger.PortAllocator;
import org.chancery.ledger.SigningConfig;
import org.chancery.ledger.log.KeystoreSecret;
import org.chancery.ledger.raft.cluster.ClusterSetup;
import org.chancery.ledger.raft.cluster.PendingJoin;
import org.chancery.ledger.raft.consensus.RaftSettings;
import org.chancery.ledger.raft.membership.ClusterFile;

/** In-process cluster nodes, named {@code voter-1} onwards, each with its own directory. */
public final class LedgerClusterFixture implements AutoCloseable {

    private final String origin;
    private final Path temp;
    private final Function<String, RaftSettings> settings;
    private final Map<String, LocalVoterGroup> running = new ConcurrentSkipListMap<>();

    private LedgerClusterFixture(String origin, Path temp, Function<String, RaftSettings> settings) {
        this.settings = settings;
        this.origin = origin;
        this.temp = temp;
    }

    /** Bootstraps a three-node cluster without starting it. */
    public static LedgerClusterFixture bootstrap(String origin, Path temp) {
        return bootstrap(origin, temp, node -> new RaftSettings(50));
    }

    public static LedgerClusterFixture bootstrap(String origin, Path temp, Function<String, RaftSettings> settings) {
        LedgerClusterFixture nodes = new LedgerClusterFixture(origin, temp, settings);
        KeystoreSecret.of("the secret that all these nodes share").applyTo(temp);
        List<ClusterSetup.NodeSpec> specs = new ArrayList<>();
        for (int node = 1; node <= 3; node++) {
            specs.add(new ClusterSetup.NodeSpec(nodes.directory("voter-" + node), "127.0.0.1", PortAllocator.next()));
        }
        ClusterSetup.bootstrap(origin, specs, SigningConfig.ED25519_ONLY);
        return nodes;
    }

    /** Prepares an additional node. The membership change must still be approved. */
    public PendingJoin join(String node) {
        return ClusterSetup.join(
                directory(node), ClusterFile.pathIn(directory("voter-1")), "127.0.0.1", PortAllocator.next());
    }

    public Path directory(String node) {
        return temp.resolve(node);
    }

    public LedgerNodeConfig config(String node) {
        return new LedgerNodeConfig(origin, directory(node), List.of(), Duration.ofSeconds(4), 0);
    }

    public void start(String... nodes) {
        start(this::config, nodes);
    }

    public void start(Function<String, LedgerNodeConfig> config, String... nodes) {
        List<CompletableFuture<Void>> starting = new ArrayList<>();
        for (String node : nodes) {
            starting.add(CompletableFuture.runAsync(
                    () -> running.put(
                            node, LocalVoterGroup.start(config.apply(node), settings.apply(node), Clock.systemUTC())),
                    Thread::startVirtualThread));
        }
        try {
            starting.forEach(CompletableFuture::join);
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    public void stop(String node) {
        running.remove(node).close();
    }

    /** Returns the running nodes by name. A node removed from the map is not closed with the fixture. */
    public Map<String, LocalVoterGroup> running() {
        return running;
    }

    public LocalVoterGroup get(String node) {
        return running.get(node);
    }

    public Ledger ledger(String node) {
        return running.get(node).ledger();
    }

    public String leader() {
        VoterGroupFixture.await(
                "a leader that can write both groups",
                () -> running.values().stream()
                        .anyMatch(node -> node.ledger().writableTerm().isPresent()
                                && node.ledger().status().subjectKeyQuorum()));
        return running.entrySet().stream()
                .filter(node -> node.getValue().ledger().writableTerm().isPresent())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseGet(this::leader);
    }

    /** Appends through the leader, retrying on the next leader if it fails. */
    public AppendResult append(LedgerEntry entry) {
        return VoterGroupFixture.retry(() -> {
            Ledger leading = ledger(leader());
            return leading.append(entry, leading.writableTerm().orElse(0L));
        });
    }

    /** Appends this many records, each through the current leader. */
    public void append(int records) {
        for (int i = 0; i < records; i++) {
            append(VoterGroupFixture.entry(UUID.randomUUID()));
        }
    }

    /** Looks up a subject key on this node. Retries, because the lookup needs a leader. */
    public Optional<byte[]> findSubjectKey(String node, String subject) {
        return VoterGroupFixture.retry(() -> get(node).subjectKeys().find(subject));
    }

    public void awaitEqualHeads() {
        VoterGroupFixture.await(
                "equal heads",
                () -> running.values().stream()
                                .map(node -> node.ledger().head())
                                .distinct()
                                .count()
                        == 1);
    }

    @Override
    public void close() {
        running.values().forEach(LocalVoterGroup::close);
    }
}
