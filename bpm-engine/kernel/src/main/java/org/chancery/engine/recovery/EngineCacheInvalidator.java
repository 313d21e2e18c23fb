package org.chancery.engine.recovery;

import java.util.Set;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.persistence.deploy.cache.DeploymentCache;

/** Clears the process engine's cache of parsed models whenever it may be stale (I1). */
public final class EngineCacheInvalidator {

    private final ProcessEngineConfigurationImpl engine;

    public EngineCacheInvalidator(ProcessEngineConfigurationImpl engine) {
        this.engine = engine;
    }

    public void invalidateAll() {
        DeploymentCache cache = engine.getDeploymentCache();
        if (cache != null) {
            cache.discardProcessDefinitionCache();
            cache.discardDecisionDefinitionCache();
            cache.discardDecisionRequirementsDefinitionCache();
        }
    }

    /** Clears the cache if replay changed a repository table. */
    public void onReplayed(Set<String> tables) {
        if (tables.stream().anyMatch(table -> table.startsWith("ACT_RE_"))) {
            invalidateAll();
        }
    }
}
