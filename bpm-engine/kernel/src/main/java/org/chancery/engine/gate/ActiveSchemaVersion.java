package org.chancery.engine.gate;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.StartupException;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.engine.rowimage.SchemaModules;
import org.chancery.engine.rowimage.SchemaVersions;
import org.chancery.engine.spi.sql.CommitRejectedException;
import org.chancery.engine.spi.sql.DatabaseOutageClassifier;

/**
 * The schema version of each module that is active in a ledger. A feature is enabled if its first version is. Each
 * version adds a gated row, so it changes atomically with its record, at the same index on every node, in rebuilds and
 * in snapshots.
 */
public final class ActiveSchemaVersion {

    /** The transition type. It contains the {@code module}, its new version ({@code to}) and {@code hash}, but no SQL. */
    public static final String CHANGED = "schema-changed";

    /** Ledgers that release 1.0.0 began do not record their features. These count as enabled in them. */
    public static final List<String> UNRECORDED_FEATURES = List.of(
            "access accounts alerts attestations city exchange monitors ratings registers reports voting".split(" "));

    private static final Pattern KEY = Pattern.compile("(.+)/(\\d{1,4})");
    private static final String KEYS = "select KEY_ from CH_REGISTER where REGISTER_ = 'chancery.schema'";
    private static final String INSERT =
            "insert into CH_REGISTER (REGISTER_, KEY_, VALUE_) values ('chancery.schema', ?, ?)";

    private ActiveSchemaVersion() {}

    /**
     * Returns the module's version that is visible to this transaction; 0 for a feature that is not enabled. New code
     * uses it to check that all nodes support what it writes.
     */
    public static int of(Connection connection, String module) {
        return all(connection).getOrDefault(module, 0);
    }

    /** Returns the versions of the engine's modules and of the enabled features. */
    public static Map<String, Integer> all(Connection connection) {
        Map<String, Integer> active = new TreeMap<>();
        try {
            try (PreparedStatement query = connection.prepareStatement(KEYS);
                    ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    Matcher key = KEY.matcher(rows.getString(1));
                    if (key.matches()) {
                        active.merge(key.group(1), Integer.valueOf(key.group(2)), Math::max);
                    }
                }
            }
            if (!recordsFeatures(connection)) {
                UNRECORDED_FEATURES.forEach(feature -> active.putIfAbsent(feature, SchemaVersions.FIRST));
            }
        } catch (SQLException e) {
            throw translate(e);
        }
        SchemaModules.builtIn().forEach(module -> active.putIfAbsent(module, SchemaVersions.FIRST));
        return active;
    }

    /** Only ledgers of release 1.0.0 lack the row of core's first version. An empty database has no ledger yet. */
    private static boolean recordsFeatures(Connection connection) throws SQLException {
        return hasRow(connection, KEYS + " and KEY_ = 'core/1'")
                || !hasRow(connection, "select LEAF_ from CH_LEAF fetch first 1 row only");
    }

    private static boolean hasRow(Connection connection, String sql) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql);
                ResultSet rows = query.executeQuery()) {
            return rows.next();
        }
    }

    /**
     * Activates the versions with which a new ledger starts.
     *
     * @return the members to record for each module
     */
    public static List<Map<String, Object>> initialize(Connection connection, Map<String, Integer> versions) {
        return activate(connection, Map.of(), versions);
    }

    /**
     * Activates versions in the current transaction.
     *
     * @return the members to record for each module whose version has changed
     */
    public static List<Map<String, Object>> upgradeTo(Connection connection, Map<String, Integer> versions) {
        return activate(connection, all(connection), versions);
    }

    private static List<Map<String, Object>> activate(
            Connection connection, Map<String, Integer> before, Map<String, Integer> versions) {
        List<Map<String, Object>> changes = new ArrayList<>();
        versions.forEach((module, version) -> {
            for (int next = before.getOrDefault(module, 0) + 1; next <= version; next++) {
                String hash = SchemaVersions.of(module).hash(next);
                try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
                    insert.setString(1, module + "/" + next);
                    insert.setString(2, hash);
                    insert.executeUpdate();
                } catch (SQLException e) {
                    throw translate(e);
                }
                if (next == version) {
                    changes.add(Map.of("module", module, "to", version, "hash", hash));
                }
            }
        });
        return changes;
    }

    /** Rejects rows that a node with only the active versions could not read. */
    static void require(Connection connection, Map<String, Integer> versions) throws CommitRejectedException {
        for (Map.Entry<String, Integer> needed : versions.entrySet()) {
            String module = needed.getKey();
            int version = needed.getValue();
            if (SchemaModules.features().contains(module) && !EngineModules.isEnabled(module)) {
                throw new CommitRejectedException(
                        new EngineException.NotPermitted("nodes.not-enabled", Map.of("feature", module)));
            }
            if (version > SchemaVersions.FIRST && version > of(connection, module)) {
                throw new CommitRejectedException(new EngineException.NotPermitted(
                        "nodes.not-upgraded", Map.of("version", String.valueOf(version))));
            }
        }
    }

    /** @throws StartupException if this node does not list all of these modules, which its ledger has enabled */
    public static void requireListed(Collection<String> modules) {
        Set<String> missing = new TreeSet<>(modules);
        missing.removeAll(SchemaModules.latestVersions().keySet());
        if (!missing.isEmpty()) {
            throw new StartupException("The ledger has enabled features that this node lacks: "
                    + String.join(", ", missing)
                    + ". A feature cannot be turned off again. Nothing is damaged or lost; "
                    + (SchemaModules.features().containsAll(missing)
                            ? "add them to chancery.features"
                            : "install the release that has them")
                    + " and start again.");
        }
    }

    private static EngineException translate(SQLException e) {
        return CommitRejectedException.findReason(e)
                .or(() -> DatabaseOutageClassifier.classify(e))
                .orElseGet(() -> new EngineException.Failed("schema version: " + e.getMessage(), e));
    }
}
