package org.chancery.engine.gate;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.EngineException;
import org.chancery.engine.image.SchemaVersions;

/**
 * The version of the schema that holds in a ledger. Each later one has a gated row, so it changes with the record that
 * tells of it: at the same index on every node, in a rebuild and in a snapshot, whole or not at all.
 */
public final class VersionInForce {

    /** Type of the transition: {@code to} which version, and its {@code hash}. No statement stands in it. */
    public static final String CHANGED = "schema-changed";

    private static final String COUNT = "select count(*) from CH_REGISTER where REGISTER_ = 'chancery.schema'";
    private static final String ENTER =
            "insert into CH_REGISTER (REGISTER_, KEY_, VALUE_) values ('chancery.schema', ?, ?)";

    private VersionInForce() {}

    /** As this transaction sees it. Code that does something new asks here whether all nodes can follow. */
    public static int of(Connection connection) {
        try (PreparedStatement query = connection.prepareStatement(COUNT);
                ResultSet row = query.executeQuery()) {
            row.next();
            return SchemaVersions.FIRST + row.getInt(1);
        } catch (SQLException e) {
            throw refusal(e);
        }
    }

    /**
     * Puts a version in force with the running transaction.
     *
     * @return what its record has to tell; empty if that version, or a later one, is in force already
     */
    public static Optional<Map<String, Object>> raise(Connection connection, int version) {
        int before = of(connection);
        for (int next = before + 1; next <= version; next++) {
            try (PreparedStatement insert = connection.prepareStatement(ENTER)) {
                insert.setString(1, String.valueOf(next));
                insert.setString(2, SchemaVersions.SHIPPED.hash(next));
                insert.executeUpdate();
            } catch (SQLException e) {
                throw refusal(e);
            }
        }
        return before < version
                ? Optional.of(Map.of("to", version, "hash", SchemaVersions.SHIPPED.hash(version)))
                : Optional.empty();
    }

    /** Refuses rows that a node of the version in force could not read. */
    static void require(Connection real, int version) throws GateRefused {
        if (version > SchemaVersions.FIRST && version > of(real)) {
            throw new GateRefused(
                    new EngineException.NotPermitted("nodes.not-upgraded", Map.of("version", String.valueOf(version))));
        }
    }

    private static EngineException refusal(SQLException e) {
        return GateRefused.reason(e)
                .or(() -> DatabaseAway.reason(e))
                .orElseGet(() -> new EngineException.Failed("schema version: " + e.getMessage(), e));
    }
}
