package org.chancery.processes;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.chancery.engine.ModelFiles;

/**
 * Loads a service's bundled files, as content by name. Callers list the names, separated by whitespace and without
 * extension, because a directory in a jar cannot be listed.
 */
public final class BundledServiceFiles {

    private BundledServiceFiles() {}

    /** Loads the process, its message bundles, and these forms and decisions. File names start with the service key. */
    public static Map<String, byte[]> models(String service, String forms, String decisions) {
        Map<String, byte[]> files = new HashMap<>();
        Stream.concat(
                        Stream.of(".bpmn", "_en.properties", "_zh_CN.properties"),
                        splitNames(forms).map(form -> "-" + form + ".form"))
                .map(service::concat)
                .forEach(file -> files.put(file, read(service + "/" + file)));
        splitNames(decisions)
                .map(decision -> service + "-" + decision + ".dmn")
                .forEach(file -> files.put(file, read("/decisions/" + file)));
        return files;
    }

    /** Loads scenarios from the service's {@code scenarios} directory. */
    public static Map<String, String> scenarios(String service, String names) {
        Map<String, String> files = new HashMap<>();
        splitNames(names)
                .map(name -> name + ModelFiles.SCENARIO)
                .forEach(file ->
                        files.put(file, new String(read(service + "/scenarios/" + file), StandardCharsets.UTF_8)));
        return files;
    }

    /** Also loads the default business registration application, with which these scenarios start. */
    public static Map<String, String> scenariosWithDefaults(String service, String names) {
        Map<String, String> files = scenarios("est", "usual");
        files.putAll(scenarios(service, names));
        return files;
    }

    private static Stream<String> splitNames(String listed) {
        return Stream.of(listed.strip().split("\\s+"));
    }

    private static byte[] read(String resource) {
        try (InputStream in = BundledServiceFiles.class.getResourceAsStream(resource)) {
            return Objects.requireNonNull(in, resource).readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
