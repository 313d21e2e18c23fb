package org.chancery.features.monitors.engine;

import java.sql.Connection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.spi.model.DeployedModels;

/** Parses each deployed monitor once for each version of its pack. Thread-safe. */
final class ActiveMonitorCache {

    private final DeployedModels models;
    private final Map<String, Map.Entry<String, Monitor>> parsed = new ConcurrentHashMap<>();

    ActiveMonitorCache(DeployedModels models) {
        this.models = models;
    }

    /** @throws EngineException.NotCurrent if a deployment has just removed it */
    Monitor get(Connection connection, MonitorRepository.Deployed deployed) {
        Map.Entry<String, Monitor> cached = parsed.get(deployed.name());
        if (cached == null || !cached.getKey().equals(deployed.pack())) {
            ModelFiles pack =
                    models.pack(models.findLatestDefinition(deployed.process()).orElseThrow());
            if (!pack.texts().containsKey(deployed.name() + Monitor.SUFFIX)) {
                throw new EngineException.NotCurrent(null);
            }
            cached = Map.entry(
                    deployed.pack(), MonitorParser.parse(pack, deployed.name() + Monitor.SUFFIX, deployed.process()));
            parsed.put(deployed.name(), cached);
        }
        return cached.getValue();
    }
}
