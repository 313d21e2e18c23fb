package org.chancery.engine.api.module;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The installed {@linkplain EngineModule modules}, ordered by id. Thread-safe. */
public final class EngineModules {

    private static final List<EngineModule> INSTALLED = load();

    private EngineModules() {}

    private static List<EngineModule> load() {
        Map<String, EngineModule> byId = new TreeMap<>();
        for (EngineModule module : ServiceLoader.load(EngineModule.class, EngineModule.class.getClassLoader())) {
            if (!module.id().matches("(?!core$)[a-z][a-z0-9-]{0,31}") || byId.put(module.id(), module) != null) {
                throw new IllegalStateException(module.getClass().getName()
                        + " needs a unique id of up to 32 lower-case letters, digits and hyphens");
            }
        }
        return List.copyOf(byId.values());
    }

    public static boolean isInstalled(String id) {
        return INSTALLED.stream().anyMatch(module -> module.id().equals(id));
    }

    /** Returns the modules that implement an interface. */
    public static <T extends EngineModule> List<T> implementing(Class<T> extension) {
        return INSTALLED.stream()
                .filter(extension::isInstance)
                .map(extension::cast)
                .toList();
    }

    /** Returns what all modules declare, e.g. {@code collect(EngineModule::caseEventTypes)}. */
    public static <T> List<T> collect(Function<EngineModule, Collection<T>> declaration) {
        return INSTALLED.stream().map(declaration).flatMap(Collection::stream).toList();
    }

    /** Returns the base names of the message bundles of the engine and its modules, in lookup order. */
    public static List<String> messageBundles() {
        return Stream.concat(Stream.of("org.chancery.engine.messages"), collect(EngineModule::messageBundles).stream())
                .toList();
    }
}
