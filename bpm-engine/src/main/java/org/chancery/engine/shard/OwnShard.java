package org.chancery.engine.shard;

import java.sql.Connection;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.chancery.engine.EngineException;
import org.chancery.engine.Registers;
import org.chancery.engine.Shards;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.VersionInForce;
import org.chancery.engine.image.SchemaVersions;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/** The shard that an engine runs. Encapsulates all differences between the main and additional shards. Thread-safe. */
public final class OwnShard {

    /** The error code for an application that belongs to another shard, named in the {@code shard} detail. */
    public static final String ELSEWHERE = "case.other-shard";

    private final String name;
    private final ShardCopies copies;
    private final Optional<Adoption> adoption;
    private final ReadWriteLock filings = new ReentrantReadWriteLock();

    public OwnShard(String name, ShardCopies copies, InstantSource clock) {
        this.name = name;
        this.copies = copies;
        this.adoption = isMain() ? Optional.empty() : Optional.of(new Adoption(name, copies, clock));
    }

    /** Creates a main shard without additional shards. */
    public static OwnShard alone(InstantSource clock) {
        return new OwnShard(Shards.MAIN, new ShardCopies(), clock);
    }

    public String name() {
        return name;
    }

    public boolean isMain() {
        return name.equals(Shards.MAIN);
    }

    /** Returns all shard replicas on this node, including this one once it runs. */
    public ShardCopies copies() {
        return copies;
    }

    /** @throws EngineException.NotCurrent while the engine is starting or stopping */
    public ShardCopy copy() {
        return copies.of(name);
    }

    /** Returns the main shard's schema version, which additional shards follow; empty for the main shard. */
    public Optional<Integer> mainVersion() {
        return isMain() ? Optional.empty() : Optional.of(copies.main().read(VersionInForce::of));
    }

    /** Returns the schema version with which this shard's ledger starts. */
    public int firstVersion() {
        return mainVersion().orElse(SchemaVersions.SHIPPED.newest());
    }

    /** Applies shard-specific engine settings. Must be called last. */
    public void configure(ProcessEngineConfigurationImpl engine) {
        if (!isMain()) {
            engine.setIdGenerator(ShardMarks.ids(name));
            engine.setCustomPreDeployers(List.of(Adoption::refusePersons));
        }
    }

    /** Deploys the main shard's models in this shard. This node must be the leader. */
    public void adoptModels() {
        adoption.ifPresent(Adoption::catchUp);
    }

    /** @param filing see {@link Registry.Holder} */
    public Registers registers(Connection connection, Supplier<String> filing) {
        return isMain()
                ? new MainRegisters(connection, copies, Optional.empty())
                : new ReservingRegisters(connection, copies, new Registry.Holder(name, filing.get()));
    }

    /**
     * Runs the transaction that submits a case.
     *
     * @throws EngineException.NotPermitted with {@link #ELSEWHERE} if another shard owns the jurisdiction
     */
    public <T> T file(Transactions transactions, String jurisdiction, Function<Connection, T> filing) {
        return holding(
                filings.readLock(),
                () -> transactions.run(connection -> {
                    String owner = jurisdictions(connection).owner(jurisdiction);
                    if (!owner.equals(name)) {
                        throw new EngineException.NotPermitted(ELSEWHERE, Map.of("shard", owner));
                    }
                    return filing.apply(connection);
                }));
    }

    /** @param connection a connection to this shard */
    public Jurisdictions jurisdictions(Connection connection) {
        return isMain() ? Jurisdictions.read(connection) : copies.main().read(Jurisdictions::read);
    }

    /**
     * Changes jurisdictions while no submission is running. A node that sees a new shard therefore also sees all
     * earlier submissions for its jurisdictions, so a retry cannot create a duplicate case.
     */
    public <T> T betweenFilings(Supplier<T> change) {
        return holding(filings.writeLock(), change);
    }

    private static <T> T holding(Lock lock, Supplier<T> act) {
        lock.lock();
        try {
            return act.get();
        } finally {
            lock.unlock();
        }
    }
}
