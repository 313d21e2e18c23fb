package org.chancery.engine.replay;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.chancery.engine.image.RowBytes;
import org.chancery.engine.image.RowImage;
import org.chancery.engine.image.RowImage.Change;
import org.chancery.engine.image.Table;

/**
 * Restores live rows from the ledger state, bypassing the gate as replay does. Rows may depend on each other (foreign
 * keys, unique columns), so rejected rows are retried after others are restored.
 */
final class RowRestore {

    /** The SQL states for a lock timeout on H2 and PostgreSQL. */
    private static final Set<String> LOCKED = Set.of("HYT00", "55P03");

    private final Connection connection;
    private final LedgerState ledger;

    /** @param connection a connection to a database that has applied exactly the state's leaves */
    RowRestore(Connection connection, LedgerState ledger) {
        this.connection = connection;
        this.ledger = ledger;
    }

    /** @return the restored rows; stops at the first lock timeout */
    List<WrongRow> restore(List<WrongRow> rows) throws SQLException {
        List<WrongRow> left = new ArrayList<>(rows);
        List<WrongRow> restored = new ArrayList<>();
        try (ImageReplay replay = new ImageReplay(connection)) {
            for (int before = -1; before != restored.size(); ) {
                before = restored.size();
                for (WrongRow row : List.copyOf(left)) {
                    if (restore(replay, row)) {
                        left.remove(row);
                        restored.add(row);
                    }
                }
            }
        } catch (SQLException e) {
            if (!LOCKED.contains(String.valueOf(e.getSQLState()))) {
                throw e;
            }
        }
        return restored;
    }

    private boolean restore(ImageReplay replay, WrongRow row) throws SQLException {
        try {
            replay.apply(ledger.size(), images(row.table(), row.key()));
            connection.commit();
            return true;
        } catch (Divergence refused) {
            connection.rollback();
            return false;
        } catch (SQLException | RuntimeException e) {
            connection.rollback();
            throw e;
        }
    }

    private List<RowImage> images(Table table, Object[] key) throws SQLException {
        LedgerState.Row right = ledger.row(table, key);
        boolean there = LiveRows.of(connection, table, List.<Object[]>of(key))
                .containsKey(ByteBuffer.wrap(RowBytes.key(table, key)));
        if (right.values() == null) {
            return there ? List.of(RowImage.delete(table, key)) : List.of();
        }
        Change change = there ? Change.UPDATE : Change.INSERT;
        return List.of(new RowImage(table, change, key, table.everyColumn(), right.values()));
    }
}
