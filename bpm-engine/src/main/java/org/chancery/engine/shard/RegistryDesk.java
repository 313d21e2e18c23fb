package org.chancery.engine.shard;

import java.sql.Connection;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.chancery.engine.EngineException.InvalidInput;
import org.chancery.engine.Shards;
import org.chancery.engine.casefile.CaseTransitions;
import org.chancery.engine.casefile.Transactions;
import org.chancery.engine.gate.Transition;
import org.chancery.engine.identity.Acting;
import org.chancery.engine.register.RegisterTables;
import org.chancery.ledger.LedgerException;
import org.chancery.ledger.SideLedgers;

/** Implements {@link Registry} on the leader of the main shard. Its records have no case. */
public final class RegistryDesk implements Registry {

    /** The register of all side ledger names, including shards. */
    public static final String LEDGERS = "side-ledger";

    /** The register of numbers allocated to additional shards, by ticket. */
    static final String DRAWN = "shard-drawn";

    private final Transactions transactions;
    private final SideLedgers ledgers;
    private final OwnShard shard;
    private final InstantSource clock;

    public RegistryDesk(Transactions transactions, SideLedgers ledgers, OwnShard shard, InstantSource clock) {
        this.transactions = transactions;
        this.ledgers = ledgers;
        this.shard = shard;
        this.clock = clock;
    }

    @Override
    public void addShard(Actor administrator, String name, Set<String> jurisdictions) {
        if (!administrator.is(Actor.Role.ADMINISTRATOR)) {
            throw new EngineException.NotPermitted("shards.administrators-only", Map.of());
        }
        List<String> codes = jurisdictions.stream().sorted().toList();
        if (transactions.run(connection -> isNew(connection, name, codes))) {
            Transition added = added(name).with("jurisdictions", codes);
            shard.betweenFilings(() ->
                    Acting.as(administrator, () -> transactions.run(on -> enter(on, name, codes, added))));
        }
    }

    private static boolean enter(Connection connection, String name, List<String> codes, Transition added) {
        boolean first = isNew(connection, name, codes);
        if (first) {
            new RegisterTables(connection).enter(LEDGERS, name, "added");
            Jurisdictions.enter(connection, name, codes);
            CaseTransitions.annotate(connection, added);
        }
        return first;
    }

    /** @throws InvalidInput if the shard does not exist with these codes and cannot be created */
    private static boolean isNew(Connection connection, String name, List<String> codes) {
        Jurisdictions now = Jurisdictions.read(connection);
        if (codes.equals(now.byShard().get(name))) {
            return false;
        }
        if (!name.matches(Shards.NAME)) {
            throw invalidName("shards.name");
        }
        if (name.equals(Shards.MAIN)
                || new RegisterTables(connection).find(LEDGERS, name).isPresent()) {
            throw invalidName("shards.name-taken");
        }
        now.requireFree(codes);
        return true;
    }

    private Transition added(String name) {
        Transition added = new Transition(SideLedgers.ADDED, clock.instant());
        try {
            ledgers.toldOfShard(name).forEach(added::with);
        } catch (IllegalArgumentException e) {
            throw invalidName("shards.name-taken");
        } catch (LedgerException.NoQuorum e) {
            throw new EngineException.NotPermitted("shards.all-nodes", Map.of());
        }
        return added.with("role", Actor.Role.ADMINISTRATOR.name());
    }

    private static InvalidInput invalidName(String code) {
        return new InvalidInput(List.of(new InvalidInput.Problem("name", code, Map.of())));
    }

    @Override
    public boolean reserve(Holder holder, String register, String key, String value) {
        return transactions.run(connection -> {
            MainRegisters registers = new MainRegisters(connection, shard.copies(), Optional.of(holder));
            if (registers.isReserved(register, key, value)) {
                return true;
            }
            boolean taken = registers.enter(register, key, value);
            if (taken) {
                tell(connection, holder);
            }
            return taken;
        });
    }

    @Override
    public long draw(Holder holder, String counter, String ticket) {
        return transactions.run(connection -> {
            RegisterTables rows = new RegisterTables(connection);
            return rows.find(DRAWN, ticket).map(Long::valueOf).orElseGet(() -> {
                long number = rows.next(counter);
                if (!rows.enter(DRAWN, ticket, Long.toString(number))) {
                    throw new EngineException.NotCurrent(null); // a delayed earlier attempt won the race
                }
                tell(connection, holder);
                return number;
            });
        });
    }

    private void tell(Connection connection, Holder holder) {
        CaseTransitions.annotate(connection, new Transition("reserved", clock.instant()).with("shard", holder.shard()));
    }
}
