package org.chancery.engine.replay;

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
import org.chancery.engine.image.Schema;

/** The engine tables and columns that actually exist in a database, in upper case. Views are excluded. */
final class LiveTables {

    private static final String TABLES = "select table_name from information_schema.tables"
            + " where table_schema = current_schema and table_type = 'BASE TABLE'";

    /** Not joined with the tables, because H2 would regenerate all columns for each table. */
    private static final String COLUMNS =
            "select table_name, column_name from information_schema.columns where table_schema = current_schema";

    private final Map<String, Set<String>> columns = new TreeMap<>();

    static LiveTables load(Connection connection) throws SQLException {
        LiveTables tables = new LiveTables();
        Set<String> real = realTables(connection);
        try (PreparedStatement query = connection.prepareStatement(COLUMNS);
                ResultSet rows = query.executeQuery()) {
            while (rows.next()) {
                String table = rows.getString(1).toUpperCase(Locale.ROOT);
                if (real.contains(rows.getString(1)) && (Schema.isGated(table) || Schema.isMark(table))) {
                    tables.columns
                            .computeIfAbsent(table, name -> new TreeSet<>())
                            .add(rows.getString(2).toUpperCase(Locale.ROOT));
                }
            }
        }
        return tables;
    }

    private static Set<String> realTables(Connection connection) throws SQLException {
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

    boolean has(String table) {
        return columns.containsKey(table);
    }

    /** Returns the columns of a table; empty if it does not exist. */
    Set<String> columns(String table) {
        return columns.getOrDefault(table, Set.of());
    }

    /** Returns a table that exists in only one schema or has different column names. */
    Optional<String> differsFrom(LiveTables others) {
        Set<String> all = new TreeSet<>(names());
        all.addAll(others.names());
        return all.stream()
                .filter(table -> !columns(table).equals(others.columns(table)))
                .findFirst();
    }

    Set<String> names() {
        return columns.keySet();
    }
}
