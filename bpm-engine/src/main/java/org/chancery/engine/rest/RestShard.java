package org.chancery.engine.rest;

import org.chancery.engine.Tasks;
import org.chancery.engine.model.DeployedFiles;
import org.operaton.bpm.engine.ProcessEngine;

/** The components that serve REST requests for one shard. */
public record RestShard(ProcessEngine engine, Tasks tasks, DeployedFiles files) {

    public RestShard(ProcessEngine engine, Tasks tasks) {
        this(engine, tasks, new DeployedFiles(engine.getRepositoryService()));
    }

    /** Clears the cached models, in case they were read from corrupt rows. */
    public void forget() {
        files.forget();
    }
}
