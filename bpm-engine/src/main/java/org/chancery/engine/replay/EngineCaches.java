package org.chancery.engine.replay;

import java.util.Set;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.persistence.deploy.cache.DeploymentCache;

/** Clears the process engine's cache of parsed models whenever it may be stale (I1). */
public final class EngineCaches {

    private final ProcessEngineConfigurationImpl engine;

    public EngineCaches(ProcessEngineConfigurationImpl engine) {
        this.engine = engine;
    }

    public void drop() {
        DeploymentCache cache = engine.getDeploymentCache();
        if (cache != null) {
            cache.discardProcessDefinitionCache();
            cache.discardDecisionDefinitionCache();
            cache.discardDecisionRequirementsDefinitionCache();
        }
    }

    /** Clears the cache if replay changed a repository table. */
    public void replayed(Set<String> tables) {
        if (tables.stream().anyMatch(table -> table.startsWith("ACT_RE_"))) {
            drop();
        }
    }
}
