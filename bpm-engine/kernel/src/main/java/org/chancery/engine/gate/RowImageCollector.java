package org.chancery.engine.gate;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.RowImage.Change;
import org.chancery.engine.rowimage.TableDefinition;

/** Executes write statements and collects the images of the changed rows. */
final class RowImageCollector {

    private final Connection connection;
    private final List<RowImage> images;

    RowImageCollector(Connection connection, List<RowImage> images) {
        this.connection = connection;
        this.images = images;
    }

    /** Captures the image of a keyed statement that has just changed its row. */
    void captureKeyed(ParsedSql shape, BoundParameters parameters) throws SQLException {
        switch (shape) {
            case ParsedSql.Insert insert -> captureInsert(insert, parameters);
            case ParsedSql.KeyedUpdate update -> {
                Object[] key = values(update.table(), update.table().key(), update.key(), parameters);
                images.add(updateImage(update.table(), key, update.columns(), update.values(), parameters));
            }
            case ParsedSql.KeyedDelete delete ->
                images.add(RowImage.delete(
                        delete.table(), values(delete.table(), delete.table().key(), delete.key(), parameters)));
            default -> throw new IllegalStateException("not a keyed statement");
        }
    }

    /** Returns the image of a keyed insert or update that is not executed. Its values must not be computed. */
    static RowImage derive(ParsedSql shape, BoundParameters parameters) {
        return switch (shape) {
            case ParsedSql.Insert insert ->
                new RowImage(
                        insert.table(),
                        Change.INSERT,
                        values(insert.table(), insert.table().key(), insert.key(), parameters),
                        insert.columns(),
                        values(insert.table(), insert.columns(), insert.values(), parameters));
            case ParsedSql.KeyedUpdate update ->
                new RowImage(
                        update.table(),
                        Change.UPDATE,
                        values(update.table(), update.table().key(), update.key(), parameters),
                        update.columns(),
                        values(update.table(), update.columns(), update.values(), parameters));
            default -> throw new IllegalStateException("not a keyed insert or update");
        };
    }

    private void captureInsert(ParsedSql.Insert insert, BoundParameters parameters) throws SQLException {
        TableDefinition table = insert.table();
        Object[] key = values(table, table.key(), insert.key(), parameters);
        int[] columns = insert.readBack() ? table.columnIndexes() : insert.columns();
        Object[] after =
                insert.readBack() ? read(table, key, columns) : values(table, columns, insert.values(), parameters);
        images.add(new RowImage(table, Change.INSERT, key, columns, after));
    }

    private static Object[] values(
            TableDefinition table, int[] columns, List<SqlOperand> operands, BoundParameters parameters) {
        Object[] values = new Object[columns.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = operands.get(i).value(table.kind(columns[i]), parameters);
        }
        return values;
    }

    private RowImage updateImage(
            TableDefinition table, Object[] key, int[] columns, List<SqlOperand> operands, BoundParameters parameters)
            throws SQLException {
        Object[] values = operands.stream().anyMatch(SqlOperand.Computed.class::isInstance)
                ? read(table, key, columns)
                : values(table, columns, operands, parameters);
        return new RowImage(table, Change.UPDATE, key, columns, values);
    }

    /**
     * Executes a statement with a predicate. Resolves and locks the keys, then changes only those rows, so that the
     * record matches the actual changes regardless of the database's row order.
     *
     * @return the number of rows changed
     */
    int executeByPredicate(ParsedSql shape, BoundParameters parameters) throws SQLException {
        return switch (shape) {
            case ParsedSql.PredicateUpdate update -> {
                List<Object[]> keys = lockKeys(
                        update.table(),
                        update.selectKeys(),
                        parameters,
                        update.setParameters(),
                        update.allParameters());
                for (Object[] key : keys) {
                    executeByKey(update.table(), update.updateByKey(), key, parameters, update.setParameters());
                    images.add(updateImage(update.table(), key, update.columns(), update.values(), parameters));
                }
                yield keys.size();
            }
            case ParsedSql.PredicateDelete delete -> {
                List<Object[]> keys =
                        lockKeys(delete.table(), delete.selectKeys(), parameters, 0, delete.allParameters());
                for (Object[] key : keys) {
                    executeByKey(delete.table(), delete.deleteByKey(), key, parameters, 0);
                    images.add(RowImage.delete(delete.table(), key));
                }
                yield keys.size();
            }
            default -> throw new IllegalStateException("not a predicate statement");
        };
    }

    private List<Object[]> lockKeys(
            TableDefinition table, String select, BoundParameters parameters, int before, int all) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(select)) {
            parameters.bind(before + 1, all, query, 1);
            List<Object[]> keys = new ArrayList<>();
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    keys.add(table.readKey(rows));
                }
            }
            return keys;
        }
    }

    private void executeByKey(
            TableDefinition table, String sql, Object[] key, BoundParameters parameters, int setParameters)
            throws SQLException {
        try (PreparedStatement change = connection.prepareStatement(sql)) {
            parameters.bind(1, setParameters, change, 1);
            table.bindKey(change, key, setParameters + 1);
            if (change.executeUpdate() != 1) {
                throw new SQLException("A locked row vanished: " + table.name() + " " + table.formatKey(key));
            }
        }
    }

    private Object[] read(TableDefinition table, Object[] key, int[] columns) throws SQLException {
        List<String> names = new ArrayList<>();
        for (int column : columns) {
            names.add(table.columns().get(column).name());
        }
        String sql = "SELECT " + String.join(", ", names) + " FROM " + table.name() + " WHERE " + table.keyPredicate();
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            table.bindKey(query, key, 1);
            try (ResultSet row = query.executeQuery()) {
                row.next();
                Object[] values = new Object[columns.length];
                for (int i = 0; i < columns.length; i++) {
                    values[i] = table.kind(columns[i]).read(row, i + 1);
                }
                return values;
            }
        }
    }

    private static Object[] values(
            TableDefinition table, List<Integer> columns, List<SqlOperand> operands, BoundParameters parameters) {
        Object[] values = new Object[columns.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = operands.get(i).value(table.kind(columns.get(i)), parameters);
        }
        return values;
    }
}
