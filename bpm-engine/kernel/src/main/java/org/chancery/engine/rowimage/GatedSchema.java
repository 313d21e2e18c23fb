package org.chancery.engine.rowimage;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.ledger.Sha256;

/**
 * The gated tables of a database, numbered identically on every node and database product. All {@code ACT_} and
 * {@code CH_} tables are gated, except the leaf marker tables {@code CH_LEAF} and {@code CH_LEAF_CASE}. Later versions
 * number their additions last, so older records stay readable.
 */
public final class GatedSchema {

    /** Length in bytes of the fingerprint in every private part. */
    public static final int FINGERPRINT_LENGTH = 4;

    /** Records name the marker tables only when markers are archived or restored. */
    private static final String MARKER_MODULE = "markers";

    private static final String COLUMNS = """
            select table_name, column_name, data_type, column_default from information_schema.columns
            where table_schema = current_schema order by table_name, column_name""";

    /** A separate query, because in a join H2 regenerates one view for each row of the other. */
    private static final String PRIMARY_KEYS = """
            select table_name, constraint_name from information_schema.table_constraints
            where constraint_type = 'PRIMARY KEY' and table_schema = current_schema""";

    private static final String KEY_COLUMNS = """
            select table_name, constraint_name, column_name from information_schema.key_column_usage
            where table_schema = current_schema order by table_name, ordinal_position""";

    private final Map<String, TableDefinition> byName = new TreeMap<>();
    private final List<TableDefinition> tables;
    private final Map<String, List<TableDefinition>> byModule;
    private final Map<String, List<byte[]>> moduleFingerprints = new TreeMap<>();

    private final List<TableDefinition> markerTables;

    private GatedSchema(Collection<TableDefinition> tables, List<TableDefinition> markerTables) {
        this.markerTables = markerTables;
        tables.forEach(table -> byName.put(table.name(), table));
        this.tables = List.copyOf(tables);
        byModule = Stream.concat(tables.stream(), markerTables.stream())
                .collect(Collectors.groupingBy(table -> table.id().module()));
        byModule.forEach((module, owned) -> moduleFingerprints.put(module, fingerprintsByVersion(module, owned)));
    }

    private static List<byte[]> fingerprintsByVersion(String module, List<TableDefinition> tables) {
        SchemaVersions versions = SchemaVersions.of(module);
        return IntStream.rangeClosed(SchemaVersions.FIRST, versions.latest())
                // A later version need not add a column, so its statements count too.
                .mapToObj(version -> computeFingerprint(
                        tables, version, version > SchemaVersions.FIRST ? versions.hash(version) : ""))
                .toList();
    }

    /** Returns whether writes to this table pass through the gate. */
    public static boolean isGated(String table) {
        String name = table.toUpperCase(Locale.ROOT);
        return (name.startsWith("ACT_") || name.startsWith("CH_")) && !isMarkerTable(name);
    }

    /** Returns whether this table stores leaf markers. */
    public static boolean isMarkerTable(String table) {
        return table.equalsIgnoreCase("CH_LEAF") || table.equalsIgnoreCase("CH_LEAF_CASE");
    }

    /**
     * Loads the definitions of all gated tables.
     *
     * @throws IllegalStateException if a gated table has no primary key or an unsupported column type
     */
    public static GatedSchema load(Connection connection) throws SQLException {
        Map<Boolean, List<TableDefinition>> byGated =
                loadTables(connection, name -> isGated(name) || isMarkerTable(name)).stream()
                        .collect(Collectors.partitioningBy(table -> isGated(table.name())));
        return new GatedSchema(byGated.get(true), byGated.get(false));
    }

    /** Loads the definitions of the leaf marker tables. */
    public static List<TableDefinition> loadMarkerTables(Connection connection) throws SQLException {
        return loadTables(connection, GatedSchema::isMarkerTable);
    }

    private static List<TableDefinition> loadTables(Connection connection, Predicate<String> filter)
            throws SQLException {
        Map<String, List<String>> keys = loadPrimaryKeys(connection);
        Map<String, List<TableDefinition.Column>> columns = loadColumns(connection, filter);
        List<TableDefinition> tables = new ArrayList<>();
        Map<String, Integer> counts = new TreeMap<>();
        columns.keySet().stream()
                .sorted(Comparator.comparingInt(
                        name -> columns.get(name).getFirst().since()))
                .forEachOrdered(name -> {
                    String module = isMarkerTable(name) ? MARKER_MODULE : SchemaModules.ownerOf(name);
                    TableId id = new TableId(module, counts.merge(module, 1, Integer::sum) - 1);
                    tables.add(toTable(id, name, columns.get(name), keys.get(name)));
                });
        return tables;
    }

    private static Map<String, List<String>> loadPrimaryKeys(Connection connection) throws SQLException {
        Map<String, String> primary = new TreeMap<>();
        try (PreparedStatement query = connection.prepareStatement(PRIMARY_KEYS);
                ResultSet rows = query.executeQuery()) {
            while (rows.next()) {
                primary.put(rows.getString(1), rows.getString(2));
            }
        }
        Map<String, List<String>> keys = new TreeMap<>();
        try (PreparedStatement query = connection.prepareStatement(KEY_COLUMNS);
                ResultSet rows = query.executeQuery()) {
            while (rows.next()) {
                if (rows.getString(2).equals(primary.get(rows.getString(1)))) {
                    keys.computeIfAbsent(upper(rows.getString(1)), name -> new ArrayList<>())
                            .add(upper(rows.getString(3)));
                }
            }
        }
        return keys;
    }

