package org.chancery.engine.recovery;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.chancery.engine.rowimage.GatedSchema;

/** The engine tables and columns that actually exist in a database, in upper case. Views are excluded. */
final class LiveSchema {

    private static final String TABLES = "select table_name from information_schema.tables"
            + " where table_schema = current_schema and table_type = 'BASE TABLE'";

    /** Not joined with the tables, because H2 would regenerate all columns for each table. */
    private static final String COLUMNS =
            "select table_name, column_name from information_schema.columns where table_schema = current_schema";

    private final Map<String, Set<String>> columns = new TreeMap<>();

    static LiveSchema load(Connection connection) throws SQLException {
        LiveSchema tables = new LiveSchema();
        Set<String> baseTables = baseTables(connection);
        try (PreparedStatement query = connection.prepareStatement(COLUMNS);
                ResultSet rows = query.executeQuery()) {
            while (rows.next()) {
                String table = rows.getString(1).toUpperCase(Locale.ROOT);
                if (baseTables.contains(rows.getString(1))
                        && (GatedSchema.isGated(table) || GatedSchema.isMarkerTable(table))) {
                    tables.columns
                            .computeIfAbsent(table, name -> new TreeSet<>())
                            .add(rows.getString(2).toUpperCase(Locale.ROOT));
                }
            }
        }
        return tables;
    }

    private static Set<String> baseTables(Connection connection) throws SQLException {
        Set<String> names = new HashSet<>();
        try (PreparedStatement query = connection.prepareStatement(TABLES);
                ResultSet rows = query.executeQuery()) {
            while (rows.next()) {
                names.add(rows.getString(1));
            }
        }
        return names;
    }

    boolean isEmpty() {
        return columns.isEmpty();
    }

    boolean hasTable(String table) {
        return columns.containsKey(table);
    }

    /** Returns the columns of a table; empty if it does not exist. */
    Set<String> columns(String table) {
        return columns.getOrDefault(table, Set.of());
    }

    /** Returns a table that exists in only one schema or has different column names. */
    Optional<String> findDifference(LiveSchema others) {
        Set<String> all = new TreeSet<>(tableNames());
        all.addAll(others.tableNames());
        return all.stream()
                .filter(table -> !columns(table).equals(others.columns(table)))
                .findFirst();
    }

    Set<String> tableNames() {
        return columns.keySet();
    }
}
