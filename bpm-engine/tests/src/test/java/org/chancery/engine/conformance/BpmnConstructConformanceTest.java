package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.chancery.engine.spi.conformance.CheckerFinding;
import org.chancery.ledger.Leaf;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests every deployable BPMN construct: real engine runs are conformant, and each forgery is reported. */
class BpmnConstructConformanceTest {

    private static ScriptedEngineFixture fixture;

    @BeforeAll
    static void open() throws Exception {
        fixture = new ScriptedEngineFixture();
    }

    @AfterAll
    static void close() {
        fixture.close();
    }

    @TestFactory
    List<DynamicTest> whatTheEngineDidIsLawfulAndLiesAreNamed() throws IOException {
        return BpmnConstructExample.all().stream()
                .map(construct -> DynamicTest.dynamicTest(construct.name(), () -> verifyConstruct(construct)))
                .toList();
    }

    private static void verifyConstruct(BpmnConstructExample construct) throws IOException {
        construct
                .calls()
                .ifPresent(called -> fixture.deploy("called.bpmn", ProcessModelBuilder.of("called", "", called)));
        fixture.deploy(
                construct.name() + ".bpmn",
                ProcessModelBuilder.of(construct.name(), construct.facts(), construct.sketch()));
        List<Leaf> before = fixture.leaves();
        List<Leaf> made = fixture.run(
                construct.name(), construct.given(), construct.actions().toArray(String[]::new));
        CaseConformance honest = checkLastCase(fixture, before, new RecordForger(made).toBytes());
        assertThat(honest.findings()).isEmpty();
        assertThat(honest.verdict()).isEqualTo(CaseConformance.Verdict.CONFORMANT);
        assertThat(honest.ended()).isPresent();
        for (Map.Entry<String, List<String>> forgery : construct.forgeries().entrySet()) {
            RecordForger forger = new RecordForger(made);
            forger.change(forgery.getKey());
            CaseConformance found = checkLastCase(fixture, before, forger.toBytes());
            CheckerFindingFormatter formatter = new CheckerFindingFormatter(Locale.SIMPLIFIED_CHINESE);
            assertThat(found.findings())
                    .allSatisfy(finding -> assertThat(formatter.format(finding)).doesNotContain("{"));
            assertThat(found.deviations())
                    .as(forgery.getKey() + " gave " + found.findings())
                    .extracting(finding -> finding.code() + " " + finding.element())
                    .containsExactlyInAnyOrderElementsOf(forgery.getValue());
        }
    }

    /** Checks the log and returns the result for the last case. */
    static CaseConformance checkLastCase(
            ScriptedEngineFixture fixture, List<Leaf> before, List<byte[]> records, byte[]... forged) {
        return read(fixture, before, records, () -> Instant.MAX, forged)
                .allResults()
                .getLast();
    }

    private static LedgerConformance read(
            ScriptedEngineFixture fixture,
            List<Leaf> before,
            List<byte[]> records,
            InstantSource clock,
            byte[]... forged) {
        Map<String, byte[]> texts = new HashMap<>();
        fixture.files().forEach(file -> texts.put(VerifiedModelCache.hash(file), file));
        List.of(forged).forEach(file -> texts.put(VerifiedModelCache.hash(file), file));
        LedgerConformance checker = new LedgerConformance(hash -> Optional.ofNullable(texts.get(hash)), clock);
        List<byte[]> log = new ArrayList<>(before.stream().map(Leaf::publicPart).toList());
        log.addAll(records);
        for (int leaf = 0; leaf < log.size(); leaf++) {
            checker.read(leaf, log.get(leaf));
        }
        return checker;
    }

    @Test
    void caseThatIsDeletedIsReported() throws IOException {
        fixture.deploy("deleted.bpmn", ProcessModelBuilder.of("deleted", "", """
                start s
                user a
                end e
                s -> a
                a -> e
                """));
        List<Leaf> before = fixture.leaves();
        CaseConformance deleted =
                checkLastCase(fixture, before, new RecordForger(fixture.run("deleted", Map.of(), "delete")).toBytes());
        assertThat(deleted.deviations())
                .extracting(finding -> finding.code() + " " + finding.element())
                .containsExactly("stopped-from-outside deleted");
        assertThat(deleted.ended()).isPresent();
    }

    @Test
    void withheldFactsAreListedAsPremises() throws IOException {
        fixture.deploy("sealed.bpmn", ProcessModelBuilder.of("sealed", "", """
                start s
                exclusive g
                end e1
                end e2
                s -> g
                g -> e1 : x > 3
                g => e2
                """));
        List<Leaf> before = fixture.leaves();
        CaseConformance result =
                checkLastCase(fixture, before, new RecordForger(fixture.run("sealed", Map.of("x", 3))).toBytes());
        assertThat(result.verdict()).isEqualTo(CaseConformance.Verdict.CONFORMANT);
        assertThat(result.premises()).singleElement().satisfies(finding -> {
            assertThat(finding.code()).isEqualTo("withheld");
            assertThat(finding.element()).isEqualTo("g");
            assertThat(finding.details()).containsEntry("facts", "x");
        });
    }

