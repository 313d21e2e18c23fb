package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.casework.BareEngine.ANALYST;
import static org.chancery.engine.casework.BareEngine.FOUNDER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that Camunda 7 files with Camunda Modeler's attributes and defaults deploy unchanged. */
class CamundaModelerTest {

    @Test
    void aProcessWithItsTableAndFormRuns(@TempDir Path folder) throws IOException {
        Map<String, byte[]> files = new HashMap<>();
        for (String name : List.of("refund.bpmn", "large.dmn", "refund.form")) {
            files.put(name, Files.readAllBytes(Path.of("src/test/resources/camunda-modeler", name)));
        }
        try (Engine engine = new LicenceNode(folder).start()) {
            Checks.Verdict verdict = engine.workbench().checks().of(ANALYST, ModelFiles.read(files));
            assertThat(verdict.errors()).isEmpty();
            assertThat(verdict.warnings())
                    .filteredOn(finding -> finding.code().equals("model.latest-decision"))
                    .extracting(Finding::element)
                    .containsExactly("Activity_decide");
            engine.models().deploy(ANALYST, "refund", files);

            assertThat(stands(engine, 1000)).containsExactly("Activity_review");
            assertThat(stands(engine, 999)).containsExactly("Activity_pay");
        }
    }

    private static List<String> stands(Engine engine, int amount) {
        String number = engine.cases().start(FOUNDER, "refund", Map.of("amount", amount), "key-" + amount);
        return engine.cases().view(FOUNDER, number).tokens();
    }
}
