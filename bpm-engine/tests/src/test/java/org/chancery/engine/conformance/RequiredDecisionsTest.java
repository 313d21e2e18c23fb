package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.chancery.ledger.Leaf;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Tests that required decisions come from the same file and the same evaluation. */
class RequiredDecisionsTest {

    private static final String OLD = dmn(1);
    private static final String NEW = dmn(30);

    private static ScriptedEngineFixture fixture;

    @BeforeAll
    static void open() throws Exception {
        fixture = new ScriptedEngineFixture();
        fixture.deploy("grade.dmn", OLD);
        fixture.deploy("grade.dmn", NEW);
        fixture.deploy("graded.bpmn", ProcessModelBuilder.of("graded", "x, fee, risk, bonus", """
                start s
                rule d decision=grade into=fee
                exclusive g
                end big
                end small
                s -> d
                d -> g
                g -> big : fee > 10
                g => small
                """));
    }

    @AfterAll
    static void close() {
        fixture.close();
    }

    /** Builds a grade decision that requires the risk (a table) and the bonus (an expression). */
    private static String dmn(int risk) {
        return "<definitions xmlns='https://www.omg.org/spec/DMN/20191111/MODEL/'"
                + " xmlns:camunda='http://camunda.org/schema/1.0/dmn' id='grades' name='grades' namespace='n'>"
                + "<decision id='grade' name='grade' camunda:historyTimeToLive='P1D'>" + requires("risk")
                + requires("bonus") + "<decisionTable id='tgrade' hitPolicy='FIRST'>" + input("risk") + input("bonus")
                + "<output id='ograde' name='grade' typeRef='integer'/>" + row("high", "&gt; 20", 100)
                + row("low", "-", 5) + "</decisionTable></decision>"
                + "<decision id='risk' name='risk' camunda:historyTimeToLive='P1D'>"
                + "<decisionTable id='trisk' hitPolicy='FIRST'>" + input("x")
                + "<output id='orisk' name='risk' typeRef='integer'/><rule id='any'><inputEntry id='xany'><text>-</text>"
                + "</inputEntry><outputEntry id='oany'><text>" + risk
                + "</text></outputEntry></rule></decisionTable></decision>"
                + "<decision id='bonus' name='bonus' camunda:historyTimeToLive='P1D'><variable id='v' name='bonus'/>"
                + "<literalExpression id='l'><text>x + 1</text></literalExpression></decision></definitions>";
    }

    private static String requires(String decision) {
        return "<informationRequirement id='q" + decision + "'><requiredDecision href='#" + decision
                + "'/></informationRequirement>";
    }

    private static String input(String name) {
        return "<input id='i" + name + "' label='" + name + "'><inputExpression id='e" + name + "'><text>" + name
                + "</text></inputExpression></input>";
    }

    private static String row(String id, String risk, int grade) {
        return "<rule id='" + id + "'><inputEntry id='r" + id + "'><text>" + risk + "</text></inputEntry>"
                + "<inputEntry id='b" + id + "'><text>-</text></inputEntry><outputEntry id='o" + id + "'><text>" + grade
                + "</text></outputEntry></rule>";
    }

    private static CaseConformance runAndCheck(Consumer<RecordForger> forgery) throws IOException {
        List<Leaf> before = fixture.leaves();
        RecordForger forger = new RecordForger(fixture.run("graded", Map.of("x", 7)));
        forgery.accept(forger);
        return BpmnConstructConformanceTest.checkLastCase(fixture, before, forger.toBytes());
    }

    private static ObjectNode decision(RecordForger forger, String key) {
        return forger.decisions().stream()
                .filter(recorded -> recorded.get("key").asString().equals(key))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void honestOneIsConformant() throws IOException {
        CaseConformance result = runAndCheck(forger -> {});
        assertThat(result.findings()).isEmpty();
        assertThat(result.ended()).isPresent();
    }

    /** A leader that could use the older risk table could choose the fee. */
    @Test
    void olderTableBelowANewOneIsAnotherDecision() throws IOException {
        String old = VerifiedModelCache.hash(OLD.getBytes(StandardCharsets.UTF_8));
        CaseConformance result = runAndCheck(forger -> {
            ObjectNode risk = decision(forger, "risk");
            risk.put("version", 1).put("model", old);
            ((ObjectNode) risk.get("outputs")).put("risk", 1);
            ObjectNode grade = decision(forger, "grade");
            ((ObjectNode) grade.get("inputs")).put("risk", 1);
            grade.putArray("rules").add("low");
            ((ObjectNode) grade.get("outputs")).put("grade", 5);
            forger.change("told fee 5; fact g fee 5; flows g g-small; rename big small");
        });
        assertThat(result.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.code()).isEqualTo("other-decision");
            assertThat(finding.element()).isEqualTo("d");
            assertThat(finding.details()).containsEntry("decision", "risk 1 " + old);
        });
    }

    @Test
    void unrecordedRequiredDecisionIsMissing() throws IOException {
        for (String key : List.of("risk", "bonus")) {
            CaseConformance result = runAndCheck(forger -> forger.records()
                    .forEach(record -> record.get("transitions").forEach(at -> {
                        if (at.path("decision").path("key").asString().equals(key)) {
                            ((ObjectNode) at).put("type", "status").remove("decision");
                        }
                    })));
            assertThat(result.deviations())
                    .as(key)
                    .filteredOn(finding -> finding.code().equals("decision-missing"))
                    .singleElement()
                    .satisfies(finding -> assertThat(finding.details()).containsEntry("decision", key));
        }
    }
}
