package org.chancery.engine.membership;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.ClusterNodeService;
import org.chancery.engine.gate.ActiveSchemaVersion;
import org.chancery.engine.rowimage.SchemaVersions;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.ClusterMembership;
import org.chancery.ledger.ClusterMembership.Rejection;
import org.chancery.ledger.ClusterMessaging;
import org.chancery.ledger.LedgerException;

/**
 * Activates newer schema versions (ADR 0030). In a cluster, this needs the approval of two administrators, and every
 * node must confirm that it supports the version. A standalone node upgrades automatically, and additional shards
 * follow the main shard.
 */
public final class SchemaUpgrader implements Runnable {

    private static final String TOPIC = "schema";
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
    private static final SchemaVersions VERSIONS = SchemaVersions.BUNDLED;

    private final TransactionRunner transactions;
    private final Clock clock;
    private final Optional<ClusterMessaging> members;
    private final IntSupplier targetVersion;
    private Optional<Runnable> pendingAction = Optional.empty();

    /** @param main supplies the main shard's active version; empty for the main shard itself */
    public SchemaUpgrader(
            TransactionRunner transactions,
            Clock clock,
            Optional<ClusterMessaging> members,
            Supplier<Optional<Integer>> main) {
        this.transactions = transactions;
        this.clock = clock;
        this.members = members;
        this.targetVersion = () -> main.get().orElse(members.isEmpty() ? VERSIONS.latest() : SchemaVersions.FIRST);
        members.ifPresent(SchemaUpgrader::registerHandler);
    }

    /** Answers other nodes' version queries. Log-only nodes do so too, because they may get a database later. */
    public static void registerHandler(ClusterMessaging cluster) {
        cluster.registerHandler(TOPIC, request -> hash(ByteBuffer.wrap(request).getInt()));
    }

    private static byte[] hash(int version) {
        return version > VERSIONS.latest()
                ? new byte[0]
                : VERSIONS.hash(version).getBytes(StandardCharsets.US_ASCII);
    }

    public ClusterNodeService.Version version() {
        return new ClusterNodeService.Version(transactions.run(ActiveSchemaVersion::of), VERSIONS.latest());
    }

    /** Runs the action once the latest version is active: immediately or in a later background run. */
    public synchronized void whenLatestActive(Runnable action) {
        pendingAction = Optional.of(action);
        run();
    }

    /** Performs any automatic upgrade, then runs the action that was waiting for it. */
    @Override
    public synchronized void run() {
        int version = targetVersion.getAsInt();
        if (version > SchemaVersions.FIRST) {
            transactions.run(connection -> {
                upgradeTo(connection, version);
                return version;
            });
        }
        if (pendingAction.isPresent() && version().inForce() == VERSIONS.latest()) {
            try {
                pendingAction.get().run();
            } catch (EngineException.ModelRefused permanent) {
                pendingAction = Optional.empty();
                throw permanent;
            }
            pendingAction = Optional.empty();
        }
    }

    /** Returns the reason why this upgrade cannot be approved now. An unreachable node counts as outdated. */
    Optional<Rejection> validate(int version) {
        int active = version().inForce();
        if (version <= active) {
            return Optional.of(new Rejection("version-active", Map.of("version", String.valueOf(active))));
        }
        ClusterMessaging cluster = members.orElseThrow();
        List<String> behind = version > VERSIONS.latest()
                ? List.of(cluster.self())
                : cluster.membership().nodes().stream()
                        .map(ClusterMembership.Node::id)
                        .filter(node -> !node.equals(cluster.self()) && !supportsVersion(cluster, node, version))
                        .toList();
        return behind.isEmpty()
                ? Optional.empty()
                : Optional.of(new Rejection(
                        "behind", Map.of("version", String.valueOf(version), "nodes", String.join(", ", behind))));
    }

    private static boolean supportsVersion(ClusterMessaging cluster, String node, int version) {
        try {
            byte[] request = ByteBuffer.allocate(Integer.BYTES).putInt(version).array();
            return Arrays.equals(hash(version), cluster.request(node, TOPIC, request, REQUEST_TIMEOUT));
        } catch (LedgerException unreachable) {
            return false;
        }
    }

    /** Activates the version, if needed, making the current transaction a record of kind {@code schema}. */
    void upgradeTo(Connection connection, int version) {
        ActiveSchemaVersion.upgradeTo(connection, version).ifPresent(details -> {
            BusinessTransition changed = new BusinessTransition(ActiveSchemaVersion.CHANGED, clock.instant());
            details.forEach(changed::with);
            CaseEventRecorder.annotate(connection, changed);
        });
    }
}
