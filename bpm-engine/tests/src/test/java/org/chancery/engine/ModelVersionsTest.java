package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.cases.LicenceBundles;
import org.chancery.engine.node.EngineNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.operaton.bpm.engine.impl.persistence.deploy.cache.DeploymentCache;

/** Operaton parses one model at a time, so a page that needs them all stalls every user after a restart. */
class ModelVersionsTest {

    @Test
    void versionsAreFoundWithoutParsingTheirModels(@TempDir Path directory) {
        LicenceNodeFixture node = new LicenceNodeFixture(directory);
        try (Engine engine = EngineNode.start(node.config(LicenceBundles.bundle()), node.ledger, node.keys)) {
            DeploymentCache cache = ((ProcessEngineConfigurationImpl)
                            ((EngineNode) engine).processEngine().getProcessEngineConfiguration())
                    .getDeploymentCache();
            cache.purgeCache();

            ModelService.Version newest = engine.models().versions().getFirst();

            assertThat(engine.models().version(newest.definitionId())).isEqualTo(newest);
            assertThat(cache.getBpmnModelInstanceCache().size()).isZero();
            assertThatThrownBy(() -> engine.models().version("unknown")).isInstanceOf(EngineException.NotFound.class);
        }
    }
}
