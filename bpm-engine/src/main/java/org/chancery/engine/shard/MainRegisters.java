package org.chancery.engine.shard;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.EngineException;
import org.chancery.engine.Registers;
import org.chancery.engine.casefile.CaseFile;
import org.chancery.engine.casefile.CaseTable;
import org.chancery.engine.gate.Digests;
import org.chancery.engine.register.RegisterTables;

/**
 * The registers shared by all shards, in a main shard transaction. An entry from a case in another shard starts as a
 * reservation, because that case's transaction may still fail. Others see the key as taken, unless the case ends
 * without committing the entry.
 */
final class MainRegisters implements Registers {

    private static final String HOLDERS = "shard-reserved";
    private static final String BETWEEN = "/";

    private final RegisterTables rows;
    private final ShardCopies copies;
    private final Optional<String> asker;

    /** @param asker a case in another shard that has no local entry for the key; empty for a main shard case */
    MainRegisters(Connection main, ShardCopies copies, Optional<Registry.Holder> asker) {
        this.rows = new RegisterTables(main);
        this.copies = copies;
        this.asker = asker.map(holder -> holder.shard() + BETWEEN + holder.filing());
    }

    /** Hashes several parts into one key, since each part may already have the maximum length. */
    static String keyOf(Object... parts) {
        return Digests.hash(Stream.of(parts)
                .map(Object::toString)
                .collect(Collectors.joining("\0"))
                .getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Optional<String> find(String register, String key) {
        return rows.find(register, key).filter(value -> stands(register, key));
    }

    /** Returns whether exactly this entry is reserved for the requester. */
    boolean isReserved(String register, String key, String value) {
        return rows.find(HOLDERS, keyOf(register, key)).equals(asker)
                && rows.find(register, key).equals(Optional.of(value));
    }

    private boolean stands(String register, String key) {
        Optional<String> holder = rows.find(HOLDERS, keyOf(register, key));
        return holder.isEmpty() || !holder.equals(asker) && !isAbandoned(holder.get(), register, key);
    }

    /** Safe on a lagging replica, because a case's entries always precede its end. */
    private boolean isAbandoned(String holder, String register, String key) {
        String[] shardAndFiling = holder.split(BETWEEN);
        return copies.confirms(
                shardAndFiling[0],
                there -> hasEnded(there, shardAndFiling[1])
                        && new RegisterTables(there).find(register, key).isEmpty());
    }

    private static boolean hasEnded(Connection shard, String filing) {
        return new CaseTable(shard)
                .byIdempotencyKey(filing)
                .flatMap(CaseFile::endedAt)
                .isPresent();
    }

    @Override
    public boolean enter(String register, String key, String value) {
        if (!rows.enter(register, key, value)) {
            if (stands(register, key)) {
                return false;
            }
            rows.replace(register, key, value); // locks the row against a concurrent takeover
            if (stands(register, key)) {
                throw new EngineException.NotCurrent(null);
            }
            rows.remove(HOLDERS, keyOf(register, key));
        }
        asker.ifPresent(holder -> rows.enter(HOLDERS, keyOf(register, key), holder));
        return true;
    }

    @Override
    public long drawn(String counter) {
        return rows.drawn(counter);
    }

    @Override
    public long next(String counter) {
        return rows.next(counter);
    }
}
