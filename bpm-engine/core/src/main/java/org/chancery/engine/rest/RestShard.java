package org.chancery.engine.rest;

import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.deployment.DeploymentResourceCache;
import org.chancery.engine.spi.disclosure.DisclosureGate;
import org.operaton.bpm.engine.ProcessEngine;

/** The components that serve REST requests for one shard. */
public record RestShard(
        ProcessEngine engine, UserTaskService tasks, DeploymentResourceCache files, DisclosureGate disclosures) {

    public RestShard(ProcessEngine engine, UserTaskService tasks, DisclosureGate disclosures) {
        this(engine, tasks, new DeploymentResourceCache(engine.getRepositoryService()), disclosures);
    }

    /** Clears the cached models, in case they were read from corrupt rows. */
    public void clearCache() {
        files.clear();
    }
}
