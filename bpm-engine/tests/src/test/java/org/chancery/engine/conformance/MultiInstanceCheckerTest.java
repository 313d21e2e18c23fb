package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.spi.conformance.CheckerFinding;
import org.chancery.ledger.Leaf;
import org.junit.jupiter.api.Test;

/** Tests that the number of instances is determined by the model, not by the record. */
class MultiInstanceCheckerTest {

    private static final Instant NOW = Instant.parse("2026-11-24T01:00:00Z");
    private static final RecordStep STEP = new RecordStep(
            7,
            0,
            NOW,
            NOW,
            "completed",
            "c1",
            "a",
            "",
            "",
            Optional.empty(),
            List.of(),
            Map.of(),
            Optional.empty(),
            Map.of());

    /** Checks a run in which the record claims that all instances are done after the first. */
    private static List<CheckerFinding> check(String loop, Map<String, Object> facts) {
        String text = ProcessModelBuilder.of("p", "n", """
                start s
                user a multi=3
                end e
                s -> a
                a -> e
                """)
                .replace("<loopCardinality>3</loopCardinality>", loop.startsWith("<") ? loop : "")
                .replace("isSequential='false'", "isSequential='false' " + (loop.startsWith("<") ? "" : loop));
        ProcessModel model =
                ProcessModelParser.parse(text.getBytes(StandardCharsets.UTF_8)).get("p");
        ReplayScope scope =
                new ReplayScope("", Optional.empty(), model.process(), false, model, new ModelRef("p", 1, "x"), NOW);
        scope.facts.putAll(facts);
        ProcessNode node = model.node("a").orElseThrow();
        ReplayedActivity frame = new ReplayedActivity("f", node, scope, true, "", NOW);
        ReplayScope inside = new ReplayScope("f", Optional.of(frame), node, true, model, scope.ref, NOW);
        frame.childScope = Optional.of(inside);
        inside.facts.put("nrOfInstances", 1);
        FindingCollector findings = new FindingCollector("c1");
        MultiInstanceChecker checker =
                new MultiInstanceChecker(new RecordCheckState(), new FeelEvaluator(() -> ZoneOffset.UTC), findings);
        checker.checkStart(STEP, inside);
        scope.facts.put("n", 1); // a value recorded later has no effect
        inside.instancesCompleted = 1;
        checker.checkEnd(STEP, frame);
        return findings.all();
    }

    @Test
    void computedCardinalityIsComparedWithTheRecord() {
        assertThat(check("<loopCardinality>${n}</loopCardinality>", Map.of("n", 1)))
                .isEmpty();
        assertThat(check("<loopCardinality>${n}</loopCardinality>", Map.of("n", 3)))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.code()).isEqualTo("instances-differ");
                    assertThat(finding.details()).isEqualTo(Map.of("told", "1", "expected", "3"));
                });
    }

    @Test
    void collectionSizeIsUnknown() {
        assertThat(check("camunda:collection='officers'", Map.of()))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.kind()).isEqualTo(CheckerFinding.Kind.PREMISE);
                    assertThat(finding.details()).containsEntry("facts", "officers");
                });
    }

    /** The variable may change between the start of the multi-instance body and that of its instances. */
    @Test
    void numberIsComputedWhenTheFrameBegins() throws Exception {
        try (ScriptedEngineFixture fixture = new ScriptedEngineFixture()) {
            String model = ProcessModelBuilder.of("later", "n", """
                    start s
                    user a multi=${n}
                    end e
                    s -> a
                    a -> e
                    """);
            fixture.deploy(
                    "later.bpmn",
                    model.replace("isSequential='false'", "isSequential='false' camunda:asyncBefore='true'"));
            List<Leaf> before = fixture.leaves();
            RecordForger made = new RecordForger(
                    fixture.run("later", Map.of("n", 2), "set n 3", "job a", "job a", "complete a", "complete a"));
            CaseConformance result = BpmnConstructConformanceTest.checkLastCase(fixture, before, made.toBytes());
            assertThat(result.findings()).isEmpty();
            assertThat(result.ended()).isPresent();
        }
    }
}
