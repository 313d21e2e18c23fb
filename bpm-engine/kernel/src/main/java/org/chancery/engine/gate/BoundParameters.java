package org.chancery.engine.gate;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;

/** The unconverted values bound to a statement so far, by 1-based index. */
public final class BoundParameters {

    private Object[] values = new Object[16];

    public void set(int index, Object value) {
        if (index >= values.length) {
            values = Arrays.copyOf(values, Math.max(index + 1, values.length * 2));
        }
        values[index] = value;
    }

    Object get(int index) {
        return index < values.length ? values[index] : null;
    }

    void clear() {
        Arrays.fill(values, null);
    }

    BoundParameters copy() {
        BoundParameters copy = new BoundParameters();
        copy.values = values.clone();
        return copy;
    }

    /** Binds parameters {@code from} to {@code to} (inclusive) to another statement, starting at {@code target}. */
    void bind(int from, int to, PreparedStatement statement, int target) throws SQLException {
        for (int i = from; i <= to; i++) {
            statement.setObject(target + i - from, get(i));
        }
    }
}
