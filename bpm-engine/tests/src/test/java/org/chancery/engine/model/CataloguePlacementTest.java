package org.chancery.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.model.CataloguePlacement;
import org.chancery.engine.api.model.CataloguePlacement.Audience;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CataloguePlacementTest {

    private static ModelFile model(String name, String value) {
        return ModelFile.readDeployed("dog", """
                <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
                    xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
                  <process id="dog" isExecutable="true"><extensionElements><camunda:properties>
                    <camunda:property name="%s" value="%s"/>
                  </camunda:properties></extensionElements></process>
                </definitions>""".formatted(name, value).getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void serviceIsForPeopleAndBusinessesUnlessItSaysOtherwise() {
        assertThat(ProcessMetadataParser.parse(model("featured", "true"), "dog").placement())
                .isEqualTo(new CataloguePlacement(Set.of(Audience.PEOPLE, Audience.BUSINESSES), true));
        assertThat(ProcessMetadataParser.parse(model("audience", "government"), "dog")
                        .placement())
                .isEqualTo(new CataloguePlacement(Set.of(Audience.GOVERNMENT), false));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"audience|people, staff", "featured|yes"})
    void unknownValueIsAnError(String name, String value) {
        ModelFile file = model(name, value);

        assertThat(ExtensionPropertyRules.checkPlacement(
                        null, file, file.graph().process("dog").orElseThrow().element()))
                .extracting(Finding::code)
                .containsExactly("model.placement");
    }
}
