package org.chancery.engine.spi.conformance;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The net effect of a record on one row.
 *
 * @param before empty if the record inserts it
 * @param after empty if the record deletes it
 */
public record RowChange(Optional<Row> before, Optional<Row> after) {
    /** All columns of a row. */
    @FunctionalInterface
    public interface Row {
        /** Returns a {@code String}, {@code Long} (also for a time, in microseconds), {@code Boolean} or {@code byte[]}. */
        @Nullable
        Object get(String column);

        /** Returns an empty string for NULL. */
        default String text(String column) {
            return get(column) instanceof String text ? text : "";
        }

        /** Returns 0 for NULL. */
        default long number(String column) {
            return get(column) instanceof Long number ? number : 0;
        }
    }

    /** Returns the row after the record, or else as it was deleted. */
    public Row row() {
        return after.or(() -> before).orElseThrow();
    }

    public boolean isInsert() {
        return before.isEmpty();
    }

    public boolean isDelete() {
        return after.isEmpty();
    }

    /** Returns whether it is an update that changes one of these columns. */
    public boolean updates(String... columns) {
        return !isInsert()
                && !isDelete()
                && Stream.of(columns)
                        .anyMatch(column ->
                                !Objects.deepEquals(before.orElseThrow().get(column), row().get(column)));
    }
}
