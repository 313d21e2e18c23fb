package org.chancery.engine.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.fixtures.TestActors.ADMIN;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import org.chancery.engine.cases.LicenceBundles;
import org.chancery.engine.fixtures.SharedEngine;
import org.chancery.engine.shard.ShardReplica;
import org.junit.jupiter.api.Test;

/** The lying owner of a service asks another organisation to open a case in the applicant's name (I14). */
class ForeignMessageVerifierTest {

    private static final String MODEL = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
              xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
            <process id="source" isExecutable="true">
              <extensionElements><camunda:properties><camunda:property name="openedBy" value="source"/></camunda:properties></extensionElements>
              <startEvent id="a" camunda:formRef="request" camunda:formRefBinding="deployment"/>
              <sequenceFlow id="f1" sourceRef="a" targetRef="open"/>
              <serviceTask id="open" camunda:delegateExpression="${openCase}"><extensionElements><camunda:properties>
                <camunda:property name="service" value="source"/>
                <camunda:property name="startFields" value="area=area"/>
                <camunda:property name="personalStartFields" value="citizen=citizen"/>
              </camunda:properties></extensionElements></serviceTask>
              <sequenceFlow id="f2" sourceRef="open" targetRef="z"/><endEvent id="z"/>
            </process></definitions>""";

    private static final String FORM = """
            {"id":"request","components":[
              {"type":"textfield","key":"area","properties":{"privacy":"public"}},{"type":"textfield","key":"citizen"}]}""";

    @Test
    void messageMustBeWhatItsStepSends() {
        try (SharedEngine engine = SharedEngine.borrow(LicenceBundles.withoutHandler(), LicenceBundles.checks())) {
            engine.models()
                    .deploy(
                            ADMIN,
                            "source",
                            Map.of("source.bpmn", MODEL.getBytes(UTF_8), "request.form", FORM.getBytes(UTF_8)));
            String sender = engine.cases().start(FOUNDER, "source", Map.of("area", "31", "citizen", "Wei"), "key");
            ShardReplica from = engine.replica();
            CaseMessage sent = CaseMessage.read(
                    from,
                    from.read(rows -> new MailboxRepository(rows).outgoing()).getFirst());
            BiPredicate<CaseMessage, String> matches = (message, citizen) -> from.read(
                    rows -> new ForeignMessageVerifier(from, rows, message).matchesModel(Map.of("citizen", citizen)));
            Map<String, Object> otherArea = Map.of(CaseMessage.SENDER, sender, "area", "11");

            assertThat(matches.test(sent, "Wei")).isTrue();
            assertThat(matches.test(sent, "Thief")).isFalse();
            assertThat(List.of(
                            new CaseMessage(sent.id(), "source", sent.leaf(), sent.position(), "", otherArea, true),
                            new CaseMessage(
                                    sent.id(), "licence", sent.leaf(), sent.position(), "", sent.fields(), true),
                            new CaseMessage(
                                    sent.id(), "source", sent.leaf(), sent.position() - 1, "", sent.fields(), true)))
                    .noneMatch(lie -> matches.test(lie, "Wei"));
        }
    }
}
