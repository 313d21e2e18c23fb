package org.chancery.engine;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Map;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.bundle.ServiceTaskHandler;
import org.chancery.engine.fixtures.TestFiles;

/**
 * Two services for statistics tests. A permit is promised in ten hours, checked within one and taxed within ten; a
 * parallel inspection is cancelled when the case ends. A dispatch waits for a job that never runs.
 */
public final class StatisticsModels {

    public static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <process id="permit" name="Permit" isExecutable="true">
                <extensionElements><camunda:properties><camunda:property name="jurisdiction" value="district"/>
                  </camunda:properties></extensionElements>
                <startEvent id="applied" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f1" sourceRef="applied" targetRef="promise"/>
                <serviceTask id="promise" camunda:delegateExpression="${promise}"/>
                <sequenceFlow id="f2" sourceRef="promise" targetRef="fork"/>
                <parallelGateway id="fork"/>
                <sequenceFlow id="f3" sourceRef="fork" targetRef="check"/>
                <sequenceFlow id="f4" sourceRef="fork" targetRef="inspect"/>
                <userTask id="check" camunda:candidateGroups="amr" camunda:formRef="decide"
                  camunda:formRefBinding="deployment"><extensionElements><camunda:properties>
                  <camunda:property name="targetDuration" value="PT1H"/></camunda:properties></extensionElements></userTask>
                <sequenceFlow id="f5" sourceRef="check" targetRef="tax"/>
                <userTask id="tax" camunda:candidateGroups="tax" camunda:formRef="decide"
                  camunda:formRefBinding="deployment"><extensionElements><camunda:properties>
                  <camunda:property name="targetDuration" value="PT10H"/></camunda:properties></extensionElements></userTask>
                <sequenceFlow id="f6" sourceRef="tax" targetRef="done"/>
                <endEvent id="done"><terminateEventDefinition/></endEvent>
                <userTask id="inspect" camunda:candidateGroups="fire" camunda:formRef="decide"
                  camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f7" sourceRef="inspect" targetRef="inspected"/>
                <endEvent id="inspected"/>
              </process>
              <process id="dispatch" name="Dispatch" isExecutable="true">
                <startEvent id="asked" camunda:formRef="apply" camunda:formRefBinding="deployment"/>
                <sequenceFlow id="g1" sourceRef="asked" targetRef="send"/>
                <serviceTask id="send" camunda:asyncBefore="true" camunda:delegateExpression="${promise}"/>
                <sequenceFlow id="g2" sourceRef="send" targetRef="sent"/>
                <endEvent id="sent"/>
              </process>
            </definitions>""";

    private StatisticsModels() {}

    public static ServiceBundle bundle() {
        ServiceTaskHandler promise = context -> {
            Instant promised = context.now().plus(Duration.ofHours(10));
            context.setDeadlines(promised, promised.plus(Duration.ofDays(3)));
        };
        return new ServiceBundle("permits", files(BPMN), Map.of("promise", promise));
    }

    public static Map<String, byte[]> files(String bpmn) {
        return TestFiles.files("permits.bpmn", bpmn, "apply.form", """
                {"id":"apply","components":[{"type":"textfield","key":"district","properties":{"privacy":"public"}}]}""", "decide.form", """
                {"id":"decide","components":[{"type":"textfield","key":"verdict","properties":{"privacy":"public"}}]}""");
    }

    /** A clock that only moves when advanced. */
    public static final class ManualClock extends Clock {

        private volatile Instant now = Instant.parse("2026-09-18T01:00:00Z");

        public void advance(Duration time) {
            now = now.plus(time);
        }

        @Override
        public Instant instant() {
            return now;
        }

        @Override
        public ZoneId getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return Clock.fixed(now, zone);
        }
    }
}
