package org.chancery.engine.deployment;

import java.time.ZoneOffset;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.expression.FeelExpression;
import org.operaton.bpm.engine.RepositoryService;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.repository.DecisionDefinition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Parses models and decisions and loads FEEL when a standby starts. Otherwise the first command after its promotion
 * would take seconds. Read-only.
 */
public final class ModelCacheWarmer {

    private static final Logger LOG = LoggerFactory.getLogger(ModelCacheWarmer.class);

    private ModelCacheWarmer() {}

    /** Failures are only logged; they recur and are reported on first use. */
    public static void warmUp(ProcessEngineConfigurationImpl engine, DefaultModelService models) {
        try {
            for (ModelService.Service service : models.services()) {
                models.files().editableFields(service.definitionId());
                engine.getRepositoryService().getBpmnModelInstance(service.definitionId());
            }
            RepositoryService repository = engine.getRepositoryService();
            for (DecisionDefinition decision :
                    repository.createDecisionDefinitionQuery().latestVersion().list()) {
                repository.getDecisionDefinition(decision.getId());
            }
            FeelExpression.parse("not(1 + 1 > 2)").evaluate(name -> null, ZoneOffset.UTC);
        } catch (RuntimeException e) {
            LOG.info(
                    "Cache warm-up failed; models will be loaded on first use: {}",
                    e.getClass().getName());
        }
    }
}
