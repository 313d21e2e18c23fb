package org.chancery.engine.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.ANALYST;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;

import java.util.List;
import java.util.Map;
import org.chancery.engine.api.EngineException.ModelRefused;
import org.chancery.engine.api.EngineException.ModelRefused.Finding;
import org.chancery.engine.api.EngineException.NotPermitted;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.api.workbench.ModelCheckService;
import org.chancery.engine.fixtures.SharedEngine;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests that model checks report the same findings as a deployment, without deploying. */
class ModelCheckServiceTest {

    private static final ModelFiles VALID = ModelFiles.of(Map.of(
            "licence.bpmn", LicenceModels.BPMN + "\n",
            "apply.form", LicenceModels.APPLY,
            "register.form", LicenceModels.REGISTER,
            "supplement.form", LicenceModels.SUPPLEMENT,
            "tax.form", LicenceModels.TAX,
            "usual.scenario", "not deployed"));

    private static SharedEngine fixture;
    private static ModelCheckService checks;

    @BeforeAll
    static void open() {
        fixture = SharedEngine.borrow();
        checks = fixture.service(ModelCheckService.class);
    }

    @AfterAll
    static void close() {
        fixture.close();
    }

    @Test
    void checkingDoesNotDeploy() {
        List<ModelService.Version> before = fixture.models().versions();
        assertThat(checks.check(AUDITOR, VALID).errors())
                .extracting(Finding::resource)
                .doesNotContain("usual.scenario");
        assertThat(fixture.models().versions()).isEqualTo(before);
    }

    @Test
    void reportsEveryReasonToRejectADeployment() {
        ModelFiles broken = VALID.with(Map.of(
                "licence.bpmn", LicenceModels.BPMN.replace("formRef=\"tax\"", "formRef=\"gone\""),
                "quota.dmn", "<definitions/>",
                "notes.txt", ""));
        List<Finding> errors = checks.check(ANALYST, broken).errors();
        assertThat(errors).extracting(Finding::code).contains("model.missing-form", "model.dmn", "model.file-type");
        assertThatThrownBy(() -> fixture.models().deploy(ANALYST, "licence", broken.resources()))
                .isInstanceOfSatisfying(
                        ModelRefused.class, rejection -> assertThat(errors).containsAll(rejection.findings()));
    }

    /** Otherwise the checks would accept files that cannot be deployed. */
    @Test
    void reportsErrorsThatTheEngineFindsOnlyWhenDeploying() {
        String messageStart = """
                <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="t">
                  <message id="m" name="amr-go"/><process id="%s" isExecutable="true">
                    <startEvent id="s"><messageEventDefinition messageRef="m"/></startEvent>
                    <sequenceFlow id="f" sourceRef="s" targetRef="e"/><endEvent id="e"/></process></definitions>""";
        String decision = """
                <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="d" name="d" namespace="n">
                  <decision id="quota" name="q">%s<literalExpression><text>1</text></literalExpression></decision>
                </definitions>""";
        String requires = "<informationRequirement><requiredDecision href='#gone'/></informationRequirement>";
        ModelFiles first = ModelFiles.of(Map.of("first.bpmn", messageStart.formatted("first")));
        fixture.models().deploy(ANALYST, "first", first.resources());
        assertThat(checks.check(ANALYST, first).errors())
                .extracting(Finding::code)
                .doesNotContain("model.start-message");

        ModelFiles doubled = VALID.with(Map.of(
                "second.bpmn", messageStart.formatted("second"),
                "same.bpmn", LicenceModels.BPMN,
                "tax2.form", LicenceModels.TAX,
                "a.dmn", decision.formatted(""),
                "b.dmn", decision.formatted(requires)));
        assertThat(checks.check(ANALYST, doubled).errors())
                .extracting(found -> found.code() + " " + found.resource() + " " + found.element())
                .contains(
                        "model.start-message second.bpmn s",
                        "model.key-twice same.bpmn licence",
                        "model.form-twice tax2.form ",
                        "model.key-twice b.dmn quota",
                        "table.requirement b.dmn quota");
    }

    @Test
    void overlapStopsADeploymentAndAGapIsAWarning() {
        ModelFiles files = VALID.with(Map.of("fee.dmn", """
                <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="fees" name="fees" namespace="test">
                  <decision id="fee" name="Fee"><decisionTable id="table">
                    <input id="in"><inputExpression typeRef="integer"><text>age</text></inputExpression></input>
                    <output id="out" name="fee" />
                    <rule id="adult"><inputEntry><text>>= 18</text></inputEntry><outputEntry><text>9</text></outputEntry></rule>
                    <rule id="old"><inputEntry><text>>= 65</text></inputEntry><outputEntry><text>0</text></outputEntry></rule>
                  </decisionTable></decision>
                </definitions>"""));
        assertThat(checks.check(ANALYST, files).warnings())
                .extracting(Finding::code)
                .contains("table.gap");
        assertThatThrownBy(() -> fixture.models().deploy(ANALYST, "licence", files.resources()))
                .isInstanceOfSatisfying(
                        ModelRefused.class,
                        rejection -> assertThat(rejection.findings())
                                .extracting(finding -> finding.element() + " " + finding.code())
                                .containsExactly("old table.overlap"));
    }

    @Test
    void clerkIsRejected() {
        assertThatThrownBy(() -> checks.check(AMR_LI, VALID)).isInstanceOf(NotPermitted.class);
    }
}
