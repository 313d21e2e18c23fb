package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.ledger.Leaf;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** Tests that decisions pass results on as in the engine: within one evaluation, and only from matched rules. */
class DecisionChainsTest {

    private static ScriptedEngineFixture fixture;

    /** The fee requires the risk, which requires the base. The fee table reads both. */
    @BeforeAll
    static void open() throws Exception {
        fixture = new ScriptedEngineFixture();
        fixture.deploy(
                "fee.dmn",
                "<definitions xmlns='https://www.omg.org/spec/DMN/20191111/MODEL/'"
                        + " xmlns:camunda='http://camunda.org/schema/1.0/dmn' id='fees' name='fees' namespace='n'>"
                        + decision("fee", "risk", "risk, base", "&gt; 20", 100)
                        + decision("risk", "base", "x", "&gt; 5", 30) + decision("base", "", "x", "&gt; 5", 7)
                        + "</definitions>");
        fixture.deploy("charged.bpmn", ProcessModelBuilder.of("charged", "x, fee, risk, base", """
                start s
                rule d decision=fee into=fee
                end e
                s -> d
                d -> e
                """));
        fixture.deploy("twice.bpmn", ProcessModelBuilder.of("twice", "x, fee, risk, base", """
                start s
                rule d decision=fee into=fee multi=2 sequential
                end e
                s -> d
                d -> e
                """));
    }

    @AfterAll
    static void close() {
        fixture.close();
    }

    /** Builds a decision table with one rule. */
    private static String decision(String id, String requires, String reads, String condition, int answer) {
        List<String> inputs = List.of(reads.split(", "));
        String requirement = requires.isEmpty()
                ? ""
                : "<informationRequirement id='q" + id + "'><requiredDecision href='#" + requires
                        + "'/></informationRequirement>";
        return "<decision id='" + id + "' name='" + id + "' camunda:historyTimeToLive='P1D'>" + requirement
                + "<decisionTable id='t" + id + "' hitPolicy='FIRST'>"
                + concatenate(
                        inputs,
                        name -> "<input id='i" + id + name + "' label='" + name + "'><inputExpression id='e" + id + name
                                + "'><text>" + name + "</text></inputExpression></input>")
                + "<output id='o" + id + "' name='" + id + "' typeRef='integer'/><rule id='r" + id + "'>"
                + concatenate(
                        inputs,
                        name -> "<inputEntry id='c" + id + name + "'><text>"
                                + (name.equals(inputs.getFirst()) ? condition : "-") + "</text></inputEntry>")
                + "<outputEntry id='a" + id + "'><text>" + answer
                + "</text></outputEntry></rule></decisionTable></decision>";
    }

    private static String concatenate(List<String> names, UnaryOperator<String> text) {
        return names.stream().map(text).collect(Collectors.joining());
    }

    /** With 7 both required tables match, including the indirectly required one; with 1 neither does. */
    @ParameterizedTest
    @ValueSource(ints = {7, 1})
    void outputWithoutAMatchKeepsItsPreviousValue(int x) throws IOException {
        List<Leaf> before = fixture.leaves();
        RecordForger made = new RecordForger(fixture.run("charged", Map.of("x", x, "risk", 25, "base", 3)));
        JsonNode inputs = made.decisions().getLast().get("inputs");
        assertThat(Stream.of("risk", "base").map(name -> inputs.get(name).asInt()))
                .as("what the engine does")
                .isEqualTo(x == 7 ? List.of(30, 7) : List.of(25, 3));
        assertThat(BpmnConstructConformanceTest.checkLastCase(fixture, before, made.toBytes())
                        .findings())
                .isEmpty();
    }

    @Test
    void secondEvaluationDoesNotRestOnTheFirst() throws IOException {
        List<Leaf> before = fixture.leaves();
        RecordForger made = new RecordForger(fixture.run("twice", Map.of("x", 7)));
        assertThat(made.decisions())
                .extracting(recorded -> recorded.get("key").asString())
                .containsExactly("base", "risk", "fee", "base", "risk", "fee");
        assertThat(BpmnConstructConformanceTest.checkLastCase(fixture, before, made.toBytes())
                        .findings())
                .isEmpty();
        ArrayNode recorded = (ArrayNode) made.records().getLast().get("transitions");
        for (int at = recorded.size() - 1; at >= 0; at--) {
            if (recorded.get(at).at("/decision/key").asString().equals("risk")) {
                recorded.remove(at);
                break;
            }
        }
        assertThat(BpmnConstructConformanceTest.checkLastCase(fixture, before, made.toBytes())
                        .deviations())
                .filteredOn(finding -> finding.code().equals("decision-missing"))
                .singleElement()
                .satisfies(finding -> assertThat(finding.details()).containsEntry("decision", "risk"));
    }
}
