package org.chancery.engine.recovery;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.chancery.engine.rowimage.CanonicalRowCodec;
import org.chancery.engine.rowimage.RowImage;
import org.chancery.engine.rowimage.RowImage.Change;
import org.chancery.engine.rowimage.RowImageApplier;
import org.chancery.engine.rowimage.TableDefinition;

/**
 * Restores live rows from the ledger state, bypassing the gate as replay does. Rows may depend on each other (foreign
 * keys, unique columns), so rejected rows are retried after others are restored.
 */
final class RowRestorer {

    /** The SQL states for a lock timeout on H2 and PostgreSQL. */
    private static final Set<String> LOCK_TIMEOUT_STATES = Set.of("HYT00", "55P03");

    private final Connection connection;
    private final LedgerStateStore ledger;

    /** @param connection a connection to a database that has applied exactly the state's leaves */
    RowRestorer(Connection connection, LedgerStateStore ledger) {
        this.connection = connection;
        this.ledger = ledger;
    }

    /** @return the restored rows; stops at the first lock timeout */
    List<DivergentRow> restore(List<DivergentRow> rows) throws SQLException {
        List<DivergentRow> remaining = new ArrayList<>(rows);
        List<DivergentRow> restored = new ArrayList<>();
        try (RowImageApplier applier = new RowImageApplier(connection)) {
            for (int before = -1; before != restored.size(); ) {
                before = restored.size();
                for (DivergentRow row : List.copyOf(remaining)) {
                    if (restore(applier, row)) {
                        remaining.remove(row);
                        restored.add(row);
                    }
                }
            }
        } catch (SQLException e) {
            if (!LOCK_TIMEOUT_STATES.contains(String.valueOf(e.getSQLState()))) {
                throw e;
            }
        }
        return restored;
    }

    private boolean restore(RowImageApplier applier, DivergentRow row) throws SQLException {
        try {
            LeafReplayer.apply(applier, ledger.size(), correctiveImages(row.table(), row.key()));
            connection.commit();
            return true;
        } catch (LedgerDivergenceException rejected) {
            connection.rollback();
            return false;
        } catch (SQLException | RuntimeException e) {
            connection.rollback();
            throw e;
        }
    }

    private List<RowImage> correctiveImages(TableDefinition table, Object[] key) throws SQLException {
        LedgerStateStore.Row expected = ledger.row(table, key);
        boolean exists = LiveRowReader.read(connection, table, List.<Object[]>of(key))
                .containsKey(ByteBuffer.wrap(CanonicalRowCodec.encodeKey(table, key)));
        if (expected.values() == null) {
            return exists ? List.of(RowImage.delete(table, key)) : List.of();
        }
        Change change = exists ? Change.UPDATE : Change.INSERT;
        return List.of(new RowImage(table, change, key, table.columnIndexes(), expected.values()));
    }
}
