package org.chancery.engine.rowimage;

import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.ledger.Sha256;

/**
 * The schema versions of one module that this release supports (ADR 0030). Each is the {@linkplain SchemaModules
 * module's} script with that number, which never changes once released. After the first version, a script may only make
 * additions to the module's own tables that no existing row can violate:
 *
 * <ul>
 *   <li>{@code create table TABLE (…)}
 *   <li>{@code alter table TABLE add column NAME_ type}, without a default or constraint
 *   <li>{@code create index NAME on TABLE (…)}; a unique one only on a table of the same version
 * </ul>
 *
 * <p>A table is either Chancery's, {@code CH_…}, or Operaton's, {@code ACT_…}.
 */
public final class SchemaVersions {

    public static final int FIRST = 1;

    private static final Pattern TABLE = Pattern.compile("CREATE TABLE ((?:CH|ACT)_\\w+) ?\\((?!.*\\) AS ).*\\)");
    private static final Pattern COLUMN = Pattern.compile("ALTER TABLE ((?:CH|ACT)_\\w+) ADD (?:COLUMN )?(\\w+)"
            + " (VARCHAR\\(\\d+\\)|INTEGER|BIGINT|BOOLEAN|TIMESTAMP|BYTEA|DOUBLE PRECISION)");
    private static final Pattern INDEX = Pattern.compile("CREATE (UNIQUE )?INDEX (\\w+) ON (\\w+) ?\\([\\w, ]+\\)");

    private static final Map<String, SchemaVersions> BUNDLED = new ConcurrentHashMap<>();

    private final String module;
    private final List<List<String>> changes;

    /** The version that added each {@code TABLE} or {@code TABLE.COLUMN}. */
    private final Map<String, Integer> added = new HashMap<>();

    private final Set<String> indexes = new HashSet<>();
    private final List<String> removals = new ArrayList<>();

    /**
     * @param changes the statements of each version, starting with version 2
     * @throws IllegalArgumentException if a statement is not purely additive
     */
    SchemaVersions(String module, List<List<String>> changes) {
        this.module = module;
        this.changes = List.copyOf(changes);
        for (int version = FIRST + 1; version <= latest(); version++) {
            for (String sql : statements(version)) {
                register(version, oneLine(sql).toUpperCase(Locale.ROOT));
            }
        }
    }

    /** Returns the versions of a module. One without scripts has only the first. */
    public static SchemaVersions of(String module) {
        return BUNDLED.computeIfAbsent(module, first -> new SchemaVersions(module, loadBundled(module)));
    }

    private static List<List<String>> loadBundled(String module) {
        return IntStream.iterate(FIRST + 1, version -> version + 1)
                .mapToObj(version -> SchemaModules.statements(module, version))
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .toList();
    }

    private void register(int version, String sql) {
        Matcher table = TABLE.matcher(sql);
        Matcher column = COLUMN.matcher(sql);
        Matcher index = INDEX.matcher(sql);
        if (table.matches()) {
            added.put(table.group(1), version);
            removals.addFirst("drop table if exists " + table.group(1) + " cascade");
        } else if (column.matches() && SchemaModules.ownerOf(column.group(1)).equals(module)) {
            added.put(column.group(1) + "." + column.group(2), version);
            removals.addFirst("alter table if exists " + column.group(1) + " drop column if exists " + column.group(2));
        } else if (index.matches() && (index.group(1) == null || since(index.group(3)) == version)) {
            indexes.add(index.group(2));
        } else {
            throw new IllegalArgumentException("Version " + version + " of the schema may only add tables, nullable"
                    + " columns of its own tables, and indexes that existing rows cannot violate: " + sql);
        }
    }

    private static String oneLine(String sql) {
        return sql.replaceAll("\\s+", " ");
    }

    public int latest() {
        return FIRST + changes.size();
    }

    /** Returns the statements that upgrade the previous version to this one. */
    public List<String> statements(int version) {
        return version == FIRST
                ? SchemaModules.statements(module, FIRST).orElse(List.of())
                : changes.get(version - FIRST - 1);
    }

    /**
     * Removes from a newer Operaton's scripts everything that later schema versions add, so that a new database is
     * identical to an upgraded one.
     *
     * @return statements that create the scripts' tables as of version 1
     */
    public List<String> toBaseline(List<String> scripts) {
        return Stream.concat(scripts.stream().filter(sql -> !createsAddedIndex(sql)), removals.stream())
                .toList();
    }

    /** Such indexes are skipped rather than dropped, because H2 cannot drop an index that a foreign key uses. */
    private boolean createsAddedIndex(String sql) {
        Matcher index = INDEX.matcher(oneLine(sql).toUpperCase(Locale.ROOT));
        return index.lookingAt() && indexes.contains(index.group(2));
    }

    private int since(String table) {
        return added.getOrDefault(table, FIRST);
    }

    /** Returns the version that added the column. Names are in upper case. */
    int since(String table, String column) {
        return added.getOrDefault(table + "." + column, since(table));
    }

    /**
     * Returns the SHA-256 (base64url) of all statements up to this version, to detect builds that define it
     * differently.
     */
    public String hash(int version) {
        StringBuilder text = new StringBuilder();
        for (int each = FIRST + 1; each <= version; each++) {
            text.append(each).append('\n');
            statements(each).forEach(sql -> text.append(oneLine(sql)).append(";\n"));
        }
        return Base64.getUrlEncoder().withoutPadding().encodeToString(Sha256.of(text.toString()));
    }

    /** Returns whether this release has the version with exactly this hash. */
    public boolean supports(int version, String hash) {
        return version >= FIRST && version <= latest() && hash(version).equals(hash);
    }
}
