package org.chancery.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.chancery.OfflineNode;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The {@code --set} option, which overrides the environment and configuration files. */
class SettingOptions {

    /** The settings file in a data directory. The environment overrides it. */
    static final String FILE = "node.properties";

    @Option(
            names = "--set",
            paramLabel = "NAME=VALUE",
            scope = ScopeType.INHERIT,
            description = "Override a setting, such as `chancery.zone=UTC`.")
    private Map<String, String> overrides = new LinkedHashMap<>();

    Map<String, String> overrides() {
        return overrides;
    }

    /** Returns Spring Boot's arguments. The data directory cannot be overridden, since commands lock it. */
    String[] springArguments(Path data, Map<String, String> defaults) {
        Map<String, String> settings = new LinkedHashMap<>(defaults);
        if (Files.exists(data.resolve(FILE))) {
            settings.put("spring.config.import", "file:" + data.resolve(FILE).toAbsolutePath());
        }
        settings.putAll(overrides);
        settings.put("chancery.data", data.toString());
        return settings.entrySet().stream()
                .map(setting -> "--" + setting.getKey() + "=" + setting.getValue())
                .toArray(String[]::new);
    }

    OfflineNode load(Path data) {
        return new OfflineNode(springArguments(data, Map.of()));
    }
}
