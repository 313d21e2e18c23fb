package org.chancery.engine.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.ANALYST;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.util.Map;
import org.chancery.engine.EachDatabase;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.fixtures.SharedEngine;
import org.chancery.engine.fixtures.TestFiles;
import org.junit.jupiter.api.Test;

/**
 * Tests a called process that declares a field public although the caller's form encrypts it. This cannot be validated
 * at deployment, because either deployment may change later.
 */
@EachDatabase
class CalledProcessPrivacyTest {

    private static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <process id="%s" isExecutable="true">
                <startEvent id="s" %s/>
                <sequenceFlow id="f" sourceRef="s" targetRef="x"/>
                %s
                <sequenceFlow id="g" sourceRef="x" targetRef="e"/>
                <endEvent id="e"/>
              </process>
            </definitions>""";

    @Test
    void encryptedValueIsNotShownInAnotherFormsPublicField() {
        try (SharedEngine fixture = SharedEngine.borrow()) {
            fixture.models()
                    .deploy(
                            ANALYST,
                            "called",
                            TestFiles.files(
                                    "called.bpmn",
                                    BPMN.formatted(
                                            "called",
                                            "",
                                            "<userTask id='x' camunda:candidateGroups='amr' camunda:formRef='see'"
                                                    + " camunda:formRefBinding='deployment'/>"),
                                    "see.form",
                                    """
                    {"id":"see","components":[
                      {"type":"textfield","key":"citizen","properties":{"privacy":"public"}},
                      {"type":"textfield","key":"plans"},
                      {"type":"textfield","key":"company","properties":{"privacy":"public"}}]}"""));
            fixture.models()
                    .deploy(
                            ANALYST,
                            "calling",
                            TestFiles.files(
                                    "calling.bpmn",
                                    BPMN.formatted(
                                            "calling",
                                            "camunda:formRef='ask' camunda:formRefBinding='deployment'",
                                            "<callActivity id='x' calledElement='called'><extensionElements>"
                                                    + "<camunda:in variables='all'/></extensionElements></callActivity>"),
                                    "ask.form",
                                    """
                    {"id":"ask","components":[
                      {"type":"textfield","key":"company","properties":{"privacy":"public","title":"true"}},
                      {"type":"textfield","key":"citizen"},
                      {"type":"textfield","key":"plans"}]}"""));
            fixture.cases().start(FOUNDER, "calling", Map.of("company", "天山", "citizen", "650102", "plans", "乳业"), "k");
            UserTaskService.Task task = fixture.tasks().inbox(AMR_LI).getFirst();
            assertThat(fixture.tasks().open(AMR_LI, task.id()).values())
                    .isEqualTo(Map.of("company", "天山", "plans", "乳业"));
        }
    }
}
