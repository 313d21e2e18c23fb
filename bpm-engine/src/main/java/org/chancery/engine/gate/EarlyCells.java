package org.chancery.engine.gate;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.ListIterator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.chancery.engine.image.RowImage;
import org.chancery.engine.image.SchemaVersions;
import org.chancery.engine.image.Table;

/**
 * Discards values that Operaton writes to new columns before their schema version is active. Unlike our code it cannot
 * check first, and rejecting the writes would stop all work during a rolling upgrade. The cells stay null, as in rows
 * from its previous release, which it must support anyway (ADR 0030).
 */
final class EarlyCells {

    private EarlyCells() {}

    /** Removes those values from a transaction's images and from its rows, which it still has locked. */
    static void takeBack(List<RowImage> images, Connection real) throws SQLException {
        if (images.stream().noneMatch(image -> hasAny(image, SchemaVersions.FIRST))) {
            return;
        }
        int inForce = VersionInForce.of(real);
        for (ListIterator<RowImage> each = images.listIterator(); each.hasNext(); ) {
            RowImage image = each.next();
            if (hasAny(image, inForce) && image.table().since() <= inForce) {
                empty(image, inForce, real);
                RowImage rest = without(image, inForce);
                if (rest.columns().length == 0) {
                    each.remove();
                } else {
                    each.set(rest);
                }
            }
        }
    }

    private static boolean hasAny(RowImage image, int inForce) {
        return image.table().name().startsWith("ACT_") && image.version() > inForce;
    }

    private static void empty(RowImage image, int inForce, Connection real) throws SQLException {
        Table table = image.table();
        String cells = table.columns().stream()
                .filter(column -> column.since() > inForce)
                .map(column -> column.name() + " = null")
                .collect(Collectors.joining(", "));
        try (PreparedStatement update =
                real.prepareStatement("update " + table.name() + " set " + cells + " where " + table.keyPredicate())) {
            StatementRunner.bindKey(table, update, image.key(), 1);
            update.executeUpdate();
        }
    }

    private static RowImage without(RowImage image, int inForce) {
        int[] kept = IntStream.range(0, image.columns().length)
                .filter(at -> image.table().columns().get(image.columns()[at]).since() <= inForce)
                .toArray();
        return new RowImage(
                image.table(),
                image.change(),
                image.key(),
                Arrays.stream(kept).map(at -> image.columns()[at]).toArray(),
                Arrays.stream(kept).mapToObj(at -> image.values()[at]).toArray());
    }
}
