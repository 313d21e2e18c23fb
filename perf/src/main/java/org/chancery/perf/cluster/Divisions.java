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

/** P01 knows three divisions, and each shard needs one: further ones are made up, in which every address is known. */
final class Divisions {

    /** System property that tells a {@link LoadedNode} how many it needs. */
    static final String COUNT = "chancery.bench.divisions";

    private static final int FIRST_MADE_UP = 659_000;
    private static final String CHECK = "estCheck";

    private Divisions() {}

    /** @param shard counted from 0, the main one */
    static String of(int shard) {
        return shard == 0 ? P01Load.DIVISION : Integer.toString(FIRST_MADE_UP + shard);
    }

    /** The same node, whose P01 takes companies of so many shards. */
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

    /** Puts it before the usual one, wherever a form offers that. */
    private static byte[] offering(String division, byte[] file) {
        String usual = "\"value\": \"" + P01Load.DIVISION + "\"";
        return new String(file, StandardCharsets.UTF_8)
                .replace(usual, "\"value\": \"%1$s\", \"label\": \"%1$s\"}, {%2$s".formatted(division, usual))
                .getBytes(StandardCharsets.UTF_8);
    }
}
