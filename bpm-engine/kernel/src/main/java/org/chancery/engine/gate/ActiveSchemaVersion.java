package org.chancery.engine.gate;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.rowimage.SchemaVersions;
import org.chancery.engine.spi.sql.CommitRejectedException;
import org.chancery.engine.spi.sql.DatabaseOutageClassifier;

/**
 * The schema version that is active in a ledger. Each upgrade adds a gated row, so the version changes atomically with
 * its record, at the same index on every node, in rebuilds and in snapshots.
 */
public final class ActiveSchemaVersion {

    /** The transition type. It contains the new version ({@code to}) and its {@code hash}, but no SQL. */
    public static final String CHANGED = "schema-changed";

    private static final String COUNT = "select count(*) from CH_REGISTER where REGISTER_ = 'chancery.schema'";
    private static final String INSERT =
            "insert into CH_REGISTER (REGISTER_, KEY_, VALUE_) values ('chancery.schema', ?, ?)";

    private ActiveSchemaVersion() {}

    /** Returns the version visible to this transaction. New features use it to check that all nodes support them. */
    public static int of(Connection connection) {
        try (PreparedStatement query = connection.prepareStatement(COUNT);
                ResultSet row = query.executeQuery()) {
            row.next();
            return SchemaVersions.FIRST + row.getInt(1);
        } catch (SQLException e) {
            throw translate(e);
        }
    }

    /**
     * Activates a version in the current transaction.
     *
     * @return the members to record; empty if this version or a later one is already active
     */
    public static Optional<Map<String, Object>> upgradeTo(Connection connection, int version) {
        int before = of(connection);
        for (int next = before + 1; next <= version; next++) {
            try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
                insert.setString(1, String.valueOf(next));
                insert.setString(2, SchemaVersions.BUNDLED.hash(next));
                insert.executeUpdate();
            } catch (SQLException e) {
                throw translate(e);
            }
        }
        return before < version
                ? Optional.of(Map.of("to", version, "hash", SchemaVersions.BUNDLED.hash(version)))
                : Optional.empty();
    }

    /** Rejects rows that a node running the active version could not read. */
    static void require(Connection connection, int version) throws CommitRejectedException {
        if (version > SchemaVersions.FIRST && version > of(connection)) {
            throw new CommitRejectedException(
                    new EngineException.NotPermitted("nodes.not-upgraded", Map.of("version", String.valueOf(version))));
        }
    }

    private static EngineException translate(SQLException e) {
        return CommitRejectedException.findReason(e)
                .or(() -> DatabaseOutageClassifier.classify(e))
                .orElseGet(() -> new EngineException.Failed("schema version: " + e.getMessage(), e));
    }
}
