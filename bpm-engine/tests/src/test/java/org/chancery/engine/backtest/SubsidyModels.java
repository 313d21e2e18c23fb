package org.chancery.engine.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.chancery.engine.api.model.ModelFiles;

/** A small service that uses most of the constructs a backtest supports. */
final class SubsidyModels {

    static final String KEY = "subsidy";

    private static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <message id="receipt" name="receipt"/>
              <error id="bounce" errorCode="bounce"/>
              <process id="subsidy" isExecutable="true">
                <extensionElements><camunda:properties>
                  <camunda:property name="publicFacts" value="amount, lane, finding, promisedDue, statutoryDue"/>
                </camunda:properties></extensionElements>
                <startEvent id="applied" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
                <businessRuleTask id="screen" camunda:decisionRef="lane" camunda:decisionRefBinding="deployment">
                  <extensionElements><camunda:inputOutput><camunda:outputParameter name="lane">
                    <camunda:script scriptFormat="feel">decisionResult[1].lane</camunda:script>
                  </camunda:outputParameter></camunda:inputOutput></extensionElements></businessRuleTask>
                <serviceTask id="clock" camunda:delegateExpression="${startLegalClock}">
                  <extensionElements><camunda:properties><camunda:property name="promised" value="2"/>
                    <camunda:property name="statutory" value="5"/></camunda:properties></extensionElements></serviceTask>
                <exclusiveGateway id="which" default="slow"/>
                <userTask id="inspect" camunda:candidateGroups="amr" camunda:formRef="inspect"
                  camunda:formRefBinding="deployment"/>
                <boundaryEvent id="lapse" attachedToRef="inspect">
                  <timerEventDefinition><timeDuration>PT80H</timeDuration></timerEventDefinition></boundaryEvent>
                <boundaryEvent id="overdue" attachedToRef="inspect" cancelActivity="false">
                  <timerEventDefinition><timeDate>${promisedDue}</timeDate></timerEventDefinition></boundaryEvent>
                <endEvent id="reminded"/>
                <exclusiveGateway id="found"/>
                <serviceTask id="refuse" camunda:delegateExpression="${notify}"><extensionElements><camunda:properties>
                  <camunda:property name="status" value="REFUSED"/></camunda:properties></extensionElements></serviceTask>
                <endEvent id="refused"/>
                <serviceTask id="drop" camunda:delegateExpression="${drop}"/>
                <endEvent id="dropped"><terminateEventDefinition/></endEvent>
                <exclusiveGateway id="passed"/>
                <parallelGateway id="fork"/>
                <serviceTask id="pay" camunda:type="external" camunda:topic="it-pay"/>
                <boundaryEvent id="bounced" attachedToRef="pay"><errorEventDefinition errorRef="bounce"/></boundaryEvent>
                <userTask id="enter" camunda:candidateGroups="amr" camunda:formRef="plain"
                  camunda:formRefBinding="deployment"/>
                <parallelGateway id="join"/>
                <eventBasedGateway id="await"/>
                <intermediateCatchEvent id="confirmed"><messageEventDefinition messageRef="receipt"/>
                </intermediateCatchEvent>
                <intermediateCatchEvent id="silent">
                  <timerEventDefinition><timeDuration>PT30H</timeDuration></timerEventDefinition></intermediateCatchEvent>
                <endEvent id="paid"/>
                <sequenceFlow id="f1" sourceRef="applied" targetRef="screen"/>
                <sequenceFlow id="f2" sourceRef="screen" targetRef="clock"/>
                <sequenceFlow id="f3" sourceRef="clock" targetRef="which"/>
                <sequenceFlow id="fast" sourceRef="which" targetRef="passed">
                  <conditionExpression xsi:type="tFormalExpression" language="feel">lane = "fast"</conditionExpression>
                </sequenceFlow>
                <sequenceFlow id="slow" sourceRef="which" targetRef="inspect"/>
                <sequenceFlow id="f4" sourceRef="inspect" targetRef="found"/>
                <sequenceFlow id="good" sourceRef="found" targetRef="passed">
                  <conditionExpression>${finding == 'good'}</conditionExpression></sequenceFlow>
                <sequenceFlow id="bad" sourceRef="found" targetRef="refuse">
                  <conditionExpression>${finding == 'bad'}</conditionExpression></sequenceFlow>
                <sequenceFlow id="f5" sourceRef="refuse" targetRef="refused"/>
                <sequenceFlow id="f6" sourceRef="lapse" targetRef="drop"/>
                <sequenceFlow id="f7" sourceRef="drop" targetRef="dropped"/>
                <sequenceFlow id="f8" sourceRef="overdue" targetRef="reminded"/>
                <sequenceFlow id="f9" sourceRef="passed" targetRef="fork"/>
                <sequenceFlow id="toPay" sourceRef="fork" targetRef="pay"/>
                <sequenceFlow id="toEnter" sourceRef="fork" targetRef="enter"/>
                <sequenceFlow id="f10" sourceRef="pay" targetRef="join"/>
                <sequenceFlow id="f11" sourceRef="enter" targetRef="join"/>
                <sequenceFlow id="f12" sourceRef="bounced" targetRef="drop"/>
                <sequenceFlow id="f13" sourceRef="join" targetRef="await"/>
                <sequenceFlow id="f14" sourceRef="await" targetRef="confirmed"/>
                <sequenceFlow id="f15" sourceRef="await" targetRef="silent"/>
                <sequenceFlow id="f16" sourceRef="confirmed" targetRef="paid"/>
                <sequenceFlow id="f17" sourceRef="silent" targetRef="paid"/>
              </process>
            </definitions>""";

    private static final String DMN = """
            <definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="d" name="d" namespace="t">
              <decision id="lane" name="Lane"><decisionTable hitPolicy="UNIQUE">
                <input id="in-amount" label="Amount">
                  <inputExpression id="amount" typeRef="number"><text>amount</text></inputExpression></input>
                <output id="out-lane" name="lane" typeRef="string"/>
                <output id="out-note" name="note" typeRef="string"/>
                <rule id="small"><inputEntry><text>&lt; 1000</text></inputEntry>
                  <outputEntry><text>"fast"</text></outputEntry><outputEntry><text>"quiet"</text></outputEntry></rule>
                <rule id="large"><inputEntry><text>&gt;= 1000</text></inputEntry>
                  <outputEntry><text>"slow"</text></outputEntry><outputEntry><text>"quiet"</text></outputEntry></rule>
              </decisionTable></decision>
            </definitions>""";

    static final ModelFiles FILES = ModelFiles.of(Map.of(
            "subsidy.bpmn", BPMN,
            "lane.dmn", DMN,
            "apply.form", form("apply", field("number", "amount") + "," + field("number", "income")),
            "inspect.form", form("inspect", field("textfield", "finding")),
            "plain.form", form("plain", "")));

    private SubsidyModels() {}

    private static String form(String id, String fields) {
        return "{\"id\":\"%s\",\"components\":[%s]}".formatted(id, fields);
    }

    static String field(String type, String key) {
        return "{\"type\":\"%s\",\"key\":\"%s\",\"properties\":{\"privacy\":\"public\"}}".formatted(type, key);
    }

    /** @param replacements pairs of a text that must be present and its replacement */
    static ModelFiles with(ModelFiles files, String file, String... replacements) {
        String text = files.texts().get(file);
        for (int i = 0; i < replacements.length; i += 2) {
            assertThat(text).contains(replacements[i]);
            text = text.replace(replacements[i], replacements[i + 1]);
        }
        return files.with(Map.of(file, text));
    }

    static ModelFiles withEditedProcess(String... replacements) {
        return with(FILES, "subsidy.bpmn", replacements);
    }

    static ModelFiles withEditedTable(String... replacements) {
        return with(FILES, "lane.dmn", replacements);
    }

    /** Adds a user task before the payment. */
    static ModelFiles withCountersignTask(String form, String target) {
        return withEditedProcess(
                "<sequenceFlow id=\"f9\" sourceRef=\"passed\" targetRef=\"fork\"/>", """
                <userTask id="countersign" camunda:candidateGroups="amr" camunda:formRef="%s"
                  camunda:formRefBinding="deployment"><extensionElements><camunda:properties>
                  <camunda:property name="targetDuration" value="%s"/></camunda:properties></extensionElements></userTask>
                <sequenceFlow id="f9" sourceRef="passed" targetRef="countersign"/>
                <sequenceFlow id="f18" sourceRef="countersign" targetRef="fork"/>""".formatted(form, target));
    }
}
