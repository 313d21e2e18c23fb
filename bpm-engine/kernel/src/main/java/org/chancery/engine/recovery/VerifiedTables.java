package org.chancery.engine.recovery;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.chancery.engine.h2.H2ConnectionPool;
import org.chancery.engine.h2.H2ConnectionPool.Versions;

/**
 * Remembers which tables have matched the ledger, so that a scan can skip those that have changed on neither side since.
 * This needs embedded H2: a PostgreSQL server's counters can be bypassed. Not thread-safe.
 */
final class VerifiedTables {

    private record Version(long rows, String ledgerHash) {}

    private final Map<String, Version> verified = new HashMap<>();
    private final Map<String, Version> current = new HashMap<>();
    private Optional<Long> schema = Optional.empty();
    private boolean schemaVerified;

    /** Call it before each scan opens its first snapshot, so that a later change has another version. */
    void refresh(DataSource database, LedgerStateStore ledger) throws SQLException {
        Optional<Versions> live = database instanceof H2ConnectionPool h2 ? h2.readVersions() : Optional.empty();
        if (live.isEmpty() || !live.map(Versions::schema).equals(schema)) {
            verified.clear();
            schemaVerified = false;
        }
        schema = live.map(Versions::schema);
        current.clear();
        Map<String, String> hashes = ledger.hash().tables();
        live.ifPresent(versions -> versions.tables()
                .forEach((table, rows) -> current.put(table, new Version(rows, hashes.getOrDefault(table, "")))));
    }

    boolean contains(String table) {
        return verified.containsKey(table) && verified.get(table).equals(current.get(table));
    }

    void add(String table) {
        if (current.containsKey(table)) {
            verified.put(table, current.get(table));
        }
    }

    boolean containsSchema() {
        return schemaVerified;
    }

    void addSchema() {
        schemaVerified = true;
    }
}
