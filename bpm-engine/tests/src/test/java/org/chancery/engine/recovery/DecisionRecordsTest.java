package org.chancery.engine.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.ledger.Leaf;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests that a decision's public record reveals nothing from which a withheld fact can be inferred. */
class DecisionRecordsTest {

    private static final String PROCESS = """
            <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" \
            xmlns:camunda="http://camunda.org/schema/1.0/bpmn" targetNamespace="t">
            <process id="p" isExecutable="true" camunda:historyTimeToLive="P1D">
            <extensionElements><camunda:properties><camunda:property name="publicFacts" value="open, points"/>\
            </camunda:properties></extensionElements>
            <startEvent id="s"/><sequenceFlow id="f1" sourceRef="s" targetRef="d"/>
            <businessRuleTask id="d" camunda:decisionRef="d" camunda:resultVariable="answer" \
            camunda:mapDecisionResult="collectEntries"/>
            <sequenceFlow %s sourceRef="d" targetRef="e"/><endEvent id="e"/></process></definitions>""";

    private static final InMemoryLedger LEDGER = new InMemoryLedger();
    private static GatedEngineFixture node;

    @BeforeAll
    static void start() throws Exception {
        node = new GatedEngineFixture(LEDGER, GatedEngineFixture.emptyDatabase());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static String input(String id, String label, String text) {
        return "<input id='" + id + "' label='" + label + "'><inputExpression id='e" + id + "'><text>" + text
                + "</text></inputExpression></input>";
    }

    private static String output(String name) {
        return "<output id='o' name='" + name + "' typeRef='integer'/>";
    }

    private static String rule(String id, String condition, String second, int result) {
        return "<rule id='" + id + "'><inputEntry id='a" + id + "'><text>" + condition + "</text></inputEntry>"
                + "<inputEntry id='b" + id + "'><text>" + second + "</text></inputEntry><outputEntry id='o" + id
                + "'><text>" + result + "</text></outputEntry></rule>";
    }

    private static String table(String policy, String content) {
        return "<decisionTable id='t' " + policy + ">" + content + "</decisionTable>";
    }

    private void deploy(String logic, String flow) {
        String dmn = "<definitions xmlns='https://www.omg.org/spec/DMN/20191111/MODEL/'"
                + " xmlns:camunda='http://camunda.org/schema/1.0/dmn' id='drd' name='drd' namespace='n'>"
                + "<decision id='d' name='d' camunda:historyTimeToLive='P1D'>" + logic + "</decision></definitions>";
        node.engine
                .getRepositoryService()
                .createDeployment()
                .addString("p.bpmn", PROCESS.formatted(flow))
                .addString("d.dmn", dmn)
                .deploy();
    }

    private JsonNode runDecision(boolean barred) throws Exception {
        node.engine
                .getRuntimeService()
                .startProcessInstanceByKey("p", Map.of("barred", barred, "open", true, "amount", 7));
        Leaf last = LEDGER.leaf(LEDGER.head().size() - 1);
        JsonNode transitions = JsonMapper.builderWithJackson2Defaults()
                .build()
                .readTree(LEDGER.record(last))
                .get("transitions");
        return StreamSupport.stream(transitions.spliterator(), false)
                .filter(transition -> transition.get("type").asString().equals("decision"))
                .findFirst()
                .orElseThrow();
    }

    private static String shape(JsonNode decision) {
        List<String> set = new ArrayList<>();
        decision.path("set").propertyNames().forEach(set::add);
        return decision.get("decision") + " " + set;
    }

    @Test
    void catchAllRowDoesNotRevealEarlierConditions() throws Exception {
        deploy(
                table(
                        "hitPolicy='FIRST'",
                        input("i1", "barred", "barred")
                                + input("i2", "open", "open")
                                + output("fee")
                                + rule("r1", "true", "-", 1)
                                + rule("r2", "-", "-", 2)),
                "id='f2'");
        JsonNode yes = runDecision(true);
        JsonNode no = runDecision(false);
        assertThat(shape(yes)).isEqualTo(shape(no));
        assertThat(no.at("/decision").has("rules")).isFalse();
        assertThat(no.at("/decision/inputs").toString()).isEqualTo("{\"open\":true}");
        assertThat(no.get("set").toString()).contains("rules", "inputs.barred", "outputs.fee");
    }

    @Test
    void missRevealsNoMoreThanAHit() throws Exception {
        deploy(
                table(
                        "hitPolicy='FIRST'",
                        input("i1", "barred", "barred")
                                + input("i2", "open", "open")
                                + output("fee")
                                + rule("r1", "true", "-", 1)),
                "id='f2'");
        assertThat(shape(runDecision(false)))
                .isEqualTo(shape(runDecision(true)))
                .doesNotContain("\"rules\":");
    }

    @Test
    void aggregateIsReportedWithoutWhatEachRowAdds() throws Exception {
        deploy(
                table(
                        "hitPolicy='COLLECT' aggregation='SUM'",
                        input("i1", "amount", "amount")
                                + input("i2", "open", "open")
                                + output("points")
                                + rule("r1", "&gt; 5", "-", 30)
                                + rule("r2", "-", "true", 10)),
                "id='f2'");
        assertThat(runDecision(false).at("/decision/outputs").toString()).isEqualTo("{\"points\":40}");
    }

    @Test
    void tableOfPublicFactsReportsItsRows() throws Exception {
        deploy(
                table(
                        "hitPolicy='FIRST'",
                        input("i1", "open", "open")
                                + input("i2", "barred", "barred")
                                + output("points")
                                + rule("r1", "false", "-", 1)
                                + rule("r2", "true", "-", 2)),
                "id='f2'");
        JsonNode decision = runDecision(true).get("decision");
        assertThat(decision.get("rules").toString()).isEqualTo("[\"r2\"]");
        assertThat(decision.at("/outputs/points").asInt()).isEqualTo(2);
    }

    @Test
    void inputsWithTheSameLabelAreDistinguished() throws Exception {
        deploy(
                table(
                        "hitPolicy='FIRST'",
                        input("i1", "same", "open")
                                + input("i2", "same", "not(open)")
                                + output("fee")
                                + rule("r1", "-", "-", 1)),
                "id='f2'");
        assertThat(runDecision(true).at("/decision/inputs").toString()).isEqualTo("{\"i1\":true,\"i2\":false}");
    }

    @Test
    void literalExpressionIsDecidedAndItsOutputCommittedTo() throws Exception {
        deploy(
                "<variable name='fee' typeRef='integer'/><literalExpression id='l'><text>amount * 2</text>"
                        + "</literalExpression>",
                "id='f2'");
        JsonNode decision = runDecision(true);
        assertThat(decision.get("decision").has("rules")).isFalse();
        assertThat(decision.at("/decision/outputs").toString()).isEqualTo("{}");
        assertThat(decision.get("set").toString()).contains("outputs.fee");
    }

    @Test
    void flowWithoutAnIdStopsNoCase() throws Exception {
        deploy(
                "<variable name='fee' typeRef='integer'/><literalExpression id='l'><text>amount</text>"
                        + "</literalExpression>",
                "");
        assertThat(runDecision(true).get("decision").get("key").asString()).isEqualTo("d");
    }
}
