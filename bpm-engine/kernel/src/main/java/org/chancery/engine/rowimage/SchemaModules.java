package org.chancery.engine.rowimage;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.chancery.engine.api.module.EngineModule;
import org.chancery.engine.api.module.EngineModules;

/**
 * Reads the SQL scripts of the modules that own tables: {@code org/chancery/engine/schema/MODULE/version-N.sql} (ADR
 * 0030). Each module numbers its own versions, without gaps. Thread-safe.
 */
public final class SchemaModules {

    /** The module that owns every table that no other module creates, including Operaton's. */
    public static final String CORE = "core";

    private static final String DIRECTORY = "org/chancery/engine/schema/";

    private static final List<String> INSTALLED = Stream.concat(
                    Stream.of(CORE), EngineModules.installed().stream().map(EngineModule::id))
            .toList();
    private static final List<String> FEATURES =
            EngineModules.installedFeatures().stream().map(EngineModule::id).toList();
    private static final Pattern CREATE_TABLE = Pattern.compile("CREATE\\s+TABLE\\s+(\\w+)");
    private static final Map<String, String> OWNERS = findOwners();

    private SchemaModules() {}

    /** Returns core and the engine's own modules, whose first versions every database has. */
    public static List<String> builtIn() {
        return INSTALLED.stream().filter(module -> !FEATURES.contains(module)).toList();
    }

    /** Returns the installed features, listed or not. */
    public static List<String> features() {
        return FEATURES;
    }

    /** Returns the latest version of core and of each listed module, core first. */
    public static Map<String, Integer> latestVersions() {
        Map<String, Integer> latest = new LinkedHashMap<>();
        INSTALLED.stream()
                .filter(module -> module.equals(CORE) || EngineModules.isListed(module))
                .forEach(module -> latest.put(module, SchemaVersions.of(module).latest()));
        return latest;
    }

    /** Like {@link #latestVersions}, for all installed modules, so that it does not depend on the node's settings. */
    public static Map<String, Integer> installedVersions() {
        Map<String, Integer> latest = new LinkedHashMap<>();
        INSTALLED.forEach(module -> latest.put(module, SchemaVersions.of(module).latest()));
        return latest;
    }

    /** Returns the statements of a module's version; empty if it has no such script. */
    public static Optional<List<String>> statements(String module, int version) {
        return SqlScript.read(DIRECTORY + module + "/version-" + version + ".sql");
    }

    /** Returns the statements of a module's {@code projection.sql}, which create its tables in the case projection. */
    public static List<String> projectionStatements(String module) {
        return SqlScript.read(DIRECTORY + module + "/projection.sql").orElse(List.of());
    }

    /** Returns the lines of a module's {@code owners.txt}, without comments. They say who may change its rows on a shared ledger. */
    public static List<String> ownerLines(String module) {
        try (InputStream file =
                SchemaModules.class.getClassLoader().getResourceAsStream(DIRECTORY + module + "/owners.txt")) {
            return file == null
                    ? List.of()
                    : new String(file.readAllBytes(), StandardCharsets.UTF_8)
                            .lines()
                            .filter(line -> !line.isBlank() && !line.startsWith("#"))
                            .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the module that owns a table, given its name in upper case. */
    static String ownerOf(String table) {
        return OWNERS.getOrDefault(table, CORE);
    }

    /** Returns the tables that a feature's first version creates, in upper case. */
    public static List<String> firstTables(String feature) {
        return tablesCreatedBy(feature, SchemaVersions.FIRST).toList();
    }

    /** Returns the tables that any version of a feature creates, in upper case. */
    public static List<String> allTables(String feature) {
        return IntStream.iterate(
                        SchemaVersions.FIRST,
                        version -> version == SchemaVersions.FIRST
                                || statements(feature, version).isPresent(),
                        version -> version + 1)
                .boxed()
                .flatMap(version -> tablesCreatedBy(feature, version))
                .toList();
    }

    private static Stream<String> tablesCreatedBy(String module, int version) {
        return statements(module, version).orElse(List.of()).stream()
                .map(sql -> CREATE_TABLE.matcher(sql.toUpperCase(Locale.ROOT)))
                .filter(Matcher::lookingAt)
                .map(table -> table.group(1));
    }

    private static Map<String, String> findOwners() {
        Map<String, String> owners = new HashMap<>();
        INSTALLED.forEach(module -> allTables(module).forEach(table -> owners.put(table, module)));
        return Map.copyOf(owners);
    }
}
