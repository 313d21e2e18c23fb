package org.chancery.engine.recovery;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import org.chancery.engine.gate.AppliedLeafSet;
import org.chancery.engine.h2.H2ConnectionPool;
import org.chancery.engine.rowimage.GatedSchema;
import org.chancery.ledger.Ledger;

/** A scratch database rebuilt from the ledger alone. It is discarded on close. */
final class RebuiltDatabase implements AutoCloseable {

    private final HikariDataSource scratch;
    private final Connection connection;
    private final GatedSchema schema;

    private RebuiltDatabase(HikariDataSource scratch) throws SQLException {
        this.scratch = scratch;
        connection = scratch.getConnection();
        new SchemaInstaller().create(connection);
        schema = GatedSchema.load(connection);
        SchemaInstaller.clear(connection, schema);
    }

    /**
     * Replays these leaves, as far as the ledger has them.
     *
     * @throws LedgerDivergenceException if a leaf does not apply to the preceding state
     */
    static RebuiltDatabase of(Ledger ledger, AppliedLeafSet leaves) {
        HikariDataSource scratch = H2ConnectionPool.inMemory();
        try {
            RebuiltDatabase rebuilt = new RebuiltDatabase(scratch);
            new LeafReplayer(ledger, scratch, rebuilt.schema, new AppliedLeafSet()).replayOnly(leaves);
            return rebuilt;
        } catch (SQLException e) {
            scratch.close();
            throw new IllegalStateException("the scratch database of an audit failed: " + e.getMessage(), e);
        } catch (RuntimeException e) {
            scratch.close();
            throw e;
        }
    }

    Connection connection() {
        return connection;
    }

    GatedSchema schema() {
        return schema;
    }

    /** Closes all connections, which discards the database. */
    @Override
    public void close() {
        scratch.close();
    }
}
