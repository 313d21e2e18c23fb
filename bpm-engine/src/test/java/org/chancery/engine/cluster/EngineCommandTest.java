package org.chancery.engine.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.cases.UngatedEngineFixture.ANALYST;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.chancery.engine.ModelService;
import org.chancery.engine.cases.LicenceBundles;
import org.chancery.engine.cases.UngatedEngineFixture;
import org.junit.jupiter.api.Test;

class EngineCommandTest {

    @Test
    void deploymentWhoseAnswerWasLostDoesNotUndoALaterOne() {
        try (UngatedEngineFixture fixture = LicenceBundles.open()) {
            EngineServices services = fixture.services.services();
            EngineCommand first = new EngineCommand.Deploy(ANALYST, "licence", revision("first"));
            String result = first.execute(services);
            new EngineCommand.Deploy(ANALYST, "licence", revision("second")).execute(services);
            List<ModelService.Version> active = fixture.models().versions();

            assertThat(first.previousResult(services, UUID.randomUUID())).isEqualTo(result);
            assertThat(fixture.models().versions()).isEqualTo(active);
        }
    }

    private static Map<String, byte[]> revision(String remark) {
        Map<String, byte[]> files = new HashMap<>(LicenceBundles.bundle().resources());
        files.replaceAll((name, file) ->
                name.endsWith(".bpmn") ? (new String(file, UTF_8) + "<!-- " + remark + " -->").getBytes(UTF_8) : file);
        return files;
    }
}
