package org.chancery.engine.replay;

import org.chancery.engine.image.SchemaModules;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.engine.gate.CaseNames;
import org.chancery.engine.gate.HeldLeaves;
import org.chancery.engine.gate.LeafMarks;
import org.chancery.engine.h2.H2Pool;
import org.chancery.engine.image.RowImage;
import org.chancery.engine.image.Schema;
import org.chancery.engine.image.SchemaVersions;
import org.chancery.engine.image.SqlScript;
import org.chancery.engine.image.Table;
import org.chancery.engine.register.RegisterTables;

/**
 * Creates the schema: Operaton's scripts for the database product, then Chancery's tables. It bypasses the gate and
 * runs at genesis and for every rebuild. The initial rows are recorded once, in the genesis record.
 */
public final class SchemaScripts {

    private static final List<String> PARTS = List.of(
            "engine", "history", "identity", "case.engine", "case.history", "decision.engine", "decision.history");

    private static final String OPERATON = "org/operaton/bpm/engine/db/create/";

    /** Expected fingerprints, by the DDL of Chancery's tables. */
    private static final Map<List<String>, byte[]> FINGERPRINTS = new ConcurrentHashMap<>();

    /** The statements that create Operaton's tables in the first schema version, by database product. */
    private static final Map<String, List<String>> OPERATON_STATEMENTS = new ConcurrentHashMap<>();

    private final List<String> ownTables;

    /** Installs the standard tables. */
    public SchemaScripts() {
        this(List.of());
    }

    /** @param moreTables portable DDL for additional gated tables */
    SchemaScripts(List<String> moreTables) {
        List<String> statements = new ArrayList<>(SchemaModules.statements(SchemaVersions.FIRST).orElseThrow());
        statements.addAll(RegisterTables.DDL);
        statements.addAll(CaseNames.DDL);
        statements.addAll(moreTables);
        ownTables = List.copyOf(statements);
    }

    /** Returns whether the schema is complete. The marker tables are created last. */
    static boolean exists(Connection connection) throws SQLException {
        return has(connection, "CH_LEAF_CASE");
    }

    static boolean has(Connection connection, String table) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement("select count(*) from information_schema.tables"
                        + " where table_schema = current_schema and upper(table_name) = '" + table + "'");
                ResultSet row = query.executeQuery()) {
            return row.next() && row.getLong(1) == 1;
        }
    }

    /** Creates every table in an empty database. */
    public void create(Connection connection) throws SQLException {
        create(connection, SchemaVersions.SHIPPED.newest());
    }

    /** Creates the schema only up to the given version, as an older release would. */
    void create(Connection connection, int version) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName().toLowerCase(Locale.ROOT);
        String name = product.equals("postgresql") ? "postgres" : "h2";
        try (Statement statement = connection.createStatement()) {
            if (name.equals("postgres")) {
                statement.execute("set local synchronous_commit = on"); // replay cannot recreate tables
            }
            for (String sql : OPERATON_STATEMENTS.computeIfAbsent(name, SchemaScripts::ofOperaton)) {
                statement.execute(sql);
            }
            for (String sql : ownTables) {
                statement.execute(sql);
            }
            for (String sql : LeafMarks.DDL) {
                statement.execute(sql);
            }
        }
        SchemaChanges.make(connection, version);
    }

    /**
     * Row images identify tables and columns by number, so a node with a different schema would write records that no
     * other node can read.
     */
    void requireOwn(Connection connection) throws SQLException {
        if (!FINGERPRINTS.containsKey(ownTables)) {
            try (HikariDataSource scratch = H2Pool.scratch();
                    Connection fresh = scratch.getConnection()) {
                create(fresh);
                FINGERPRINTS.put(ownTables, Schema.load(fresh).fingerprint());
            }
        }
        if (!Arrays.equals(FINGERPRINTS.get(ownTables), Schema.load(connection).fingerprint())) {
            throw new SQLException("its tables do not match this version of Chancery; use an empty"
                    + " database, which is rebuilt from the ledger");
        }
    }

    /** Returns every row as an insert image. */
    static List<RowImage> rows(Connection connection, Schema schema) throws SQLException {
        List<RowImage> images = new ArrayList<>();
        for (Table table : schema.tables()) {
            TableRows.read(
                    connection,
                    table,
                    (key, row) ->
                            images.add(new RowImage(table, RowImage.Change.INSERT, key, table.everyColumn(), row)));
        }
        return images;
    }

    /** Loads the applied leaves. A database without the first leaf is incomplete, and is cleared. */
    static HeldLeaves held(Connection connection, Schema schema) throws SQLException {
        HeldLeaves held = HeldLeaves.load(connection);
        if (held.has(0)) {
            return held;
        }
        empty(connection, schema);
        return new HeldLeaves();
    }

    /** Removes every row, so that the genesis record can be applied. */
    static void empty(Connection connection, Schema schema) throws SQLException {
        try (ForeignKeys lifted = ForeignKeys.lift(connection)) {
            delete(connection, schema);
            lifted.restore();
            connection.commit();
        }
    }

    /** Deletes all rows in the current transaction. Foreign keys must be suspended. */
    static void delete(Connection connection, Schema schema) throws SQLException {
        List<String> tables =
                new ArrayList<>(schema.tables().stream().map(Table::name).toList());
        tables.add("CH_LEAF");
        tables.add("CH_LEAF_CASE");
        try (Statement statement = connection.createStatement()) {
            if (ForeignKeys.areTransactional(
                    connection)) { // PostgreSQL's truncate is fast at any size, and transactional
                statement.execute("truncate " + String.join(", ", tables));
                return;
            }
            for (String table : tables) {
                statement.executeUpdate("delete from " + table);
            }
        }
    }

    private static List<String> ofOperaton(String product) {
        return SchemaVersions.SHIPPED.asAtFirst(PARTS.stream()
                .flatMap(part -> script(OPERATON + "activiti." + product + ".create." + part + ".sql").stream())
                .toList());
    }

    /** Returns the statements of a script; empty if it does not exist. */
    private static List<String> script(String path) {
        return SqlScript.read(path).orElse(List.of());
    }
}
