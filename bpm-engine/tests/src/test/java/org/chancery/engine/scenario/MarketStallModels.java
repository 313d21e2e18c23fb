package org.chancery.engine.scenario;

import java.util.Map;
import org.chancery.engine.api.model.ModelFiles;

/**
 * A market stall permit. A table determines the fee, and two people review a large stall within two days plus one grace
 * day. A worker collects the fee, and a message reports that the stall has been removed.
 */
final class MarketStallModels {

    static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <error id="unpaidError" name="Unpaid" errorCode="unpaid"/>
              <message id="goneMessage" name="market-gone"/>
              <process id="stall" name="Stall" isExecutable="true">
                <startEvent id="applied" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
                <sequenceFlow id="toFee" sourceRef="applied" targetRef="findFee"/>
                <businessRuleTask id="findFee" camunda:decisionRef="fee" camunda:decisionRefBinding="deployment"
                  camunda:resultVariable="fee" camunda:mapDecisionResult="singleEntry"/>
                <sequenceFlow id="toLook" sourceRef="findFee" targetRef="look"/>
                <userTask id="look" camunda:candidateGroups="market" camunda:formRef="look"
                  camunda:formRefBinding="deployment"/>
                <boundaryEvent id="late" attachedToRef="look"><timerEventDefinition>
                  <timeDuration>P2D</timeDuration></timerEventDefinition></boundaryEvent>
                <sequenceFlow id="toGrace" sourceRef="late" targetRef="grace"/>
                <intermediateCatchEvent id="grace"><timerEventDefinition>
                  <timeDuration>P1D</timeDuration></timerEventDefinition></intermediateCatchEvent>
                <sequenceFlow id="toLapse" sourceRef="grace" targetRef="lapse"/>
                <serviceTask id="lapse" camunda:delegateExpression="${lapse}"/>
                <sequenceFlow id="toLapsed" sourceRef="lapse" targetRef="lapsed"/>
                <endEvent id="lapsed"/>
                <sequenceFlow id="toSign" sourceRef="look" targetRef="sign"/>
                <userTask id="sign" camunda:candidateGroups="market" camunda:formRef="look"
                  camunda:formRefBinding="deployment"><extensionElements><camunda:properties>
                  <camunda:property name="separateFrom" value="look"/></camunda:properties></extensionElements></userTask>
                <sequenceFlow id="toPay" sourceRef="sign" targetRef="pay"/>
                <serviceTask id="pay" camunda:type="external" camunda:topic="bank-pay"><extensionElements>
                  <camunda:properties><camunda:property name="workerResults" value="paid"/></camunda:properties>
                  </extensionElements></serviceTask>
                <boundaryEvent id="unpaid" attachedToRef="pay"><errorEventDefinition errorRef="unpaidError"/></boundaryEvent>
                <sequenceFlow id="toOwed" sourceRef="unpaid" targetRef="owed"/>
                <endEvent id="owed"/>
                <sequenceFlow id="toGone" sourceRef="pay" targetRef="gone"/>
                <intermediateCatchEvent id="gone"><messageEventDefinition messageRef="goneMessage"/></intermediateCatchEvent>
                <sequenceFlow id="toDone" sourceRef="gone" targetRef="done"/>
                <endEvent id="done"/>
              </process>
            </definitions>""";

    private static final String DMN = """
            <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="fees" name="Fees" namespace="t">
              <decision id="fee" name="Fee"><decisionTable id="table">
                <input id="in"><inputExpression typeRef="long"><text>metres</text></inputExpression></input>
                <output id="out" name="fee" typeRef="long"/>
                <rule id="small"><inputEntry><text>&lt; 10</text></inputEntry><outputEntry><text>5</text></outputEntry></rule>
                <rule id="large"><inputEntry><text>&gt;= 10</text></inputEntry><outputEntry><text>50</text></outputEntry></rule>
              </decisionTable></decision>
            </definitions>""";

    private static final String APPLY = """
            {"id":"apply","components":[
              {"type":"number","key":"metres","validate":{"required":true},"properties":{"privacy":"public"}},
              {"type":"checkbox","key":"roofed","properties":{"privacy":"public"}},
              {"type":"textarea","key":"goods","properties":{"privacy":"public"}},
              {"type":"textfield","key":"keeper"}]}""";

    private static final String LOOK = """
            {"id":"look","components":[{"type":"textfield","key":"verdict","properties":{"privacy":"public"}}]}""";

    static final ModelFiles FILES =
            ModelFiles.of(Map.of("stall.bpmn", BPMN, "fee.dmn", DMN, "apply.form", APPLY, "look.form", LOOK));

    private MarketStallModels() {}
}
