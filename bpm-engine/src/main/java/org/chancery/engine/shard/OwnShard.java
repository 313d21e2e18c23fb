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

/** The shard that an engine runs: all in which the main one and a further one differ. Thread-safe. */
public final class OwnShard {

    /** Code of the refusal of an application that belongs elsewhere; its details name the {@code shard}. */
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

    /** The main one, with no other one running beside it. */
    public static OwnShard alone(InstantSource clock) {
        return new OwnShard(Shards.MAIN, new ShardCopies(), clock);
    }

    public String name() {
        return name;
    }

    public boolean isMain() {
        return name.equals(Shards.MAIN);
    }

    /** All shards of this node, this one among them once it runs. */
    public ShardCopies copies() {
        return copies;
    }

    /** @throws EngineException.NotCurrent while its engine starts or stops */
    public ShardCopy copy() {
        return copies.of(name);
    }

    /** The version of the schema that a further shard follows; empty for the main one. */
    public Optional<Integer> mainVersion() {
        return isMain() ? Optional.empty() : Optional.of(copies.main().read(VersionInForce::of));
    }

    /** The version of the schema with which its ledger begins. */
    public int firstVersion() {
        return mainVersion().orElse(SchemaVersions.SHIPPED.newest());
    }

    /** Has the last word on the engine's configuration. */
    public void configure(ProcessEngineConfigurationImpl engine) {
        if (!isMain()) {
            engine.setIdGenerator(ShardMarks.ids(name));
            engine.setCustomPreDeployers(List.of(Adoption::refusePersons));
        }
    }

    /** Puts in force here what is in force in the main shard. This node must lead. */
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
     * Runs the transaction that files a case.
     *
     * @throws EngineException.NotPermitted {@link #ELSEWHERE} if the jurisdiction is another shard's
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

    /** @param connection of this shard */
    public Jurisdictions jurisdictions(Connection connection) {
        return isMain() ? Jurisdictions.read(connection) : copies.main().read(Jurisdictions::read);
    }

    /**
     * Jurisdictions change while nothing is being filed. So whoever knows of a shard knows all that was filed for its
     * jurisdictions before it, and a filing that is repeated there opens no second case.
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
