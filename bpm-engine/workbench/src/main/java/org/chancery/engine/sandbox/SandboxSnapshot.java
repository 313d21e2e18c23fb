package org.chancery.engine.sandbox;

import java.sql.Blob;
import java.sql.Clob;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.chancery.engine.api.EngineException;
import org.chancery.ledger.Ledger;

/**
 * The rows of an in-memory H2 database, and the ledger size that they belong to. Restoring them takes milliseconds.
 *
 * @param rows the rows by table
 * @param leaves the ledger size
 */
public record SandboxSnapshot(Map<String, List<Object[]>> rows, int leaves) {

    private static final String TABLES = "select table_name from information_schema.tables"
            + " where table_schema = current_schema and table_type = 'BASE TABLE'";

    /** @param database the ungated database */
    public static SandboxSnapshot capture(DataSource database, Ledger ledger) {
        try (Connection connection = database.getConnection()) {
            Map<String, List<Object[]>> rows = new HashMap<>();
            for (Object[] table : read(connection, TABLES)) {
                rows.put((String) table[0], read(connection, "select * from " + table[0]));
            }
            return new SandboxSnapshot(rows, (int) ledger.head().size());
        } catch (SQLException e) {
            throw new EngineException.Failed("cannot snapshot the sandbox database", e);
        }
    }

    /** Replaces all rows. The caller must cut the ledger back to {@link #leaves} and clear its caches. */
    public void restore(DataSource database) {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("set referential_integrity false");
            for (Map.Entry<String, List<Object[]>> table : rows.entrySet()) {
                statement.executeUpdate("delete from " + table.getKey());
                for (Object[] row : table.getValue()) {
                    insert(connection, table.getKey(), row);
                }
            }
            connection.commit();
            statement.execute("set referential_integrity true");
        } catch (SQLException e) {
            throw new EngineException.Failed("cannot restore the sandbox database", e);
        }
    }

    private static List<Object[]> read(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet found = statement.executeQuery(query)) {
            List<Object[]> rows = new ArrayList<>();
            while (found.next()) {
                Object[] row = new Object[found.getMetaData().getColumnCount()];
                for (int i = 0; i < row.length; i++) {
                    Object cell = found.getObject(i + 1);
                    row[i] = cell instanceof Blob
                            ? found.getBytes(i + 1)
                            : cell instanceof Clob ? found.getString(i + 1) : cell;
                }
                rows.add(row);
            }
            return rows;
        }
    }

    private static void insert(Connection connection, String table, Object[] row) throws SQLException {
        String placeholders = String.join(", ", Collections.nCopies(row.length, "?"));
        try (PreparedStatement insert =
                connection.prepareStatement("insert into " + table + " values (" + placeholders + ")")) {
            for (int i = 0; i < row.length; i++) {
                insert.setObject(i + 1, row[i]);
            }
            insert.executeUpdate();
        }
    }
}
