package org.chancery.engine;

import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;

import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.bundle.ServiceTaskHandler;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.fixtures.DatabaseFixture;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.engine.fixtures.TestFiles;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.node.ShardedEngine;
import org.operaton.bpm.engine.HistoryService;

/**
 * Two test services for a company's relocation. The departure case is decided, registers the name, allocates a number
 * and sends a message to the arrival case. The arrival case is prepared first, then receives each such message.
 */
public final class RelocationServiceFixture {

    public static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <message id="leftMessage" name="left"/>
              <process id="leave" name="Leave" isExecutable="true">
                <extensionElements><camunda:properties><camunda:property name="jurisdiction" value="district"/>
                  </camunda:properties></extensionElements>
                <startEvent id="applied" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f1" sourceRef="applied" targetRef="decide"/>
                <userTask id="decide" camunda:candidateGroups="amr" camunda:formRef="decide"
                  camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f2" sourceRef="decide" targetRef="register"/>
                <serviceTask id="register" camunda:delegateExpression="${register}"/>
                <sequenceFlow id="f3" sourceRef="register" targetRef="told"/>
                <endEvent id="told"><extensionElements><camunda:properties>
                  <camunda:property name="recipient" value="arrival"/>
                  <camunda:property name="messageFields" value="company, serial, district"/>
                  </camunda:properties></extensionElements>
                  <messageEventDefinition messageRef="leftMessage" camunda:delegateExpression="${sendMessage}"/></endEvent>
              </process>
              <process id="arrive" name="Arrive" isExecutable="true">
                <extensionElements><camunda:properties><camunda:property name="jurisdiction" value="district"/>
                  </camunda:properties></extensionElements>
                <startEvent id="announced" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
                <sequenceFlow id="g1" sourceRef="announced" targetRef="prepare"/>
                <userTask id="prepare" camunda:candidateGroups="amr" camunda:formRef="decide"
                  camunda:formRefBinding="deployment"/>
                <sequenceFlow id="g2" sourceRef="prepare" targetRef="heard"/>
                <receiveTask id="heard" messageRef="leftMessage"><extensionElements><camunda:properties>
                  <camunda:property name="messageFields" value="company, serial, sender"/>
                  </camunda:properties></extensionElements></receiveTask>
                <sequenceFlow id="g3" sourceRef="heard" targetRef="welcome"/>
                <serviceTask id="welcome" camunda:delegateExpression="${welcome}"/>
                <sequenceFlow id="g4" sourceRef="welcome" targetRef="heard"/>
              </process>
            </definitions>""";
    private static final String APPLY = """
            {"id":"apply","components":[
              {"type":"textfield","key":"company","properties":{"privacy":"public","title":"true"}},
              {"type":"textfield","key":"district","properties":{"privacy":"public"}},
              {"type":"textfield","key":"arrival","properties":{"privacy":"public"}},
              {"type":"textfield","key":"citizen"}]}""";
    private static final String DECIDE = """
            {"id":"decide","components":[{"type":"textfield","key":"verdict","properties":{"privacy":"public"}}]}""";

    static final String CITIZEN = "650102199003074516";
    public static final RetryingClient RETRY = new RetryingClient(LicenceNodeFixture.TIMEOUT);

    private RelocationServiceFixture() {}

    public static Map<String, byte[]> files(String bpmn) {
        return TestFiles.files("moving.bpmn", bpmn, "apply.form", APPLY, "decide.form", DECIDE);
    }

    /** @param welcome the handler that an arrival case runs for each message */
    public static EngineConfig config(String node, Path directory, ServiceTaskHandler welcome) {
        ServiceBundle bundle = new ServiceBundle(
                "moving", files(BPMN), Map.of("register", RelocationServiceFixture::register, "welcome", welcome));
        return new EngineConfig(
                node, DatabaseFixture.in(directory), Clock.systemUTC(), List.of(bundle), Map.of(), false);
    }

    private static void register(ServiceTaskHandler.Context context) {
        Object verdict = context.variable("verdict").orElseThrow();
        if (!verdict.equals("refused")) {
            String company = context.variable("company").orElseThrow().toString();
            context.setVariable("named", context.registers().putIfAbsent("names", company, "taken"));
            context.setVariable("serial", context.registers().next("serials"));
            context.setVariable(
                    "licence",
                    context.registers()
                            .issue("licences", "L-", context.caseNumber())
                            .orElseThrow());
        }
        if (verdict.equals("fails")) {
            throw new IllegalStateException("after all three were recorded in the main shard");
        }
    }

    public static Map<String, Object> form(String company, String district, String arrival) {
        return Map.of("company", company, "district", district, "arrival", arrival, "citizen", CITIZEN);
    }

    public static String submit(Engine engine, Actor applicant, String service, Map<String, Object> form) {
        String key = UUID.randomUUID().toString();
        return RETRY.call(() -> engine.cases().start(applicant, service, form, key));
    }

    static String task(Engine engine, String number) {
        return engine.tasks().inbox(AMR_LI, number).getFirst().id();
    }

    public static void decide(Engine engine, String number, String verdict) {
        RETRY.complete(engine.tasks(), AMR_LI, task(engine, number), Map.of("verdict", verdict));
    }

    public static List<CaseService.Step> steps(Engine engine, String number, String transition) {
        return engine.cases().auditTrail(AUDITOR, number).stream()
                .filter(step -> step.transition().equals(transition))
                .toList();
    }

    static Object variable(ShardedEngine engine, String number, String name) {
        HistoryService history = ((EngineNode)
                        engine.shards().engine(engine.shards().shardOf(number)))
                .processEngine()
                .getHistoryService();
        String process = history.createHistoricProcessInstanceQuery()
                .processInstanceBusinessKey(number)
                .singleResult()
                .getId();
        return history.createHistoricVariableInstanceQuery()
                .processInstanceId(process)
                .variableName(name)
                .singleResult()
                .getValue();
    }
}