    /** Public records do not identify persons or show what an expression evaluated to. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "camunda:assignee='p-amr'>",
                "camunda:assignee='${person}'>",
                "camunda:candidateUsers='p-amr'>",
                "camunda:assignee='p-amr' camunda:candidateUsers='p-amr'>",
                "camunda:candidateGroups='${group}'>",
                "><humanPerformer><resourceAssignmentExpression><formalExpression>p-amr</formalExpression>"
                        + "</resourceAssignmentExpression></humanPerformer>",
                "><potentialOwner><resourceAssignmentExpression><formalExpression>user(p-amr)</formalExpression>"
                        + "</resourceAssignmentExpression></potentialOwner>"
            })
    void taskAssignmentThatCannotBeCheckedIsReportedAsNotChecked(String assignment) throws IOException {
        String model = ProcessModelBuilder.of("assigned", "", """
                start s
                user a
                end e
                s -> a
                a -> e
                """);
        fixture.deploy("assigned.bpmn", model.replace("<userTask id='a'>", "<userTask id='a' " + assignment));
        List<Leaf> before = fixture.leaves();
        List<Leaf> made = fixture.run("assigned", Map.of("person", "p-amr", "group", "amr"), "complete a");
        CaseConformance result = checkLastCase(fixture, before, new RecordForger(made).toBytes());
        assertThat(result.unchecked())
                .extracting(finding -> finding.code() + " " + finding.element())
                .containsExactly("duty a");
        assertThat(result.verdict()).isEqualTo(CaseConformance.Verdict.NOT_JUDGED);
    }

    @Test
    void caseThatHasNeitherEndedNorAClockIsReported() throws IOException {
        fixture.deploy("idle.bpmn", ProcessModelBuilder.of("idle", "", """
                start s
                user a
                end e
                s -> a
                a -> e
                """));
        fixture.deploy("clocked.bpmn", ProcessModelBuilder.of("clocked", "", """
                start s
                user a
                boundary t on=a timer=PT1H
                end e
                s -> a
                a -> e
                t -> e
                """));
        List<Leaf> before = fixture.leaves();
        CaseConformance idle =
                checkLastCase(fixture, before, new RecordForger(fixture.run("idle", Map.of())).toBytes());
        assertThat(idle.omissions()).extracting(CheckerFinding::code).containsExactly("no-clock");
        assertThat(idle.deviations()).isEmpty();
        before = fixture.leaves();
        RecordForger clocked = new RecordForger(fixture.run("clocked", Map.of()));
        assertThat(checkLastCase(fixture, before, clocked.toBytes()).omissions())
                .isEmpty();
        List<byte[]> later = new ArrayList<>(clocked.toBytes());
        later.add(RecordForger.atTime(
                before.getFirst().publicPart(), Instant.now().plus(Duration.ofHours(2))));
        CaseConformance overdue = checkLastCase(fixture, before, later);
        assertThat(overdue.omissions()).singleElement().satisfies(omission -> {
            assertThat(omission.code()).isEqualTo("overdue");
            assertThat(omission.element()).isEqualTo("t");
        });
        LedgerConformance today = read(fixture, before, later, InstantSource.system());
        assertThat(today.allResults().getLast().omissions())
                .as("an entry from the future")
                .isEmpty();
        clocked.change("begunEarlier a");
        CaseConformance antedated = checkLastCase(fixture, before, clocked.toBytes());
        assertThat(antedated.omissions())
                .as("who antedates a begin does not bring its timer forward")
                .isEmpty();
    }

    @Test
    void undeployedTableIsAlwaysReported() throws IOException {
        String table = ForgedDecisionTest.dmn("rates", "hitPolicy='FIRST'");
        fixture.deploy("rates.dmn", table);
        fixture.deploy("rated.bpmn", ProcessModelBuilder.of("rated", "x, y, fee", """
                start s
                rule d decision=rates into=fee
                end e
                s -> d
                d -> e
                """));
        List<Leaf> before = fixture.leaves();
        List<Leaf> made = fixture.run("rated", Map.of("x", 7, "y", true));
        assertThat(checkLastCase(fixture, before, new RecordForger(made).toBytes())
                        .findings())
                .isEmpty();

        byte[] forged = table.replace("<text>30</text>", "<text>31</text>").getBytes(StandardCharsets.UTF_8);
        RecordForger forger = new RecordForger(made);
        forger.change("decided d outputs points 31; told fee 31");
        forger.decisions().forEach(decision -> decision.put("model", VerifiedModelCache.hash(forged)));
        assertThat(checkLastCase(fixture, before, forger.toBytes(), forged).deviations())
                .extracting(finding -> finding.code() + " " + finding.element())
                .containsExactly("other-decision d");
    }
}
