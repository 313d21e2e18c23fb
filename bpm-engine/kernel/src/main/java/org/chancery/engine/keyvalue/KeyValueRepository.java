package org.chancery.engine.keyvalue;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.bundle.KeyValueStore;
import org.chancery.engine.spi.sql.Jdbc;

/**
 * Stores the maps and counters of {@link KeyValueStore} in two tables, in the current transaction. Every write uses the primary key and plain
 * values, so its row image can be derived from its parameters.
 *
 * @param connection the transaction's connection; not committed or closed by this class
 */
public record KeyValueRepository(Connection connection) implements KeyValueStore {

    /** Creates the tables at genesis, on both H2 and PostgreSQL. */
    public static final List<String> DDL = List.of(
            "create table CH_REGISTER (REGISTER_ varchar(64) not null, KEY_ varchar(255) not null,"
                    + " VALUE_ varchar(1000) not null, primary key (REGISTER_, KEY_))",
            "create table CH_COUNTER (NAME_ varchar(255) not null, VALUE_ bigint not null, primary key (NAME_))",
            // Locked before a counter is created, because a row that does not exist yet cannot be locked.
            "insert into CH_COUNTER (NAME_, VALUE_) values ('', 0)");

    private static final String LOCK_COUNTER = "select VALUE_ from CH_COUNTER where NAME_ = ? for update";
    private static final String INTEGRITY_VIOLATION = "23";

    @Override
    public Optional<String> find(String register, String key) {
        return queryValue("select VALUE_ from CH_REGISTER where REGISTER_ = ? and KEY_ = ?", register, key);
    }

    @Override
    public boolean putIfAbsent(String register, String key, String value) {
        checkKeyLength(key);
        if (find(register, key).isPresent()) {
            return false;
        }
        update("insert into CH_REGISTER (REGISTER_, KEY_, VALUE_) values (?, ?, ?)", register, key, value);
        return true;
    }

    /** Returns all entries by key. For small registers only. */
    public SortedMap<String, String> findAll(String register) {
        SortedMap<String, String> entries = new TreeMap<>();
        String sql = "select KEY_, VALUE_ from CH_REGISTER where REGISTER_ = ?";
        Jdbc.query(connection, sql, row -> entries.put(row.getString(1), row.getString(2)), register);
        return entries;
    }

    /** Replaces the value of an entry, which locks its row. */
    public void replace(String register, String key, String value) {
        update("update CH_REGISTER set VALUE_ = ? where REGISTER_ = ? and KEY_ = ?", value, register, key);
    }

    /** @return false if there is no such entry */
    public boolean remove(String register, String key) {
        return update("delete from CH_REGISTER where REGISTER_ = ? and KEY_ = ?", register, key) > 0;
    }

    @Override
    public long current(String counter) {
        return queryValue("select VALUE_ from CH_COUNTER where NAME_ = ?", counter)
                .map(Long::parseLong)
                .orElse(0L);
    }

    @Override
    public long next(String counter) {
        checkKeyLength(counter);
        Optional<String> last = queryValue(LOCK_COUNTER, counter);
        if (last.isEmpty()) {
            queryValue(LOCK_COUNTER, "");
            last = queryValue(LOCK_COUNTER, counter);
        }
        if (last.isEmpty()) {
            update("insert into CH_COUNTER (NAME_, VALUE_) values (?, ?)", counter, 1L);
            return 1;
        }
        long next = Long.parseLong(last.get()) + 1;
        update("update CH_COUNTER set VALUE_ = ? where NAME_ = ?", next, counter);
        return next;
    }

    private static void checkKeyLength(String key) {
        if (key.length() > MAX_KEY_LENGTH) {
            throw new IllegalArgumentException(
                    "a key of " + key.length() + " characters exceeds the maximum of " + MAX_KEY_LENGTH);
        }
    }

    private Optional<String> queryValue(String sql, Object... values) {
        try (PreparedStatement statement = Jdbc.prepare(connection, sql, values);
                ResultSet row = statement.executeQuery()) {
            return row.next() ? Optional.of(row.getString(1)) : Optional.empty();
        } catch (SQLTimeoutException e) {
            throw new EngineException.NotCurrent(e); // too much contention on the counter
        } catch (SQLException e) {
            throw Jdbc.translate(e);
        }
    }

    private int update(String sql, Object... values) {
        try (PreparedStatement statement = Jdbc.prepare(connection, sql, values)) {
            return statement.executeUpdate();
        } catch (SQLException e) {
            if (String.valueOf(e.getSQLState()).startsWith(INTEGRITY_VIOLATION)) {
                throw new EngineException.NotCurrent(e); // the same key was inserted concurrently
            }
            throw Jdbc.translate(e);
        }
    }
}
