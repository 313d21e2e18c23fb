package org.chancery.engine.rowimage;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.chancery.engine.api.module.EngineModule;
import org.chancery.engine.api.module.EngineModules;

/**
 * Reads the SQL scripts of the modules that own tables: {@code org/chancery/engine/schema/MODULE/version-N.sql} (ADR
 * 0030). A module has a script only for the schema versions that change its tables. Thread-safe.
 */
public final class SchemaModules {

    /** The module that owns every table that no other module creates, including Operaton's. */
    public static final String CORE = "core";

    private static final String DIRECTORY = "org/chancery/engine/schema/";

    private static final List<String> MODULES = Stream.concat(
                    Stream.of(CORE),
                    EngineModules.implementing(EngineModule.class).stream().map(EngineModule::id))
            .toList();
    private static final Pattern CREATE_TABLE = Pattern.compile("CREATE\\s+TABLE\\s+(\\w+)");
    private static final Map<String, String> OWNERS = findOwners();

    private SchemaModules() {}

    /** Returns the statements of all modules for one version, core first; empty if no module has that version. */
    public static Optional<List<String>> statements(int version) {
        List<List<String>> scripts = MODULES.stream()
                .flatMap(module -> readScript(module, version).stream())
                .toList();
        return scripts.isEmpty()
                ? Optional.empty()
                : Optional.of(scripts.stream().flatMap(List::stream).toList());
    }

    /** Returns the statements of each module's {@code projection.sql}, which create its tables in the case projection. */
    public static List<String> projectionStatements() {
        return MODULES.stream()
                .flatMap(module -> SqlScript.read(DIRECTORY + module + "/projection.sql").stream())
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the module that owns a table, given its name in upper case. */
    static String ownerOf(String table) {
        return OWNERS.getOrDefault(table, CORE);
    }

    private static Map<String, String> findOwners() {
        Map<String, String> owners = new HashMap<>();
        for (int version = SchemaVersions.FIRST; statements(version).isPresent(); version++) {
            for (String module : MODULES) {
                for (String sql : readScript(module, version).orElse(List.of())) {
                    Matcher table = CREATE_TABLE.matcher(sql.toUpperCase(Locale.ROOT));
                    if (table.lookingAt()) {
                        owners.put(table.group(1), module);
                    }
                }
            }
        }
        return Map.copyOf(owners);
    }

    private static Optional<List<String>> readScript(String module, int version) {
        return SqlScript.read(DIRECTORY + module + "/version-" + version + ".sql");
    }
}
