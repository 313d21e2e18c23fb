package org.chancery.engine.modeldiff;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BpmnDiffTest {

    static final String PROCESS = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:c="http://camunda.org/schema/1.0/bpmn"
                xmlns:di="http://www.omg.org/spec/BPMN/20100524/DI" xmlns:dc="http://www.omg.org/spec/DD/20100524/DC">
              <message id="m" name="paid"/>
              <process id="p" name="Permit" isExecutable="true">
                <laneSet id="ls">
                  <lane id="front" name="Front"><flowNodeRef>check</flowNodeRef></lane>
                  <lane id="back" name="Back"></lane>
                </laneSet>
                <startEvent id="start" name="Applied"/>
                <userTask id="check" name="Check" c:candidateGroups="amr">
                  <extensionElements><c:taskListener event="create" delegateExpression="${greet}"/></extensionElements>
                </userTask>
                <boundaryEvent id="late" name="Late" attachedToRef="check">
                  <timerEventDefinition id="t"><timeDuration>P3D</timeDuration></timerEventDefinition>
                </boundaryEvent>
                <serviceTask id="fee" name="Fee" c:delegateExpression="${fee}"/>
                <userTask id="sign" name="Sign"/>
                <exclusiveGateway id="fit" name="Fit?" default="no"/>
                <endEvent id="granted" name="Granted"/>
                <endEvent id="refused" name="Refused"/>
                <subProcess id="sub" name="Aside"></subProcess>
                <sequenceFlow id="f1" sourceRef="start" targetRef="check"/>
                <sequenceFlow id="f2" sourceRef="check" targetRef="fee"/>
                <sequenceFlow id="f3" sourceRef="fee" targetRef="sign"/>
                <sequenceFlow id="f4" sourceRef="sign" targetRef="fit"/>
                <sequenceFlow id="yes" sourceRef="fit" targetRef="granted">
                  <conditionExpression language="feel">score > 50</conditionExpression>
                </sequenceFlow>
                <sequenceFlow id="no" sourceRef="fit" targetRef="refused"/>
              </process>
              <di:BPMNDiagram><di:BPMNPlane bpmnElement="p">
                <di:BPMNShape id="s" bpmnElement="check"><dc:Bounds x="10" y="10" width="100" height="80"/></di:BPMNShape>
              </di:BPMNPlane></di:BPMNDiagram>
            </definitions>""";

    private static final String END = "</process>";

    private static List<String> diff(String... edits) {
        return ModelDiffFixture.of("p.bpmn", PROCESS, edits);
    }

    private static String flow(String id, String from, String to) {
        return "<sequenceFlow id=\"%s\" sourceRef=\"%s\" targetRef=\"%s\"/>".formatted(id, from, to);
    }

    @Test
    void changedListenerIsOneNamedChange() {
        assertThat(diff("${greet}", "${bill}"))
                .containsExactly("CHANGES The task “Check”, task listener on “create”:"
                        + " was “delegateExpression=${greet}”, is “delegateExpression=${bill}”.");
    }

    @Test
    void conditionsAndTimersAreReportedWithBothValues() {
        assertThat(diff("> 50", "> 80", "P3D", "P5D"))
                .containsExactly(
                        "CHANGES The boundary event “Late”, timer: was “timeDuration P3D”, is “timeDuration P5D”.",
                        "CHANGES The flow from “Fit?” to “Granted”, condition: was “score > 50”, is “score > 80”.");
    }

    @Test
    void insertedStepIsOneChange() {
        assertThat(diff(
                        "targetRef=\"granted\"",
                        "targetRef=\"seal\"",
                        END,
                        "<userTask id='seal' name='Seal' c:candidateGroups='police'/>" + flow("g", "seal", "granted")
                                + END))
                .containsExactly(
                        "CHANGES The task “Seal” was inserted between “Fit?” and “Granted”. [department: police]");
    }

    @Test
    void conditionThatChangesWhereAStepIsPutInIsReportedToo() {
        assertThat(diff(
                        "targetRef=\"granted\"",
                        "targetRef=\"seal\"",
                        "> 50",
                        "> 5",
                        END,
                        "<task id='seal' name='Seal'/>" + flow("g", "seal", "granted") + END))
                .hasSize(2)
                .contains("CHANGES The flow from “Fit?” to “Seal”, condition: was “score > 50”, is “score > 5”.");
    }

    @Test
    void stepMovedIsOneChangeHoweverItsFlowsWereRedrawn() {
        assertThat(diff(
                        flow("f1", "start", "check"),
                        flow("x", "start", "sign") + flow("y", "sign", "check"),
                        flow("f3", "fee", "sign"),
                        flow("z", "fee", "fit"),
                        flow("f4", "sign", "fit"),
                        ""))
                .containsExactly("CHANGES The task “Sign” was moved: it was between “Fee” and “Fit?”,"
                        + " and is now between “Applied” and “Check”.");
    }

    @Test
    void removedStepBreaksCasesOnlyIfItIsAWaitState() {
        assertThat(diff(
                        "<userTask id=\"sign\" name=\"Sign\"/>",
                        "",
                        "<serviceTask id=\"fee\" name=\"Fee\" c:delegateExpression=\"${fee}\"/>",
                        "",
                        flow("f2", "check", "fee"),
                        flow("f2", "check", "fit"),
                        flow("f3", "fee", "sign"),
                        "",
                        flow("f4", "sign", "fit"),
                        ""))
                .containsExactly(
                        "BREAKS The task “Sign” was removed from between “Fee” and “Fit?”.",
                        "CHANGES The automatic step “Fee” was removed from between “Check” and “Sign”.");
    }

    @Test
    void newBranchIsNotMistakenForAStepPutIn() {
        assertThat(diff(END, "<task id='x' name='X'/>" + flow("a", "fit", "x") + flow("b", "x", "refused") + END))
                .containsExactly(
                        "CHANGES The step “X” is new.",
                        "CHANGES The flow from “Fit?” to “X” is new.",
                        "CHANGES The flow from “X” to “Refused” is new.");
    }

    @Test
    void unmigratableChangeBreaksRunningCases() {
        assertThat(diff("\"amr\"", "\"tax\""))
                .containsExactly("BREAKS The task “Check”, department: was “amr”, is “tax”.");
        assertThat(diff("\"sign\"", "\"sign2\""))
                .containsExactly("BREAKS The task “Sign” has another id: was sign, is sign2.");
        assertThat(diff("<userTask id=\"sign\"", "<receiveTask id=\"sign\""))
                .containsExactly("BREAKS “Sign” has a different type: was task, is receiving step.");
        assertThat(diff("name=\"Sign\"/>", "name=\"Sign\"><multiInstanceLoopCharacteristics/></userTask>"))
                .containsExactly("BREAKS The task “Sign”, multi-instance: added.");
        assertThat(diff(
                        "<userTask id=\"sign\" name=\"Sign\"/>",
                        "",
                        "Aside\">",
                        "Aside\"><userTask id='sign' name='Sign'/>"))
                .contains("BREAKS The task “Sign” was moved from “Permit” into “Aside”.");
    }

    @Test
    void joinThatWaitsForOtherBranchesBreaksThem() {
        String one = ModelDiffFixture.applyEdits(PROCESS, "exclusiveGateway", "parallelGateway");
        String two = ModelDiffFixture.applyEdits(one, END, flow("more", "late", "fit") + END);
        assertThat(ModelDiffFixture.between(Map.of("p.bpmn", two), Map.of("p.bpmn", one)))
                .contains("BREAKS The parallel gateway “Fit?” waits for another number of branches: was 2, is 1.");
        assertThat(ModelDiffFixture.between(Map.of("p.bpmn", one), Map.of("p.bpmn", two)))
                .contains("BREAKS The parallel gateway “Fit?” waits for another number of branches: was 1, is 2.");
    }

    @Test
    void flowsAreReportedByTheirEnds() {
        assertThat(diff("targetRef=\"refused\"", "targetRef=\"check\""))
                .containsExactly("CHANGES The flow from “Fit?” to “Refused” now leads from “Fit?” to “Check”.");
        assertThat(diff(" default=\"no\"", ""))
                .containsExactly("CHANGES The flow from “Fit?” to “Refused”, default flow: removed.");
    }

    @Test
    void orderOfAChoiceMeansSomethingAndThatOfTheFileDoesNot() {
        String no = flow("no", "fit", "refused");
        String first = flow("f1", "start", "check");
        assertThat(diff(no, "", first, no + first))
                .singleElement()
                .asString()
                .matches("CHANGES .* in a different order.*");
        assertThat(diff(first, "", END, first + END)).isEmpty();
    }

    @Test
    void namesLanesWordsAndTheDrawingAreCosmetic() {
        assertThat(diff(
                        "name=\"Sign\"/>", "name=\"Approve\"><documentation>Art. 3</documentation></userTask>",
                        "<flowNodeRef>check</flowNodeRef>", "",
                        "name=\"Back\">", "name=\"Back\"><flowNodeRef>check</flowNodeRef>",
                        "x=\"10\"", "x=\"20\""))
                .containsExactly(
                        "COSMETIC The task “Check” is now drawn in the lane “Back”.",
                        "COSMETIC The task “Sign” is now called “Approve”.",
                        "COSMETIC The task “Approve”, documentation: was not set, is “Art. 3”.",
                        "COSMETIC The drawing in p.bpmn differs in place, size or colour (elements: 1).");
    }

    @Test
    void seeminglyCosmeticChangesAreClassifiedCorrectly() {
        for (List<String> changes : List.of(
                diff("name=\"paid\"", "name=\"settled\""),
                diff("name=\"Sign\"", "name=\"${secret}\""),
                diff("name=\"Sign\"", "name=\"Sign\" xmlns:x='urn:x' x:name='y'"),
                diff(END, "<association id='a' sourceRef='late' targetRef='fee'/>" + END),
                diff("</di:BPMNPlane>", "<c:property name='jurisdiction' value='x'/></di:BPMNPlane>"))) {
            assertThat(changes).isNotEmpty().first().asString().startsWith("CHANGES");
        }
    }

    @Test
    void spellingIsNoChange() {
        assertThat(diff(
                        "xmlns:c=", "exporter='bpmn-js' xmlns:camunda=",
                        " c:", " camunda:",
                        "<c:", "<camunda:",
                        "attachedToRef=\"check\">", "cancelActivity='true' attachedToRef='check'><!-- why -->",
                        "name=\"Sign\"/>", "name='Sign'><extensionElements/><incoming>f3</incoming></userTask>",
                        "id=\"t\"", "id='Timer_1'",
                        "score > 50", "\n <![CDATA[score > 50]]>\n",
                        "x=\"10\"", "x='10.0'"))
                .isEmpty();
    }
}
