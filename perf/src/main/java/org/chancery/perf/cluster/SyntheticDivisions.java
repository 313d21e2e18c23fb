package org.chancery.perf.cluster;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.ServiceTaskHandler;
import org.chancery.perf.gate.RegistrationWorkload;

/**
 * Generates extra divisions in which every address is valid. Each shard needs one, and business registration defines
 * only three.
 */
final class SyntheticDivisions {

    /** The system property with the number of divisions that a {@link LoadTestNode} needs. */
    static final String COUNT_PROPERTY = "chancery.bench.divisions";

    private static final int FIRST_SYNTHETIC_CODE = 659_000;
    private static final String CHECK = "estCheck";

    private SyntheticDivisions() {}

    /** @param shard the shard index; 0 is the main shard */
    static String forShard(int shard) {
        return shard == 0 ? RegistrationWorkload.DIVISION : Integer.toString(FIRST_SYNTHETIC_CODE + shard);
    }

    /** Returns a configuration whose business registration service accepts divisions for this many shards. */
    static EngineConfig extendConfig(int count, EngineConfig config) {
        if (count == 1) {
            return config;
        }
        ServiceBundle registration = config.services().getFirst();
        Map<String, byte[]> files = new HashMap<>(registration.resources());
        IntStream.range(1, count)
                .forEach(shard -> files.replaceAll((name, file) -> addFormOption(forShard(shard), file)));
        Map<String, ServiceTaskHandler> handlers = new HashMap<>(registration.handlers());
        handlers.put(CHECK, context -> {
            registration.handlers().get(CHECK).run(context);
            context.setVariable("addressKnown", true);
        });
        List<ServiceBundle> services =
                List.of(new ServiceBundle(registration.name(), files, handlers, registration.calendar()));
        return new EngineConfig(
                config.nodeId(), config.database(), config.clock(), services, config.checks(), config.runJobs());
    }

    /** Inserts the division before the default one in every form that offers it. */
    private static byte[] addFormOption(String division, byte[] file) {
        String defaultOption = "\"value\": \"" + RegistrationWorkload.DIVISION + "\"";
        return new String(file, StandardCharsets.UTF_8)
                .replace(
                        defaultOption,
                        "\"value\": \"%1$s\", \"label\": \"%1$s\"}, {%2$s".formatted(division, defaultOption))
                .getBytes(StandardCharsets.UTF_8);
    }
}
