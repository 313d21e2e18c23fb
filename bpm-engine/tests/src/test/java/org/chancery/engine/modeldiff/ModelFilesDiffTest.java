package org.chancery.engine.modeldiff;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.modeldiff.BpmnDiffTest.PROCESS;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.workbench.ModelDiffService.Change;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

class ModelFilesDiffTest {

    @Test
    void reportsAddedRemovedAndRenamedFiles() {
        assertThat(ModelDiffFixture.between(
                        Map.of("p.bpmn", PROCESS, "old.form", "{\"id\":\"old\"}"),
                        Map.of("permit.bpmn", ModelDiffFixture.applyEdits(PROCESS, "amr", "tax"), "a.scenario", "x")))
                .containsExactly(
                        "BREAKS The task “Check”, department: was “amr”, is “tax”.",
                        "CHANGES The file old.form was removed.",
                        "COSMETIC The file a.scenario is new.",
                        "COSMETIC The file p.bpmn is now called permit.bpmn.");
    }

    @Test
    void unreadableFileHasTheHighestSeverity() {
        String entity = "<!DOCTYPE d [<!ENTITY x SYSTEM 'file:///etc/passwd'>]><d>&x;</d>";
        Map.of("p.bpmn", entity, "d.dmn", "<a>".repeat(200), "f.form", "[".repeat(5_000), "t.properties", "a=\\u12")
                .forEach((file, text) -> assertThat(ModelDiffFixture.between(Map.of(file, ""), Map.of(file, text)))
                        .singleElement()
                        .asString()
                        .startsWith("BREAKS The file " + file + " differs and cannot be read"));
    }

    @Test
    void labelsAreCosmeticButApplicantMessagesAreNot() {
        assertThat(ModelDiffFixture.of(
                        "p_en.properties",
                        "title=Permit\nstatus.REFUSED=60 days",
                        "=Permit",
                        " = Licence\n#",
                        "60",
                        "6"))
                .containsExactly(
                        "CHANGES The texts in p_en.properties, message to applicants for the status REFUSED:"
                                + " was “60 days”, is “6 days”.",
                        "COSMETIC The texts in p_en.properties, text “title”: was “Permit”, is “Licence”.");
    }

    @Test
    void scenarioIsReportedByItsLines() {
        assertThat(ModelDiffFixture.of("a.scenario", "a\nb\nc\n", "b\n", "x\ny\n"))
                .containsExactly("COSMETIC The scenario a.scenario was changed (lines removed: 1, new: 2).");
        assertThat(ModelDiffFixture.of("a.scenario", "a\nb\n", "\n", " \r\n\r\n"))
                .isEmpty();
    }

    @Test
    void againstAVersionAllScenariosAreOneChange() {
        assertThat(ModelDiffFixture.between(Map.of(), Map.of("a.scenario", "a", "b.scenario", "b")))
                .containsExactly("COSMETIC 2 scenarios are included; the earlier revision has none.");
    }

    @Test
    void changeKeepsItsNamesInBothLanguagesThroughJson() throws Exception {
        ModelFiles before = ModelFiles.of(Map.of(
                "p.bpmn",
                PROCESS,
                "p_en.properties",
                "element.check=Look {is}",
                "p_zh_CN.properties",
                "element.check=审核"));
        Change change = ModelFilesDiff.between(
                        before, before.with(Map.of("p.bpmn", ModelDiffFixture.applyEdits(PROCESS, "amr", "tax"))))
                .getFirst();

        ObjectMapper json = JsonMapper.builderWithJackson2Defaults().build();
        Change stored = json.readValue(json.writeValueAsString(change), Change.class);

        assertThat(stored).isEqualTo(change);
        assertThat(stored.message(Locale.ENGLISH)).isEqualTo("The task “Look {is}”, department: was “amr”, is “tax”.");
        assertThat(stored.message(Locale.SIMPLIFIED_CHINESE)).isEqualTo("人工任务“审核”，承办部门：原为“amr”，现为“tax”。");
    }

    @Test
    void longValueIsCutAroundTheDifference() {
        String padding = "x".repeat(10_000);
        assertThat(ModelDiffFixture.of("t.properties", "a=" + padding + "OLD" + padding, "OLD", "NEW"))
                .singleElement()
                .asString()
                .contains("xOLDx", "xNEWx")
                .hasSizeLessThan(1_000);
    }

    @Test
    void floodOfSmallChangesIsCountedAndHidesNoGraveOne() {
        String labels = IntStream.range(0, ModelFilesDiff.MAX_PER_SEVERITY + 7)
                .mapToObj(i -> "field.f" + i + "=x\n")
                .collect(Collectors.joining());
        List<String> changes =
                ModelDiffFixture.between(Map.of("t.properties", ""), Map.of("t.properties", labels + "status.X=y"));
        assertThat(changes).hasSize(ModelFilesDiff.MAX_PER_SEVERITY + 2);
        assertThat(changes.getFirst()).startsWith("CHANGES");
        assertThat(changes.getLast()).isEqualTo("COSMETIC Further changes of this severity are not listed: 7.");
    }
}
