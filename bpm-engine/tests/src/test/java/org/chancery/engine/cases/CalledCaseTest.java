package org.chancery.engine.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.deployment.DeploymentGuard;
import org.chancery.engine.fixtures.SharedEngine;
import org.chancery.engine.fixtures.TestFiles;
import org.junit.jupiter.api.Test;
import org.operaton.bpm.engine.impl.persistence.deploy.cache.DeploymentCache;

/** Tests that a called process belongs to its caller's case, whatever business key the model passes. */
@EachDatabase
class CalledCaseTest {

    private static final String MODELS = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <process id="caller" isExecutable="true">
                <extensionElements>
                  <camunda:executionListener event="start" delegateExpression="${promise}"/>
                </extensionElements>
                <startEvent id="applied" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f1" sourceRef="applied" targetRef="call"/>
                <callActivity id="call" calledElement="called"><extensionElements>
                  <camunda:in businessKey="%s"/></extensionElements></callActivity>
                <sequenceFlow id="f2" sourceRef="call" targetRef="done"/>
                <endEvent id="done"/>
              </process>
              <process id="called" isExecutable="true">
                <startEvent id="begun"/>
                <sequenceFlow id="g1" sourceRef="begun" targetRef="work"/>
                <serviceTask id="work" camunda:delegateExpression="${promise}"/>
                <sequenceFlow id="g2" sourceRef="work" targetRef="ended"/>
                <endEvent id="ended"/>
              </process>
            </definitions>""";

    @Test
    void businessKeyOfAModelLeadsToNoOtherCase() {
        List<String> caseNumbers = new ArrayList<>();
        try (SharedEngine fixture = SharedEngine.borrow(
                new ServiceBundle(
                        "demo",
                        TestFiles.files(
                                "licence.bpmn", LicenceModels.BPMN,
                                "apply.form", LicenceModels.APPLY,
                                "register.form", LicenceModels.REGISTER,
                                "supplement.form", LicenceModels.SUPPLEMENT,
                                "tax.form", LicenceModels.TAX),
                        Map.of("promise", context -> caseNumbers.add(context.caseNumber()))),
                LicenceBundles.checks())) {
            String other = fixture.submit("other");
            DeploymentCache cache = fixture.configuration.getDeploymentCache();
            fixture.configuration
                    .getDeployers()
                    .removeIf(DeploymentGuard.class::isInstance); // as if a rule had missed it
            cache.setDeployers(fixture.configuration.getDeployers());
            fixture.engine
                    .getRepositoryService()
                    .createDeployment()
                    .addString("caller.bpmn", MODELS.formatted(other))
                    .addString("apply.form", LicenceModels.APPLY)
                    .deploy();
            caseNumbers.clear();
            String number = fixture.cases().start(FOUNDER, "caller", LicenceModels.application(), "caller");
            assertThat(number).isNotEqualTo(other);
            assertThat(caseNumbers).containsExactly(number, number);
        }
    }
}
