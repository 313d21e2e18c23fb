package org.chancery.engine;

import java.nio.file.Path;
import java.util.Map;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.engine.fixtures.TestEngines;
import org.chancery.engine.fixtures.TestFiles;
import org.chancery.engine.node.EngineNode;
import org.chancery.ledger.Ledger;

/**
 * A test service. The registrar decides before a deadline that the applicant chooses, or the case is withdrawn. An
 * external payment task follows.
 */
public final class ErrandServiceFixture {

    private static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <error id="unpaidError" name="Unpaid" errorCode="unpaid"/>
              <error id="lostError" name="Lost" errorCode="lost"/>
              <process id="errand" name="Errand" isExecutable="true">
                <extensionElements><camunda:properties><camunda:property name="jurisdiction" value="company"/>
                  </camunda:properties></extensionElements>
                <startEvent id="applied" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f1" sourceRef="applied" targetRef="decide"/>
                <userTask id="decide" camunda:candidateGroups="amr" camunda:formRef="decide"
                  camunda:formRefBinding="deployment"/>
                <boundaryEvent id="late" attachedToRef="decide"><timerEventDefinition>
                  <timeDuration>${patience}</timeDuration></timerEventDefinition></boundaryEvent>
                <sequenceFlow id="f2" sourceRef="late" targetRef="withdraw"/>
                <serviceTask id="withdraw" camunda:delegateExpression="${withdraw}"/>
                <sequenceFlow id="f3" sourceRef="withdraw" targetRef="withdrawn"/>
                <endEvent id="withdrawn"/>
                <sequenceFlow id="f4" sourceRef="decide" targetRef="pay"/>
                <serviceTask id="pay" camunda:type="external" camunda:topic="it-pay"><extensionElements>
                  <camunda:properties><camunda:property name="workerInputs" value="company"/>
                  <camunda:property name="workerResults" value="paid, receipt"/></camunda:properties>
                  </extensionElements></serviceTask>
                <boundaryEvent id="unpaid" attachedToRef="pay"><errorEventDefinition errorRef="unpaidError"/>
                  </boundaryEvent>
                <sequenceFlow id="f5" sourceRef="unpaid" targetRef="owed"/>
                <endEvent id="owed"/>
                <sequenceFlow id="f6" sourceRef="pay" targetRef="done"/>
                <endEvent id="done"/>
              </process>
            </definitions>""";

    private static final String APPLY = """
            {"id":"apply","components":[
              {"type":"textfield","key":"company","properties":{"privacy":"public","title":"true"}},
              {"type":"textfield","key":"citizen"},
              {"type":"textfield","key":"patience","properties":{"privacy":"public"}}]}""";

    private static final String DECIDE = """
            {"id":"decide","components":[{"type":"textfield","key":"verdict","properties":{"privacy":"public"}}]}""";

    private ErrandServiceFixture() {}

    public static ServiceBundle bundle() {
        return new ServiceBundle(
                "errand",
                TestFiles.files("errand.bpmn", BPMN, "apply.form", APPLY, "decide.form", DECIDE),
                Map.of("withdraw", context -> context.setStatus(Status.WITHDRAWN)));
    }

    /** Starts a node without a job executor, so the test runs due jobs itself. */
    public static EngineNode start(Path directory, Ledger ledger) {
        return (EngineNode) EngineNode.start(
                TestEngines.config(DatabaseFixture.in(directory), bundle()), ledger, new InMemorySubjectKeyStore());
    }

    /** @param timeLimit the registrar's time limit, as an ISO 8601 duration */
    public static String submit(Engine engine, String timeLimit) {
        return engine.cases()
                .start(
                        TestActors.FOUNDER,
                        "errand",
                        Map.of("company", "天山乳业", "citizen", "650102199003074516", "patience", timeLimit),
                        "key " + engine.ledger().head().size());
    }

    /** Returns the id of the registrar's task in the case. */
    public static String task(Engine engine, String number) {
        return engine.tasks().inbox(TestActors.AMR_LI).stream()
                .filter(task -> task.caseNumber().equals(number))
                .map(UserTaskService.Task::id)
                .findFirst()
                .orElseThrow();
    }
}
