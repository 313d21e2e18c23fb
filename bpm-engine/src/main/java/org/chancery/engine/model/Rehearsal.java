package org.chancery.engine.model;

import javax.script.ScriptException;
import org.chancery.engine.Models;
import org.operaton.bpm.engine.RepositoryService;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.repository.DecisionDefinition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A standby executes nothing, so whoever acts first after its promotion would wait seconds while models and decisions are parsed and FEEL
 * is loaded. It does both as it starts. Nothing is written.
 */
public final class Rehearsal {

    private static final Logger LOG = LoggerFactory.getLogger(Rehearsal.class);

    private Rehearsal() {}

    /** What fails here is met again, and told, when somebody needs it. */
    public static void of(ProcessEngineConfigurationImpl engine, DeployedModels models) {
        try {
            for (Models.Service service : models.services()) {
                models.files().entryFields(service.definitionId());
                engine.getRepositoryService().getBpmnModelInstance(service.definitionId());
            }
            RepositoryService repository = engine.getRepositoryService();
            for (DecisionDefinition decision :
                    repository.createDecisionDefinitionQuery().latestVersion().list()) {
                repository.getDecisionDefinition(decision.getId());
            }
            engine.getCommandExecutorTxRequired()
                    .execute(context -> engine.getScriptingEngines().getScriptEngineForLanguage("feel"))
                    .eval("not(1 + 1 > 2 or \"a\" = \"b\")");
        } catch (ScriptException | RuntimeException e) {
            LOG.info(
                    "Cache warm-up failed; models will be loaded on first use: {}", e.getClass().getName());
        }
    }
}