    private static Map<String, List<TableDefinition.Column>> loadColumns(
            Connection connection, Predicate<String> filter) throws SQLException {
        Map<String, List<TableDefinition.Column>> columns = new TreeMap<>();
        try (PreparedStatement query = connection.prepareStatement(COLUMNS);
                ResultSet rows = query.executeQuery()) {
            while (rows.next()) {
                String table = upper(rows.getString(1));
                if (filter.test(table)) {
                    String column = upper(rows.getString(2));
                    ColumnKind kind = ColumnKind.of(table, column, rows.getString(3));
                    int since = SchemaVersions.of(SchemaModules.ownerOf(table)).since(table, column);
                    columns.computeIfAbsent(table, name -> new ArrayList<>())
                            .add(new TableDefinition.Column(column, kind, rows.getString(4) != null, since));
                }
            }
        }
        columns.values()
                .forEach(list -> list.sort(Comparator.comparingInt(TableDefinition.Column::since)
                        .thenComparing(TableDefinition.Column::name)));
        return columns;
    }

    private static TableDefinition toTable(
            TableId id, String name, List<TableDefinition.Column> columns, List<String> key) {
        if (key == null) {
            throw new IllegalStateException("Table " + name + " has no primary key, so its rows cannot be recorded");
        }
        List<String> names = columns.stream().map(TableDefinition.Column::name).toList();
        return new TableDefinition(
                id, name, columns, key.stream().map(names::indexOf).toList());
    }

    /** Finds a gated table by name, ignoring case. */
    public Optional<TableDefinition> find(String name) {
        return Optional.ofNullable(byName.get(upper(name)));
    }

    /**
     * Returns a gated table or a marker table.
     *
     * @throws java.util.NoSuchElementException if there is no such table
     */
    public TableDefinition require(String name) {
        return find(name)
                .or(() -> markerTables.stream()
                        .filter(table -> table.name().equals(name))
                        .findFirst())
                .orElseThrow();
    }

    /** @throws IndexOutOfBoundsException if there is no such table */
    TableDefinition table(TableId id) {
        return byModule.getOrDefault(id.module(), List.of()).get(id.number());
    }

    /** Returns all gated tables, ordered by the version that added them, then by name. */
    public List<TableDefinition> tables() {
        return tables;
    }

    /** Returns the fingerprint of all tables and columns. */
    public byte[] fingerprint() {
        return computeFingerprint(tables, Integer.MAX_VALUE, "");
    }

    /** Returns the fingerprint that snapshots carry. It covers only core, since nodes may list different features. */
    public byte[] snapshotFingerprint() {
        return moduleFingerprints.get(SchemaModules.CORE).getLast().clone();
    }

    /** Returns the fingerprint of one module's tables in the given version. Records carry these. */
    public byte[] moduleFingerprint(String module, int version) {
        return moduleFingerprints
                .get(module)
                .get(version - SchemaVersions.FIRST)
                .clone();
    }

    /**
     * Checks that this schema can read row images that were written under a module's fingerprint.
     *
     * @throws IllegalArgumentException if the module is missing, or none of its versions has that fingerprint
     */
    public void requireModule(String module, byte[] fingerprint) {
        if (!hasModule(module, fingerprint)) {
            throw new IllegalArgumentException(
                    "written under schema " + HexFormat.of().formatHex(fingerprint) + " of module '" + module
                            + "', which this node does not have");
        }
    }

    private boolean hasModule(String module, byte[] fingerprint) {
        return moduleFingerprints.getOrDefault(module, List.of()).stream()
                .anyMatch(known -> Arrays.equals(known, fingerprint));
    }

    /** Returns whether a snapshot is of a known version. Those of release 1.0.0 carry the fingerprint of all tables. */
    public boolean canReadSnapshot(byte[] fingerprint) {
        return hasModule(SchemaModules.CORE, fingerprint)
                || Arrays.equals(fingerprint, computeFingerprint(tables, SchemaVersions.FIRST, ""));
    }

    @Override
    public String toString() {
        return "Schema " + HexFormat.of().formatHex(fingerprint()) + " (" + tables.size() + " tables)";
    }

    private static byte[] computeFingerprint(List<TableDefinition> tables, int version, String suffix) {
        StringBuilder text = new StringBuilder();
        tables.stream().filter(table -> table.since() <= version).forEach(table -> {
            text.append(table.name()).append(table.key());
            table.columns().stream()
                    .filter(column -> column.since() <= version)
                    .forEach(column -> text.append(column.name() + ':' + column.kind() + ','));
            text.append('\n');
        });
        return Arrays.copyOf(Sha256.of(text + suffix), FINGERPRINT_LENGTH);
    }

    private static String upper(String name) {
        return name.toUpperCase(Locale.ROOT);
    }
}
