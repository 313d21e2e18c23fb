package org.chancery.processes;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.chancery.engine.ModelFiles;

/** The scenarios that come with a service: the folder {@code scenarios} beside its models. */
public final class ShippedScenarios {

    private ShippedScenarios() {}

    /**
     * @param names parted by white space, without their ending; a folder in a jar cannot be listed
     * @return file name to content, with the usual application for P01, by which every service so far begins
     */
    public static Map<String, String> of(String service, String names) {
        Map<String, String> files = new HashMap<>(Map.of("usual" + ModelFiles.SCENARIO, read("est", "usual")));
        for (String name : names.strip().split("\\s+")) {
            files.put(name + ModelFiles.SCENARIO, read(service, name));
        }
        return files;
    }

    private static String read(String service, String name) {
        String resource = service + "/scenarios/" + name + ModelFiles.SCENARIO;
        try (InputStream in = ShippedScenarios.class.getResourceAsStream(resource)) {
            return new String(Objects.requireNonNull(in, resource).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
