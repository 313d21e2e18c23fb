package org.chancery.engine.gate;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.ListIterator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.SchemaModules;
import org.chancery.engine.rowimage.SchemaVersions;
import org.chancery.engine.rowimage.TableDefinition;

/**
 * Discards values that Operaton writes to new columns before their schema version is active. Unlike our code it cannot
 * check first, and rejecting the writes would stop all work during a rolling upgrade. The cells stay null, as in rows
 * from its previous release, which it must support anyway (ADR 0030).
 */
final class InactiveColumnFilter {

    private InactiveColumnFilter() {}

    /** Removes those values from a transaction's images and from its rows, which it still has locked. */
    static void strip(GateTransaction transaction, Connection connection) throws SQLException {
        strip(transaction.images(), connection);
        for (List<RowImage> history : transaction.history().values()) {
            strip(history, connection);
        }
    }

    private static void strip(List<RowImage> images, Connection connection) throws SQLException {
        if (images.stream().noneMatch(image -> hasInactiveColumns(image, SchemaVersions.FIRST))) {
            return;
        }
        int activeVersion = ActiveSchemaVersion.of(connection, SchemaModules.CORE);
        for (ListIterator<RowImage> iterator = images.listIterator(); iterator.hasNext(); ) {
            RowImage image = iterator.next();
            if (hasInactiveColumns(image, activeVersion) && image.table().since() <= activeVersion) {
                setToNull(image, activeVersion, connection);
                RowImage filtered = withoutInactiveColumns(image, activeVersion);
                if (filtered.columns().length == 0) {
                    iterator.remove();
                } else {
                    iterator.set(filtered);
                }
            }
        }
    }

    private static boolean hasInactiveColumns(RowImage image, int activeVersion) {
        return image.table().name().startsWith("ACT_") && image.version() > activeVersion;
    }

    private static void setToNull(RowImage image, int activeVersion, Connection connection) throws SQLException {
        TableDefinition table = image.table();
        String assignments = table.columns().stream()
                .filter(column -> column.since() > activeVersion)
                .map(column -> column.name() + " = null")
                .collect(Collectors.joining(", "));
        try (PreparedStatement update = connection.prepareStatement(
                "update " + table.name() + " set " + assignments + " where " + table.keyPredicate())) {
            table.bindKey(update, image.key(), 1);
            update.executeUpdate();
        }
    }

    private static RowImage withoutInactiveColumns(RowImage image, int activeVersion) {
        int[] retained = IntStream.range(0, image.columns().length)
                .filter(index ->
                        image.table().columns().get(image.columns()[index]).since() <= activeVersion)
                .toArray();
        return new RowImage(
                image.table(),
                image.change(),
                image.key(),
                Arrays.stream(retained).map(index -> image.columns()[index]).toArray(),
                Arrays.stream(retained).mapToObj(index -> image.values()[index]).toArray());
    }
}
