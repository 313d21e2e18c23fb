package org.chancery.engine.shard;

import java.sql.Connection;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.InvalidInput;
import org.chancery.engine.api.bundle.KeyValueStore;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.keyvalue.KeyValueRepository;
import org.chancery.engine.resolution.ResolutionRepository;
import org.chancery.engine.spi.cases.CaseEventRecorder;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.SideLedgerService;

/** Implements {@link ShardCoordinator} on the leader of the main shard. Its records have no case. */
public final class DefaultShardCoordinator implements ShardCoordinator {

    /** The register of all side ledger names, including shards. */
    public static final String LEDGERS = "side-ledger";

    /** The register of numbers allocated to additional shards, by ticket. */
    static final String ALLOCATIONS = "shard-drawn";

    private final TransactionRunner transactions;
    private final SideLedgerService ledgers;
    private final ShardContext shard;
    private final InstantSource clock;

    public DefaultShardCoordinator(
            TransactionRunner transactions, SideLedgerService ledgers, ShardContext shard, InstantSource clock) {
        this.transactions = transactions;
        this.ledgers = ledgers;
        this.shard = shard;
        this.clock = clock;
    }

    @Override
    public void addShard(Actor administrator, String name, Set<String> jurisdictions) {
        List<String> codes = jurisdictions.stream().sorted().toList();
        if (transactions.run(connection -> isNew(connection, name, codes))) {
            BusinessTransition added = addedTransition(name).with("jurisdictions", codes);
            shard.withSubmissionsPaused(
                    () -> transactions.runAs(administrator, tx -> register(tx, name, codes, added)));
        }
    }

    private static boolean register(Connection connection, String name, List<String> codes, BusinessTransition added) {
        boolean first = isNew(connection, name, codes);
        if (first) {
            new ResolutionRepository(connection).use(ResolutionRepository.describeShard(codes));
            new KeyValueRepository(connection).putIfAbsent(LEDGERS, name, "added");
            JurisdictionMap.assign(connection, name, codes);
            CaseEventRecorder.annotate(connection, added);
        }
        return first;
    }

    /** @throws InvalidInput if the shard does not exist with these codes and cannot be created */
    private static boolean isNew(Connection connection, String name, List<String> codes) {
        JurisdictionMap current = JurisdictionMap.read(connection);
        if (codes.equals(current.byShard().get(name))) {
            return false;
        }
        if (!name.matches(ShardRegistry.NAME_PATTERN)) {
            throw invalidName("shards.name");
        }
        if (name.equals(ShardRegistry.MAIN)
                || new KeyValueRepository(connection).find(LEDGERS, name).isPresent()) {
            throw invalidName("shards.name-taken");
        }
        current.requireUnassigned(codes);
        new ResolutionRepository(connection).require(ResolutionRepository.describeShard(codes));
        return true;
    }

    private BusinessTransition addedTransition(String name) {
        BusinessTransition added = new BusinessTransition(SideLedgerService.ADDED, clock.instant()).publish();
        try {
            ledgers.addShardFields(name).forEach(added::with);
        } catch (IllegalArgumentException e) {
            throw invalidName("shards.name-taken");
        } catch (LedgerException.NoQuorum e) {
            throw new EngineException.NotPermitted("shards.all-nodes", Map.of());
        }
        return added.with("role", Actor.Role.ADMINISTRATOR.name());
    }

    private static InvalidInput invalidName(String code) {
        return new InvalidInput("name", code, Map.of());
    }

    @Override
    public boolean reserve(Holder holder, String register, String key, String value) {
        return transactions.run(connection -> {
            MainShardKeyValueStore registers =
                    new MainShardKeyValueStore(connection, shard.replicas(), Optional.of(holder));
            if (registers.isReserved(register, key, value)) {
                return true;
            }
            boolean reserved = registers.putIfAbsent(register, key, value);
            if (reserved) {
                recordReservation(connection, holder);
            }
            return reserved;
        });
    }

    @Override
    public long nextNumber(Holder holder, String counter, String ticket) {
        return transactions.run(connection -> {
            KeyValueRepository rows = new KeyValueRepository(connection);
            return rows.find(ALLOCATIONS, ticket).map(Long::valueOf).orElseGet(() -> {
                long number = rows.next(counter);
                if (!rows.putIfAbsent(ALLOCATIONS, ticket, Long.toString(number))) {
                    throw new EngineException.NotCurrent(null); // a delayed earlier attempt won the race
                }
                recordReservation(connection, holder);
                return number;
            });
        });
    }

    @Override
    public Optional<String> issue(Holder holder, String register, String prefix, String value, String ticket) {
        return transactions.run(
                connection -> { // both calls join this transaction
                    String key = KeyValueStore.numberedKey(prefix, nextNumber(holder, register, ticket));
                    return reserve(holder, register, key, value) ? Optional.of(key) : Optional.empty();
                });
    }

    private void recordReservation(Connection connection, Holder holder) {
        CaseEventRecorder.annotate(
                connection, new BusinessTransition("reserved", clock.instant()).with("shard", holder.shard()));
    }
}
