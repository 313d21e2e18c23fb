package org.chancery.engine.shard;

import java.sql.Connection;
import java.util.Optional;
import java.util.function.Function;
import org.chancery.engine.EngineException;
import org.chancery.engine.Registers;
import org.chancery.engine.register.RegisterTables;

/**
 * The registers shared by all shards, in an additional shard's transaction. Keys and numbers are unique across shards.
 * The main shard records a reservation first, and this shard then marks it as used. A retried transaction therefore
 * finds its key still available and gets the same number.
 */
final class ReservingRegisters implements Registers {

    private final RegisterTables used;
    private final ShardCopies copies;
    private final Registry.Holder holder;

    ReservingRegisters(Connection connection, ShardCopies copies, Registry.Holder holder) {
        this.used = new RegisterTables(connection);
        this.copies = copies;
        this.holder = holder;
    }

    @Override
    public Optional<String> find(String register, String key) {
        return used.find(register, key).or(() -> ofAll(registers -> registers.find(register, key)));
    }

    @Override
    public long drawn(String counter) {
        return ofAll(registers -> registers.drawn(counter));
    }

    private <T> T ofAll(Function<Registers, T> question) {
        return copies.main().read(main -> question.apply(new MainRegisters(main, copies, Optional.of(holder))));
    }

    @Override
    public boolean enter(String register, String key, String value) {
        if (find(register, key).isPresent() || !used.enter(register, key, value)) {
            return false;
        }
        if (!Beforehand.get(() -> copies.main().registry().reserve(holder, register, key, value))) {
            throw new EngineException.NotCurrent(null); // the same key was reserved concurrently
        }
        return true;
    }

    @Override
    public long next(String counter) {
        for (int nth = 1; ; nth++) {
            String ticket = MainRegisters.keyOf(counter, holder.shard(), holder.filing(), nth);
            if (used.enter(RegistryDesk.DRAWN, ticket, "used")) {
                return Beforehand.get(() -> copies.main().registry().draw(holder, counter, ticket));
            }
        }
    }
}
