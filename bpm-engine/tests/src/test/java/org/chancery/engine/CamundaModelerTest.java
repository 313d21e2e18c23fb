package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.fixtures.TestActors.ANALYST;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.workbench.ModelCheckService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that Camunda 7 files with Camunda Modeler's attributes and defaults deploy unchanged. */
class CamundaModelerTest {

    @Test
    void processWithItsTableAndFormRuns(@TempDir Path directory) throws IOException {
        Map<String, byte[]> files = new HashMap<>();
        for (String name : List.of("refund.bpmn", "large.dmn", "refund.form")) {
            files.put(name, Files.readAllBytes(Path.of("src/test/resources/camunda-modeler", name)));
        }
        try (Engine engine = new LicenceNodeFixture(directory).start()) {
            ModelCheckService.Result result =
                    engine.service(ModelCheckService.class).check(ANALYST, ModelFiles.read(files));
            assertThat(result.errors()).isEmpty();
            assertThat(result.warnings())
                    .filteredOn(finding -> finding.code().equals("model.latest-decision"))
                    .extracting(Finding::element)
                    .containsExactly("Activity_decide");
            engine.models().deploy(ANALYST, "refund", files);

            assertThat(startAndListTokens(engine, 1000)).containsExactly("Activity_review");
            assertThat(startAndListTokens(engine, 999)).containsExactly("Activity_pay");
        }
    }

    private static List<String> startAndListTokens(Engine engine, int amount) {
        String number = engine.cases().start(FOUNDER, "refund", Map.of("amount", amount), "key-" + amount);
        return engine.cases().view(FOUNDER, number).tokens();
    }
}
