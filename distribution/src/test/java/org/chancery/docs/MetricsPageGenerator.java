package org.chancery.docs;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusNamingConvention;
import java.lang.reflect.Constructor;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.ledger.DiskSpace;
import org.chancery.ledger.Hash;
import org.chancery.ledger.TreeHead;
import org.chancery.ledger.WitnessService;
import org.chancery.ledger.WitnessStatus;
import org.chancery.processes.ShippedPacks;
import org.chancery.rules.TestCalendar;
import org.springframework.beans.BeanUtils;

/**
 * Generates the metrics reference by binding every {@link MeterBinder}, with fake dependencies, to an empty registry.
 * {@code ObservabilityIT} compares the page with what a running node exports.
 */
final class MetricsPageGenerator {

    private static final String INTRODUCTION = """
            # Metrics

            `/actuator/prometheus` serves these metrics, plus `jvm_…`, `process_…` and `http_server_requests_…`. It \
            requires the [monitoring token](../how-to/monitor.md).

            Shards other than `main` have a `shard` label. Commit and disk metrics cover the whole node. \
            Log-only nodes export only disk, JVM and process metrics.
            """;

    private static final WitnessStatus WITNESS = new WitnessStatus(
            "NAME",
            "",
            new TreeHead(0, new Hash(new byte[32])),
            Optional.empty(),
            0,
            Optional.empty(),
            Optional.empty());

    /** Supplies a business calendar, without which the calendar metrics are not registered. */
    private static final EngineConfig CONFIG = TestEngines.config(
            new EngineConfig.Database.H2(Path.of("never-opened")),
            ShippedPacks.demoBundle(ShippedPacks.BUSINESS_REGISTRATION, TestCalendar.legalClock()));

    private static final Map<Class<?>, Object> VALUES = Map.of(
            EngineConfig.class, CONFIG,
            Clock.class, Clock.systemUTC(),
            DiskSpace.class, DiskSpace.unlimited(),
            Tags.class, Tags.empty(),
            List.class, List.of());

    private MetricsPageGenerator() {}

    static String generate() throws Exception {
        return INTRODUCTION + table(false) + "\n## Features\n\nThese are 0 while their feature is disabled.\n"
                + table(true);
    }

    private static String table(boolean ofFeatures) throws Exception {
        MeterRegistry registry = new SimpleMeterRegistry();
        for (Class<?> type : MainSources.classesUsing(MeterBinder.class).keySet()) {
            if (MeterBinder.class.isAssignableFrom(type)
                    && type.getName().startsWith("org.chancery.features.") == ofFeatures) {
                bind(type.asSubclass(MeterBinder.class), registry);
            }
        }
        Map<String, List<Meter.Id>> seriesByName = new TreeMap<>();
        registry.getMeters().stream()
                .map(Meter::getId)
                .filter(id -> id.syntheticAssociation() == null) // skips histogram buckets
                .forEach(id -> seriesByName
                        .computeIfAbsent(exportedName(id), name -> new ArrayList<>())
                        .add(id));
        StringBuilder page = new StringBuilder("\n| Name | Meaning |\n|---|---|\n");
        seriesByName.forEach((name, series) -> page.append("| `" + name + "` | " + meaning(series) + " |\n"));
        return page.toString();
    }

    private static void bind(Class<? extends MeterBinder> type, MeterRegistry registry) throws Exception {
        Constructor<? extends MeterBinder> constructor = BeanUtils.getResolvableConstructor(type);
        Object[] dependencies = Stream.of(constructor.getParameterTypes())
                .map(MetricsPageGenerator::fake)
                .toArray();
        MeterBinder binder = BeanUtils.instantiateClass(constructor, dependencies);
        binder.bindTo(registry);
        if (binder instanceof AutoCloseable resource) {
            resource.close();
        }
    }

    /** Returns a value that suffices to register meters, but not to read them; null for an unknown class. */
    private static Object fake(Class<?> type) {
        if (VALUES.containsKey(type) || !type.isInterface()) {
            return VALUES.get(type);
        }
        return Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) ->
                        type == WitnessService.class ? List.of(WITNESS) : fake(method.getReturnType()));
    }

    private static String exportedName(Meter.Id id) {
        String name = id.getConventionName(new PrometheusNamingConvention());
        return id.getType() == Meter.Type.COUNTER ? name + "_total" : name;
    }

    private static String meaning(List<Meter.Id> series) {
        Meter.Id first = series.getFirst();
        assertThat(first.getDescription()).as("description of %s", first).isNotBlank();
        StringBuilder text = new StringBuilder(first.getDescription());
        if (first.getType() == Meter.Type.TIMER) {
            text.append(" (histogram)");
        }
        first.getTags()
                .forEach(label -> text.append(series.stream()
                        .map(id -> id.getTag(label.getKey()))
                        .distinct()
                        .sorted()
                        .collect(joining("`, `", ". Label `" + label.getKey() + "`: `", "`"))));
        return text.toString();
    }
}
