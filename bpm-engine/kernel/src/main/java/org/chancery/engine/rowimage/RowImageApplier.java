package org.chancery.engine.rowimage;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** Applies row images in order on one connection. Prepared statements are cached per table and column set. */
public final class RowImageApplier implements AutoCloseable {

    private static final int MAX_PREPARED = 512;

    private record StatementKey(TableId table, RowImage.Change change, List<Integer> columns) {}

    private final Connection connection;
    private final Map<StatementKey, PreparedStatement> prepared = new HashMap<>();

    public RowImageApplier(Connection connection) {
        this.connection = connection;
    }

    /** @return the number of changed rows: 0 if the row of an update or a delete is missing */
    public int apply(RowImage image) throws SQLException {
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

    @Override
    public void close() throws SQLException {
        for (PreparedStatement statement : prepared.values()) {
            statement.close();
        }
        prepared.clear();
    }
}
