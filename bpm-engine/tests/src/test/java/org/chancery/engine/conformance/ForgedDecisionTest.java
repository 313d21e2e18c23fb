package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.chancery.ledger.Leaf;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that re-evaluation accepts a correct decision and reports a forged one with the expected result. */
class ForgedDecisionTest {

    private static final String MODEL = """
            start s
            rule d decision=%s into=fee
            exclusive g
            end big
            end small
            s -> d
            d -> g
            g -> big : fee > 10
            g => small
            """;

    private static ScriptedEngineFixture fixture;

    @BeforeAll
    static void open() throws Exception {
        fixture = new ScriptedEngineFixture();
        fixture.deploy("points.dmn", dmn("points", "hitPolicy='COLLECT' aggregation='SUM'"));
        fixture.deploy("first.dmn", dmn("first", "hitPolicy='FIRST'"));
        fixture.deploy("two.bpmn", ProcessModelBuilder.of("two", "x, y, fee", MODEL.formatted("points")));
        fixture.deploy("one.bpmn", ProcessModelBuilder.of("one", "x, y, fee", MODEL.formatted("first")));
        fixture.deploy("hidden.bpmn", ProcessModelBuilder.of("hidden", "x, fee", MODEL.formatted("first")));
    }

    @AfterAll
    static void close() {
        fixture.close();
    }

    static String dmn(String id, String policy) {
        return dmn(id, policy, rule("r1", "&gt; 5", "-", 30) + rule("r2", "-", "true", 10) + rule("r3", "-", "-", 1));
    }

    private static String dmn(String id, String policy, String rules) {
        return "<definitions xmlns='https://www.omg.org/spec/DMN/20191111/MODEL/'"
                + " xmlns:camunda='http://camunda.org/schema/1.0/dmn' id='drd' name='drd' namespace='n'>"
                + "<decision id='" + id + "' name='" + id + "' camunda:historyTimeToLive='P1D'>"
                + "<decisionTable id='t' " + policy + ">" + input("x") + input("y")
                + "<output id='o' name='points' typeRef='integer'/>" + rules
                + "</decisionTable></decision></definitions>";
    }

    private static String input(String name) {
        return "<input id='i" + name + "' label='" + name + "'><inputExpression id='e" + name + "'><text>" + name
                + "</text></inputExpression></input>";
    }

    private static String rule(String id, String x, String y, int points) {
        return "<rule id='" + id + "'><inputEntry id='x" + id + "'><text>" + x + "</text></inputEntry><inputEntry id='y"
                + id + "'><text>" + y + "</text></inputEntry><outputEntry id='o" + id + "'><text>" + points
                + "</text></outputEntry></rule>";
    }

    private static CaseConformance runAndCheck(String process, Map<String, Object> given, String forgery)
            throws IOException {
        List<Leaf> before = fixture.leaves();
        RecordForger forger = new RecordForger(fixture.run(process, given));
        if (!forgery.isEmpty()) {
            forger.change(forgery);
        }
        return BpmnConstructConformanceTest.checkLastCase(fixture, before, forger.toBytes());
    }

    @ParameterizedTest(name = "{0} {1} {2}")
    @CsvSource({"one, 7, true", "one, 1, true", "one, 1, false", "two, 7, true", "two, 1, true", "two, 1, false"})
    void correctResultIsConformant(String process, int x, boolean y) throws IOException {
        CaseConformance checked = runAndCheck(process, Map.of("x", x, "y", y), "");
        assertThat(checked.findings()).isEmpty();
        assertThat(checked.ended()).isPresent();
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(
            delimiter = '|',
            value = {
                "one | decided d rules r2 | rows-differ | r2 | r1",
                "one | decided d outputs points 10 | output-differs | 10 | 30",
                "one | decided d inputs x 3 | input-differs | 3 | 7",
                "one | told fee 1; fact g fee 1; flows g g-small; rename big small | result-differs | 1 | 30",
                "one | drop decision d | decision-missing | - | -",
                "two | decided d rules r1 | rows-differ | r1 | r1, r2, r3",
                "two | told fee 30; fact g fee 30 | result-differs | 30 | 41"
            })
    void flippedDecisionIsReported(String process, String forgery, String code, String recorded, String expected)
            throws IOException {
        CaseConformance checked = runAndCheck(process, Map.of("x", 7, "y", true), forgery);
        assertThat(checked.deviations()).as("%s", checked.findings()).anySatisfy(finding -> {
            assertThat(finding.code()).isEqualTo(code);
            assertThat(finding.element()).isEqualTo("d");
            if (!recorded.equals("-")) {
                assertThat(finding.details()).containsEntry("told", recorded).containsEntry("expected", expected);
            }
        });
    }

    /**
     * The engine computes the result, and the check must accept that result and no other. When all rows match, the
     * smallest and the largest output are neither first nor last, and one output occurs twice.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource({"SUM, 65, 20", "MIN, -5, 20", "MAX, 30, 20", "COUNT, 4, 1"})
    void everyCollectAggregationIsRecomputedAsTheEngineComputesIt(String aggregation, String ofAllRows, String ofOneRow)
            throws IOException {
        String key = "collect" + aggregation;
        String rules = rule("r1", "&gt; 5", "-", 20)
                + rule("r2", "&gt; 5", "-", 30)
                + rule("r3", "&gt; 5", "-", -5)
                + rule("r4", "-", "-", 20);
        fixture.deploy(key + ".dmn", dmn(key, "hitPolicy='COLLECT' aggregation='" + aggregation + "'", rules));
        fixture.deploy(key + ".bpmn", ProcessModelBuilder.of(key, "x, y, fee", MODEL.formatted(key)));

        assertOnlyResultAccepted(key, Map.of("x", 7, "y", true), ofAllRows);
        assertOnlyResultAccepted(key, Map.of("x", 1, "y", true), ofOneRow);
    }

    private static void assertOnlyResultAccepted(String process, Map<String, Object> inputs, String result)
            throws IOException {
        CaseConformance honest = runAndCheck(process, inputs, "");
        assertThat(honest.findings()).isEmpty();
        assertThat(honest.ended()).isPresent();
        assertThat(runAndCheck(process, inputs, "told fee 99; fact g fee 99").deviations())
                .anySatisfy(finding -> {
                    assertThat(finding.code()).isEqualTo("result-differs");
                    assertThat(finding.details()).containsEntry("expected", result);
                });
    }

    /** A rule that cannot match is detected even if another input is withheld. */
    @Test
    void withheldInputIsAPremiseUnlessTheLieShowsAnyhow() throws IOException {
        Map<String, Object> given = Map.of("x", 1, "y", false);
        assertThat(runAndCheck("hidden", given, "").premises())
                .anyMatch(premise -> premise.element().equals("d"));
        assertThat(runAndCheck("hidden", given, "decided d inputs y false").premises())
                .as("an input that nothing told before proves")
                .anyMatch(premise -> premise.element().equals("d"));
        CaseConformance forged = runAndCheck("hidden", given, "decided d rules r1");
        assertThat(forged.deviations())
                .singleElement()
                .satisfies(finding -> assertThat(finding.code()).isEqualTo("rows-differ"));
    }
}
