package org.chancery.perf.cluster;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.chancery.engine.EngineConfig;
import org.chancery.engine.ServiceBundle;
import org.chancery.engine.Work;
import org.chancery.perf.gate.P01Load;

/**
 * Generates extra divisions in which every address is valid. Each shard needs one, and business registration defines
 * only three.
 */
final class Divisions {

    /** The system property with the number of divisions that a {@link LoadedNode} needs. */
    static final String COUNT = "chancery.bench.divisions";

    private static final int FIRST_MADE_UP = 659_000;
    private static final String CHECK = "estCheck";

    private Divisions() {}

    /** @param shard the shard index; 0 is the main shard */
    static String of(int shard) {
        return shard == 0 ? P01Load.DIVISION : Integer.toString(FIRST_MADE_UP + shard);
    }

    /** Returns a configuration whose business registration service accepts divisions for this many shards. */
    static EngineConfig atLeast(int count, EngineConfig config) {
        if (count == 1) {
            return config;
        }
        ServiceBundle est = config.services().getFirst();
        Map<String, byte[]> files = new HashMap<>(est.resources());
        IntStream.range(1, count).forEach(shard -> files.replaceAll((name, file) -> offering(of(shard), file)));
        Map<String, Work> works = new HashMap<>(est.works());
        works.put(CHECK, context -> {
            est.works().get(CHECK).run(context);
            context.set("addressKnown", true);
        });
        List<ServiceBundle> services = List.of(new ServiceBundle(est.name(), files, works, est.counting()));
        return new EngineConfig(
                config.nodeId(), config.database(), config.clock(), services, config.checks(), config.runJobs());
    }

    /** Inserts the division before the default one in every form that offers it. */
    private static byte[] offering(String division, byte[] file) {
        String usual = "\"value\": \"" + P01Load.DIVISION + "\"";
        return new String(file, StandardCharsets.UTF_8)
                .replace(usual, "\"value\": \"%1$s\", \"label\": \"%1$s\"}, {%2$s".formatted(division, usual))
                .getBytes(StandardCharsets.UTF_8);
    }
}
