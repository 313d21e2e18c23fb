package org.chancery;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.module.EngineModule;
import org.chancery.engine.api.module.EngineModules;
import org.chancery.startup.DataDirectory;
import org.springframework.boot.context.TypeExcludeFilter;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.core.type.classreading.MetadataReaderFactory;

/**
 * Applies {@code chancery.features} to the engine, and hides the packages of all other features from Spring's and
 * Vaadin's scanning (ADR 0064). {@code spring.factories} registers it, so maintenance commands obey the setting too.
 */
final class FeatureSelector implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {

    private static final String SETTING = "chancery.features";
    private static final String FILE = "features.txt";
    private static final Set<String> ALL = Set.of("all");
    private static final String BLOCKED_PACKAGES = "vaadin.blocked-packages";

    /** After the settings and the logging are loaded, and before any listener that uses the modules. */
    @Override
    public int getOrder() {
        return 0;
    }

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        ConfigurableEnvironment environment = event.getEnvironment();
        Set<String> setting = readSetting(environment);
        List<EngineModule> installed = EngineModules.installedFeatures();
        EngineModules.select(
                setting.equals(ALL) ? installed.stream().map(EngineModule::id).toList() : setting);
        List<String> hidden = installed.stream()
                .filter(feature -> !EngineModules.isListed(feature.id()))
                .map(feature -> feature.packageName() + ".")
                .toList();
        if (!hidden.isEmpty()) {
            String blocked = Stream.concat(
                            Stream.ofNullable(environment.getProperty(BLOCKED_PACKAGES)), hidden.stream())
                    .collect(Collectors.joining(","))
                    .replace('.', '/');
            environment
                    .getPropertySources()
                    .addFirst(new MapPropertySource("features", Map.of(BLOCKED_PACKAGES, blocked)));
            event.getSpringApplication()
                    .addInitializers(
                            context -> context.getBeanFactory().registerSingleton("hiddenFeatures", excluding(hidden)));
        }
    }

    /**
     * Returns the setting, or else the list with which the node last ran. An enabled feature cannot be turned off, so a
     * forgotten option must not enable all of them.
     */
    static Set<String> readSetting(ConfigurableEnvironment environment) {
        Path directory = DataDirectory.locate(environment);
        if (Files.exists(directory.resolve(FILE))) {
            try {
                Map<String, Object> saved = Map.of(
                        SETTING, Files.readString(directory.resolve(FILE)).strip());
                environment.getPropertySources().addLast(new MapPropertySource(FILE, saved));
            } catch (IOException e) {
                throw new DataDirectory.UnusableException(directory, e);
            }
        }
        return Binder.get(environment)
                .bindOrCreate("chancery", ChanceryProperties.class)
                .features();
    }

    /** Writes only a changed list, because a node must be able to start on a full disk. */
    static void save(Path directory, Set<String> setting) {
        Path file = directory.resolve(FILE);
        String text = String.join(",", new TreeSet<>(setting)) + "\n";
        try {
            if (setting.equals(ALL)) {
                Files.deleteIfExists(file);
            } else if (!Files.exists(file) || !Files.readString(file).equals(text)) {
                Path temporary = Files.writeString(
                        directory.resolve(FILE + ".new"), text, CREATE, TRUNCATE_EXISTING, WRITE, SYNC);
                Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException e) {
            throw new DataDirectory.UnusableException(directory, e);
        }
    }

    private static TypeExcludeFilter excluding(List<String> packages) {
        return new TypeExcludeFilter() {
            @Override
            public boolean match(MetadataReader type, MetadataReaderFactory readers) {
                return packages.stream().anyMatch(type.getClassMetadata().getClassName()::startsWith);
            }
        };
    }
}
