package org.chancery.engine.recovery;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.engine.gate.AppliedLeafSet;
import org.chancery.engine.gate.CasePseudonymRegistry;
import org.chancery.engine.gate.LeafMarkerRepository;
import org.chancery.engine.h2.H2ConnectionPool;
import org.chancery.engine.keyvalue.KeyValueRepository;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.SchemaModules;
import org.chancery.engine.rowimage.SchemaVersions;
import org.chancery.engine.rowimage.SqlScript;
import org.chancery.engine.rowimage.TableDefinition;

/**
 * Creates the schema: Operaton's scripts for the database product, then Chancery's tables. It bypasses the gate and
 * runs at genesis and for every rebuild. The initial rows are recorded once, in the genesis record.
 */
public final class SchemaInstaller {

    private static final List<String> PARTS = List.of(
            "engine", "history", "identity", "case.engine", "case.history", "decision.engine", "decision.history");

    private static final String OPERATON = "org/operaton/bpm/engine/db/create/";

    /** Expected fingerprints, by the DDL of Chancery's tables. */
    private static final Map<List<String>, byte[]> FINGERPRINTS = new ConcurrentHashMap<>();

    /** The statements that create Operaton's tables in the first schema version, by database product. */
    private static final Map<String, List<String>> OPERATON_STATEMENTS = new ConcurrentHashMap<>();

    private final List<String> ownTables;

    /** Installs the standard tables. */
    public SchemaInstaller() {
        this(List.of());
    }

    /** @param moreTables portable DDL for additional gated tables */
    SchemaInstaller(List<String> moreTables) {
        List<String> statements = new ArrayList<>();
        SchemaModules.builtIn()
                .forEach(module -> statements.addAll(SchemaVersions.of(module).statements(SchemaVersions.FIRST)));
        statements.addAll(KeyValueRepository.DDL);
        statements.addAll(CasePseudonymRegistry.DDL);
        statements.addAll(moreTables);
        ownTables = List.copyOf(statements);
    }

    /** Returns whether the engine's own tables are complete. The marker tables are created last. */
    static boolean exists(Connection connection) throws SQLException {
        return hasTable(connection, "CH_LEAF_CASE");
    }

    static boolean hasTable(Connection connection, String table) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement("select count(*) from information_schema.tables"
                        + " where table_schema = current_schema and upper(table_name) = '" + table + "'");
                ResultSet row = query.executeQuery()) {
            return row.next() && row.getLong(1) == 1;
        }
    }

    /** Creates every table in an empty database. */
    public void create(Connection connection) throws SQLException {
        create(connection, SchemaModules.latestVersions());
    }

    /** Creates the schema only for the given versions of modules, as an older release would. */
    void create(Connection connection, Map<String, Integer> versions) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName().toLowerCase(Locale.ROOT);
        String name = product.equals("postgresql") ? "postgres" : "h2";
        try (Statement statement = connection.createStatement()) {
            if (name.equals("postgres")) {
                statement.execute("set local synchronous_commit = on"); // replay cannot recreate tables
            }
            for (String sql : OPERATON_STATEMENTS.computeIfAbsent(name, SchemaInstaller::operatonStatements)) {
                statement.execute(sql);
            }
            for (String sql : ownTables) {
                statement.execute(sql);
            }
            for (String sql : LeafMarkerRepository.DDL) {
                statement.execute(sql);
            }
        }
        Map<String, Integer> created = new HashMap<>();
        SchemaModules.builtIn().forEach(module -> created.put(module, SchemaVersions.FIRST));
        SchemaMigrator.migrate(connection, created, versions);
    }

    /**
     * Row images identify tables and columns by number, so a node with a different schema would write records that no
     * other node can read.
     */
    void requireExpectedSchema(Connection connection) throws SQLException {
        if (!Arrays.equals(expectedFingerprint(), GatedSchema.load(connection).fingerprint())) {
            throw new SQLException("its tables do not match this version of Chancery; use an empty"
                    + " database, which is rebuilt from the ledger");
        }
    }

    /** Returns the fingerprint of a new schema. The first call in a JVM creates one in memory. */
    public byte[] expectedFingerprint() {
        return FINGERPRINTS
                .computeIfAbsent(ownTables, first -> {
                    try (HikariDataSource scratch = H2ConnectionPool.inMemory();
                            Connection fresh = scratch.getConnection()) {
                        create(fresh);
                        return GatedSchema.load(fresh).fingerprint();
                    } catch (SQLException e) {
                        throw new IllegalStateException("cannot create the schema in memory", e);
                    }
                })
                .clone();
    }

    /** Returns the tables of all installed modules. It creates them in memory, which is slow. */
    public GatedSchema loadInstalledSchema() {
        return inspectInstalledSchema(GatedSchema::load);
    }

    /** Reads something from a database. */
    @FunctionalInterface
    public interface Inspection<T> {
        T read(Connection database) throws SQLException;
    }

    /** Runs an inspection on a new H2 database with the tables of all installed modules. */
    public <T> T inspectInstalledSchema(Inspection<T> inspection) {
        try (HikariDataSource scratch = H2ConnectionPool.inMemory();
                Connection fresh = scratch.getConnection()) {
            create(fresh, SchemaModules.installedVersions());
            return inspection.read(fresh);
        } catch (SQLException e) {
            throw new IllegalStateException("cannot create the schema in memory", e);
        }
    }

    /** Returns every row as an insert image. */
    static List<RowImage> readAllRows(Connection connection, GatedSchema schema) throws SQLException {
        List<RowImage> images = new ArrayList<>();
        for (TableDefinition table : schema.tables()) {
            TableScanner.read(
                    connection,
                    table,
                    (key, row) ->
                            images.add(new RowImage(table, RowImage.Change.INSERT, key, table.columnIndexes(), row)));
        }
        return images;
    }

    /** Loads the applied leaves. A database without the first leaf is incomplete, and is cleared. */
    static AppliedLeafSet loadAppliedOrClear(Connection connection, GatedSchema schema) throws SQLException {
        AppliedLeafSet applied = AppliedLeafSet.load(connection);
        if (applied.contains(0)) {
            return applied;
        }
        clear(connection, schema);
        return new AppliedLeafSet();
    }

    /** Removes every row, so that the genesis record can be applied. */
    static void clear(Connection connection, GatedSchema schema) throws SQLException {
        try (ForeignKeySuspension suspension = ForeignKeySuspension.suspend(connection)) {
            deleteAllRows(connection, schema);
            suspension.restore();
            connection.commit();
        }
    }

    /** Deletes all rows in the current transaction. Foreign keys must be suspended. */
    static void deleteAllRows(Connection connection, GatedSchema schema) throws SQLException {
        List<String> tables = new ArrayList<>(
                schema.tables().stream().map(TableDefinition::name).toList());
        tables.addAll(LeafMarkerRepository.TABLES);
        try (Statement statement = connection.createStatement()) {
            if (ForeignKeySuspension.isTransactional(
                    connection)) { // PostgreSQL's truncate is fast at any size, and transactional
                statement.execute("truncate " + String.join(", ", tables));
                return;
            }
            for (String table : tables) {
                statement.executeUpdate("delete from " + table);
            }
        }
    }

    private static List<String> operatonStatements(String product) {
        return SchemaVersions.of(SchemaModules.CORE)
                .toBaseline(PARTS.stream()
                        .flatMap(part ->
                                SqlScript.read(OPERATON + "activiti." + product + ".create." + part + ".sql").stream())
                        .flatMap(List::stream)
                        .toList());
    }
}
