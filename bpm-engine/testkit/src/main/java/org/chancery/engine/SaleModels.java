package org.chancery.engine;

import java.nio.charset.StandardCharsets;
import java.util.Map;

/** A sale: the buyer agrees, a guarantor vouches, the seller confirms and a registrar decides. */
public final class SaleModels {

    public static final String BPMN = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
                xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t" id="d">
              <process id="sale" name="Sale" isExecutable="true">[jurisdiction=district]
                <startEvent id="offered" camunda:formRef="offer" camunda:formRefBinding="deployment"/>
                <sequenceFlow id="f1" sourceRef="offered" targetRef="both"/>
                <parallelGateway id="both"/>
                <sequenceFlow id="f2" sourceRef="both" targetRef="agree"/>
                <sequenceFlow id="f3" sourceRef="both" targetRef="check"/>
                <userTask id="agree" FORM(agree)>[party=buyer]</userTask>
                <userTask id="check" camunda:candidateGroups="amr" FORM(look)>[opensDocuments=true]</userTask>
                <sequenceFlow id="f4" sourceRef="check" targetRef="checked"/>
                <endEvent id="checked"/>
                <sequenceFlow id="f5" sourceRef="agree" targetRef="vouch"/>
                <userTask id="vouch" FORM(vouch)>[party=guarantor]</userTask>
                <sequenceFlow id="f6" sourceRef="vouch" targetRef="confirm"/>
                <userTask id="confirm" camunda:assignee="${applicant}" FORM(look)/>
                <sequenceFlow id="f7" sourceRef="confirm" targetRef="screen"/>
                <task id="screen"><extensionElements><camunda:inputOutput>
                  <camunda:outputParameter name="buyerListed">
                    <camunda:script scriptFormat="feel">buyerId = "listed-id"</camunda:script>
                  </camunda:outputParameter>
                </camunda:inputOutput></extensionElements></task>
                <sequenceFlow id="f9" sourceRef="screen" targetRef="enter"/>
                <userTask id="enter" camunda:candidateGroups="amr" FORM(enter)/>
                <sequenceFlow id="f8" sourceRef="enter" targetRef="sold"/>
                <endEvent id="sold"/>
              </process>
            </definitions>""";

    private SaleModels() {}

    /** @param template BPMN with the shorthands of {@link #BPMN} */
    public static Map<String, byte[]> files(String template) {
        String bpmn =
                template.replaceAll("FORM\\((\\w+)\\)", "camunda:formRef=\"$1\" camunda:formRefBinding=\"deployment\"");
        return Map.of(
                "sale.bpmn", OrganisationFixture.files(bpmn).get("permits.bpmn"),
                "offer.form",
                        form(
                                "offer",
                                "{'type':'textfield','key':'district','properties':{'privacy':'public'}},"
                                        + "{'type':'textfield','key':'sellerId'},{'type':'textfield','key':'sellerPhone'}"),
                "agree.form",
                        form(
                                "agree",
                                "{'type':'textfield','key':'sellerId','readonly':true},{'type':'textfield','key':'buyerId'}"),
                "vouch.form", form("vouch", "{'type':'textfield','key':'guarantorId'}"),
                "enter.form",
                        form(
                                "enter",
                                "{'type':'checkbox','key':'buyerListed','readonly':true,"
                                        + "'properties':{'subject':'buyer'}}"),
                "look.form", form("look", "{'type':'textfield','key':'buyerId','readonly':true}"));
    }

    private static byte[] form(String id, String fields) {
        return ("{'id':'" + id + "','components':[" + fields + "]}")
                .replace('\'', '"')
                .getBytes(StandardCharsets.UTF_8);
    }
}
