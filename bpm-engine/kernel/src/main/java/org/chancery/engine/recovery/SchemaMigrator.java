package org.chancery.engine.recovery;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.chancery.engine.gate.ActiveSchemaVersion;
import org.chancery.engine.rowimage.SchemaModules;
import org.chancery.engine.rowimage.SchemaVersions;

/**
 * Creates the tables, columns and indexes of listed features and of later schema versions before the database is used.
 * They stay empty until their version is activated. Installed versions after the first are tracked in an ungated table.
 *
 * <p>This is atomic on PostgreSQL. On H2 it is not, but a crash rolls the file back to when it was opened, and a
 * failure causes a rebuild (ADR 0015).
 */
public final class SchemaMigrator {

    private static final String VERSION_TABLE = "CHANCERY_SCHEMA";

    private SchemaMigrator() {}

    /**
     * Installs all missing versions of the listed modules and commits. Drops the tables of a feature that was taken off
     * the list before it was enabled.
     *
     * @throws StartupException if an enabled feature is not listed; nothing is changed then
     */
    public static void migrate(Connection connection) throws SQLException {
        Map<String, Integer> installed = installedVersions(connection);
        Map<String, Integer> target = SchemaModules.latestVersions();
        for (Map.Entry<String, Integer> module : installed.entrySet()) {
            if (!target.containsKey(module.getKey())) {
                uninstall(connection, module.getKey(), module.getValue());
            }
        }
        migrate(connection, installed, target);
    }

    static void migrate(Connection connection, Map<String, Integer> installed, Map<String, Integer> target)
            throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String module : target.keySet()) {
                for (int version = installed.getOrDefault(module, 0) + 1; version <= target.get(module); version++) {
                    for (String sql : SchemaVersions.of(module).statements(version)) {
                        statement.execute(sql);
                    }
                    if (version > SchemaVersions.FIRST) {
                        statement.execute("create table if not exists " + VERSION_TABLE
                                + " (MODULE_ varchar(32), VERSION_ integer, primary key (MODULE_, VERSION_))");
                        statement.execute("insert into %s values ('%s', %s)".formatted(VERSION_TABLE, module, version));
                    }
                }
            }
        }
        connection.commit();
    }

    private static void uninstall(Connection connection, String feature, int version) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String table : SchemaModules.allTables(feature)) {
                statement.execute("drop table if exists " + table + " cascade");
            }
            if (version > SchemaVersions.FIRST) {
                statement.execute("delete from " + VERSION_TABLE + " where MODULE_ = '" + feature + "'");
            }
        }
    }

    /**
     * Returns the latest version that is installed in the database, for each module that has one. An enabled feature
     * counts even if its tables are gone, so that they are reported as missing instead of created empty.
     *
     * @throws SQLException if a query fails or this release does not support a version
     * @throws StartupException if an enabled feature is not listed
     */
    static Map<String, Integer> installedVersions(Connection connection) throws SQLException {
        LiveSchema live = LiveSchema.load(connection);
        Set<String> present = new TreeSet<>(SchemaModules.builtIn());
        if (live.columns("CH_REGISTER").containsAll(Set.of("REGISTER_", "KEY_")) && live.hasTable("CH_LEAF")) {
            present.addAll(ActiveSchemaVersion.all(connection).keySet());
            ActiveSchemaVersion.requireListed(present);
        }
        SchemaModules.features().stream()
                .filter(feature -> SchemaModules.firstTables(feature).stream().anyMatch(live::hasTable))
                .forEach(present::add);
        Map<String, Integer> installed = new TreeMap<>();
        present.forEach(module -> installed.put(module, SchemaVersions.FIRST));
        if (SchemaInstaller.hasTable(connection, VERSION_TABLE)) {
            try (Statement statement = connection.createStatement();
                    ResultSet rows = statement.executeQuery("select MODULE_, VERSION_ from " + VERSION_TABLE)) {
                while (rows.next()) {
                    installed.merge(rows.getString(1), rows.getInt(2), Math::max);
                    if (rows.getInt(2) > SchemaVersions.of(rows.getString(1)).latest()) {
                        throw new SQLException("a newer release of Chancery upgraded it to schema version "
                                + rows.getInt(2) + " of " + rows.getString(1)
                                + "; start that release, or use an empty database, which is rebuilt from the ledger");
                    }
                }
            }
        }
        return installed;
    }
}
