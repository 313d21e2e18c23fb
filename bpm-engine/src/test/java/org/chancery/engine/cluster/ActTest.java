package org.chancery.engine.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.casework.BareEngine.ANALYST;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.chancery.engine.Models;
import org.chancery.engine.casework.BareEngine;
import org.chancery.engine.casework.LicenceParts;
import org.junit.jupiter.api.Test;

class ActTest {

    @Test
    void aDeploymentWhoseAnswerWasLostDoesNotUndoALaterOne() {
        try (BareEngine bench = LicenceParts.open()) {
            Desks desks = bench.faces.desks();
            Act first = new Act.Deploy(ANALYST, "licence", edition("first"));
            String told = first.on(desks);
            new Act.Deploy(ANALYST, "licence", edition("second")).on(desks);
            List<Models.Version> inForce = bench.models().versions();

            assertThat(first.done(desks, UUID.randomUUID())).isEqualTo(told);
            assertThat(bench.models().versions()).isEqualTo(inForce);
        }
    }

    private static Map<String, byte[]> edition(String remark) {
        Map<String, byte[]> files = new HashMap<>(LicenceParts.bundle().resources());
        files.replaceAll((name, file) ->
                name.endsWith(".bpmn") ? (new String(file, UTF_8) + "<!-- " + remark + " -->").getBytes(UTF_8) : file);
        return files;
    }
}
