package org.chancery.engine.recovery;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.TableDefinition;
import org.chancery.engine.rowimage.TableId;

/** Applies row images in order on one connection. Prepared statements are cached per table and column set. */
final class RowImageApplier implements AutoCloseable {

    private static final int MAX_PREPARED = 512;

    private record StatementKey(TableId table, RowImage.Change change, List<Integer> columns) {}

    private final Connection connection;
    private final Map<StatementKey, PreparedStatement> prepared = new HashMap<>();

    RowImageApplier(Connection connection) {
        this.connection = connection;
    }

    /** @throws LedgerDivergenceException if an expected row is missing or an unexpected one exists */
    void apply(long leaf, List<RowImage> images) throws SQLException {
        for (RowImage image : images) {
            int count;
            try {
                count = execute(image);
            } catch (SQLException e) {
                if (e.getSQLState() != null && e.getSQLState().startsWith("23")) {
                    throw new LedgerDivergenceException(
                            leaf, image.change() + " " + describe(image) + ": " + e.getMessage(), e);
                }
                throw e;
            }
            if (count != 1) {
                throw new LedgerDivergenceException(
                        leaf, image.change() + " " + describe(image) + " found no row", null);
            }
        }
    }

    private int execute(RowImage image) throws SQLException {
        PreparedStatement statement = prepare(image);
        TableDefinition table = image.table();
        int next = 1;
        for (int i = 0; i < image.columns().length; i++) {
            table.kind(image.columns()[i]).bind(statement, next++, image.values()[i]);
        }
        if (image.change() != RowImage.Change.INSERT) {
            table.bindKey(statement, image.key(), next);
        }
        return statement.executeUpdate();
    }

    private PreparedStatement prepare(RowImage image) throws SQLException {
        StatementKey statementKey = new StatementKey(
                image.table().id(),
                image.change(),
                Arrays.stream(image.columns()).boxed().toList());
        PreparedStatement cached = prepared.get(statementKey);
        if (cached == null) {
            if (prepared.size() >= MAX_PREPARED) {
                close();
            }
            cached = connection.prepareStatement(sql(image));
            prepared.put(statementKey, cached);
        }
        return cached;
    }

    private static String sql(RowImage image) {
        TableDefinition table = image.table();
        StringJoiner columns = new StringJoiner(", ");
        StringJoiner placeholders = new StringJoiner(", ");
        StringJoiner sets = new StringJoiner(", ");
        for (int column : image.columns()) {
            String name = table.columns().get(column).name();
            columns.add(name);
            placeholders.add("?");
            sets.add(name + " = ?");
        }
        return switch (image.change()) {
            case INSERT -> "INSERT INTO " + table.name() + " (" + columns + ") VALUES (" + placeholders + ")";
            case UPDATE -> "UPDATE " + table.name() + " SET " + sets + " WHERE " + table.keyPredicate();
            case DELETE -> "DELETE FROM " + table.name() + " WHERE " + table.keyPredicate();
        };
    }

    private static String describe(RowImage image) {
        return image.table().name() + " " + image.table().formatKey(image.key());
    }

    @Override
    public void close() throws SQLException {
        for (PreparedStatement statement : prepared.values()) {
            statement.close();
        }
        prepared.clear();
    }
}
