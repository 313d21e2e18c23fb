package org.chancery.engine.shard;

import java.sql.Connection;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.bundle.KeyValueStore;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.gate.ActiveSchemaVersion;
import org.chancery.engine.rowimage.SchemaModules;
import org.chancery.engine.spi.disclosure.DisclosureGate;
import org.chancery.engine.spi.shard.LocalShard;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/** The shard that an engine runs. Encapsulates all differences between the main and additional shards. Thread-safe. */
public final class ShardContext implements LocalShard {

    /** The error code for an application that belongs to another shard, named in the {@code shard} detail. */
    public static final String WRONG_SHARD = "case.other-shard";

    private final String name;
    private final LocalShardReplicas replicas;
    private final Optional<DeploymentReplicator> replicator;
    private final ReadWriteLock submissionLock = new ReentrantReadWriteLock();
    private final DisclosureGate disclosures = new DisclosureGate();

    public ShardContext(String name, LocalShardReplicas replicas, InstantSource clock) {
        this.name = name;
        this.replicas = replicas;
        this.replicator = isMain() ? Optional.empty() : Optional.of(new DeploymentReplicator(name, replicas, clock));
    }

    /** Creates a main shard without additional shards. */
    public static ShardContext standalone(InstantSource clock) {
        return new ShardContext(ShardRegistry.MAIN, new LocalShardReplicas(), clock);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean isMain() {
        return name.equals(ShardRegistry.MAIN);
    }

    @Override
    public DisclosureGate disclosures() {
        return disclosures;
    }

    /** Returns all shard replicas on this node, including this one once it runs. */
    public LocalShardReplicas replicas() {
        return replicas;
    }

    @Override
    public ShardReplica replica() {
        return replicas.require(name);
    }

    @Override
    public ShardReplica replica(String shard) {
        return replicas.require(shard);
    }

    @Override
    public ShardReplica main() {
        return replicas.main();
    }

    @Override
    public Set<String> additionalShards() {
        return main().read(JurisdictionMap::read).byShard().keySet();
    }

    /** Returns the main shard's schema versions, which additional shards follow; empty for the main shard. */
    public Optional<Map<String, Integer>> mainVersions() {
        return isMain() ? Optional.empty() : Optional.of(replicas.main().read(ActiveSchemaVersion::all));
    }

    /** Returns the modules and schema versions with which this shard's ledger starts. */
    public Map<String, Integer> initialVersions() {
        return mainVersions().orElseGet(SchemaModules::latestVersions);
    }

    /** Applies shard-specific engine settings. Must be called last. */
    public void configure(ProcessEngineConfigurationImpl engine) {
        if (!isMain()) {
            engine.setIdGenerator(ShardIdScheme.idGenerator(name));
            engine.setCustomPreDeployers(List.of(DeploymentReplicator::rejectUserDeployment));
        }
    }

    @Override
    public void replicateModels() {
        replicator.ifPresent(DeploymentReplicator::catchUp);
    }

    /** @param submission see {@link ShardCoordinator.Holder} */
    public KeyValueStore registers(Connection connection, Supplier<String> submission) {
        return isMain()
                ? new MainShardKeyValueStore(connection, replicas, Optional.empty())
                : new ReservingKeyValueStore(connection, replicas, new ShardCoordinator.Holder(name, submission.get()));
    }

    /**
     * Runs the transaction that submits a case, and repeats it if it loses a lock conflict.
     *
     * @throws EngineException.NotPermitted with {@link #WRONG_SHARD} if another shard owns the jurisdiction
     */
    public <T> T submit(TransactionRunner transactions, String jurisdiction, Function<Connection, T> submission) {
        return withLock(
                submissionLock.readLock(),
                () -> transactions.runWithRetry(connection -> {
                    String owner = jurisdictions(connection).owner(jurisdiction);
                    if (!owner.equals(name)) {
                        throw new EngineException.NotPermitted(WRONG_SHARD, Map.of("shard", owner));
                    }
                    return submission.apply(connection);
                }));
    }

    /** @param connection a connection to this shard */
    public JurisdictionMap jurisdictions(Connection connection) {
        return isMain() ? JurisdictionMap.read(connection) : replicas.main().read(JurisdictionMap::read);
    }

    /**
     * Changes jurisdictions while no submission is running. A node that sees a new shard therefore also sees all
     * earlier submissions for its jurisdictions, so a retry cannot create a duplicate case.
     */
    public <T> T withSubmissionsPaused(Supplier<T> change) {
        return withLock(submissionLock.writeLock(), change);
    }

    private static <T> T withLock(Lock lock, Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }
}
