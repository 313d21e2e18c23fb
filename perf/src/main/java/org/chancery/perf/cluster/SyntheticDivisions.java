package org.chancery.perf.cluster;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.ShardablePack;
import org.chancery.perf.gate.RegistrationWorkload;

/**
 * Generates extra divisions in which every address is valid. Each shard needs one, and business registration defines
 * only three.
 */
final class SyntheticDivisions {

    /** The system property with the number of divisions that a {@link LoadTestNode} needs. */
    static final String COUNT_PROPERTY = "chancery.bench.divisions";

    private static final int FIRST_SYNTHETIC_CODE = 659_000;

    private SyntheticDivisions() {}

    /** @param shard the shard index; 0 is the main shard */
    static String forShard(int shard) {
        return shard == 0 ? RegistrationWorkload.DIVISION : Integer.toString(FIRST_SYNTHETIC_CODE + shard);
    }

    /**
     * Returns a configuration whose business registration service runs in this many shards, and so writes no registers.
     *
     * @param count 0 to leave the service as it is
     */
    static EngineConfig extendConfig(int count, EngineConfig config) {
        if (count == 0) {
            return config;
        }
        ServiceBundle registration = config.services().getFirst();
        Map<String, byte[]> files = ShardablePack.of(registration.resources());
        Map<String, String> demoData = new HashMap<>(registration.demoData());
        for (String division :
                IntStream.range(1, count).mapToObj(SyntheticDivisions::forShard).toList()) {
            demoData.merge("districts.csv", "%1$s,%1$s,,2020-01-01\n".formatted(division), String::concat);
            demoData.merge("streets.csv", division + "/示范路,1,200,2020-01-01\n", String::concat);
        }
        List<ServiceBundle> services =
                List.of(new ServiceBundle(registration.name(), files, Map.of(), registration.calendar())
                        .withDemoData(demoData));
        return new EngineConfig(
                        config.nodeId(), config.database(), config.clock(), services, config.checks(), config.runJobs())
                .withDataDirectory(config.dataDirectory().orElseThrow());
    }
}
