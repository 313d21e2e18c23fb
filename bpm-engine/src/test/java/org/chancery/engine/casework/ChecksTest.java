package org.chancery.engine.casework;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.ANALYST;
import static org.chancery.engine.casework.BareEngine.AUDITOR;

import java.util.List;
import java.util.Map;
import org.chancery.engine.Checks;
import org.chancery.engine.EngineException.ModelRefused;
import org.chancery.engine.EngineException.ModelRefused.Finding;
import org.chancery.engine.EngineException.NotPermitted;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.Models;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests that model checks report the same findings as a deployment, without deploying. */
class ChecksTest {

    private static final ModelFiles SOUND = ModelFiles.of(Map.of(
            "licence.bpmn", Licence.BPMN + "\n",
            "apply.form", Licence.APPLY,
            "register.form", Licence.REGISTER,
            "supplement.form", Licence.SUPPLEMENT,
            "tax.form", Licence.TAX,
            "usual.scenario", "not deployed"));

    private static BareEngine bench;
    private static Checks checks;

    @BeforeAll
    static void open() {
        bench = Licence.open();
        checks = bench.faces.desks().workbench().checks();
    }

    @AfterAll
    static void close() {
        bench.close();
    }

    @Test
    void soundFilesAreNotDeployedByBeingChecked() {
        List<Models.Version> before = bench.models().versions();
        assertThat(checks.of(AUDITOR, SOUND).errors())
                .extracting(Finding::resource)
                .doesNotContain("usual.scenario");
        assertThat(bench.models().versions()).isEqualTo(before);
    }

    @Test
    void allThatADeploymentIsRefusedForIsTold() {
        ModelFiles broken = SOUND.with(Map.of(
                "licence.bpmn", Licence.BPMN.replace("formRef=\"tax\"", "formRef=\"gone\""),
                "quota.dmn", "<definitions/>",
                "notes.txt", ""));
        List<Finding> errors = checks.of(ANALYST, broken).errors();
        assertThat(errors).extracting(Finding::code).contains("model.missing-form", "model.parse", "model.file-type");
        assertThatThrownBy(() -> bench.models().deploy(ANALYST, "licence", broken.resources()))
                .isInstanceOfSatisfying(
                        ModelRefused.class, refused -> assertThat(errors).containsAll(refused.findings()));
    }

    /** Otherwise the checks would accept files that cannot be deployed. */
    @Test
    void soIsWhatTheEngineFindsOnlyWhileItDeploys() {
        String begun = """
                <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="t">
                  <message id="m" name="amr-go"/><process id="%s" isExecutable="true">
                    <startEvent id="s"><messageEventDefinition messageRef="m"/></startEvent>
                    <sequenceFlow id="f" sourceRef="s" targetRef="e"/><endEvent id="e"/></process></definitions>""";
        String decision = """
                <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="d" name="d" namespace="n">
                  <decision id="quota" name="q">%s<literalExpression><text>1</text></literalExpression></decision>
                </definitions>""";
        String requires = "<informationRequirement><requiredDecision href='#gone'/></informationRequirement>";
        ModelFiles first = ModelFiles.of(Map.of("first.bpmn", begun.formatted("first")));
        bench.models().deploy(ANALYST, "first", first.resources());
        assertThat(checks.of(ANALYST, first).errors()).extracting(Finding::code).doesNotContain("model.start-message");

        ModelFiles doubled = SOUND.with(Map.of(
                "second.bpmn", begun.formatted("second"),
                "same.bpmn", Licence.BPMN,
                "tax2.form", Licence.TAX,
                "a.dmn", decision.formatted(""),
                "b.dmn", decision.formatted(requires)));
        assertThat(checks.of(ANALYST, doubled).errors())
                .extracting(found -> found.code() + " " + found.resource() + " " + found.element())
                .contains(
                        "model.start-message second.bpmn s",
                        "model.key-twice same.bpmn licence",
                        "model.form-twice tax2.form ",
                        "model.key-twice b.dmn quota",
                        "table.requirement b.dmn quota");
    }

    @Test
    void anOverlapStopsADeploymentAndAGapIsAWarning() {
        ModelFiles files = SOUND.with(Map.of("fee.dmn", """
                <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="fees" name="fees" namespace="test">
                  <decision id="fee" name="Fee"><decisionTable id="table">
                    <input id="in"><inputExpression typeRef="integer"><text>age</text></inputExpression></input>
                    <output id="out" name="fee" />
                    <rule id="adult"><inputEntry><text>>= 18</text></inputEntry><outputEntry><text>9</text></outputEntry></rule>
                    <rule id="old"><inputEntry><text>>= 65</text></inputEntry><outputEntry><text>0</text></outputEntry></rule>
                  </decisionTable></decision>
                </definitions>"""));
        assertThat(checks.of(ANALYST, files).warnings())
                .extracting(Finding::code)
                .contains("table.gap");
        assertThatThrownBy(() -> bench.models().deploy(ANALYST, "licence", files.resources()))
                .isInstanceOfSatisfying(
                        ModelRefused.class,
                        refused -> assertThat(refused.findings())
                                .extracting(finding -> finding.element() + " " + finding.code())
                                .containsExactly("old table.overlap"));
    }

    @Test
    void aClerkIsNotAnswered() {
        assertThatThrownBy(() -> checks.of(AMR_LI, SOUND)).isInstanceOf(NotPermitted.class);
    }
}
