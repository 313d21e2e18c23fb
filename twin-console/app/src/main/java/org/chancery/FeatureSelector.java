package org.chancery;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.module.EngineModule;
import org.chancery.engine.api.module.EngineModules;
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

    private static final String BLOCKED_PACKAGES = "vaadin.blocked-packages";

    /** After the settings and the logging are loaded, and before any listener that uses the modules. */
    @Override
    public int getOrder() {
        return 0;
    }

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        ConfigurableEnvironment environment = event.getEnvironment();
        Set<String> setting = Binder.get(environment)
                .bindOrCreate("chancery", ChanceryProperties.class)
                .features();
        List<EngineModule> installed = EngineModules.installedFeatures();
        EngineModules.select(
                setting.equals(Set.of("all"))
                        ? installed.stream().map(EngineModule::id).toList()
                        : setting);
        List<String> hidden = installed.stream()
                .filter(feature -> !EngineModules.isListed(feature.id()))
                .map(feature -> feature.packageName() + ".")
                .toList();
        if (!hidden.isEmpty()) {
            String blocked = Stream.concat(Stream.ofNullable(environment.getProperty(BLOCKED_PACKAGES)), hidden.stream())
                    .collect(Collectors.joining(","))
                    .replace('.', '/');
            environment
                    .getPropertySources()
                    .addFirst(new MapPropertySource("features", Map.of(BLOCKED_PACKAGES, blocked)));
            event.getSpringApplication()
                    .addInitializers(context ->
                            context.getBeanFactory().registerSingleton("hiddenFeatures", excluding(hidden)));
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
