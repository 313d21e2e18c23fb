package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.chancery.audit.conformance.ConformanceFinding;
import org.chancery.engine.conformance.CaseConformance.Verdict;
import org.chancery.ledger.Leaf;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

/** Tests that a checker failure is reported for the affected case and leads to no unfounded verdicts. */
class CheckerFailureTest {

    private static final String RATES = ForgedDecisionTest.dmn("rates", "hitPolicy='FIRST'");

    private static ScriptedEngineFixture fixture;
    private static List<Leaf> log;
    private static List<Leaf> failing;
    private static List<Leaf> idle;

    /** Runs cases that use the decision, alternating with cases that do not. */
    @BeforeAll
    static void open() throws Exception {
        fixture = new ScriptedEngineFixture();
        fixture.deploy("rates.dmn", RATES);
        fixture.deploy("rated.bpmn", ProcessModelBuilder.of("rated", "x, y, fee", """
                start s
                user a
                rule d decision=rates into=fee
                user b
                end e
                s -> a
                a -> d
                d -> b
                b -> e
                """));
        fixture.deploy("plain.bpmn", ProcessModelBuilder.of("plain", "", """
                start s
                user c
                end e
                s -> c
                c -> e
                """));
        failing = new ArrayList<>(fixture.run("rated", Map.of("x", 7, "y", true), "complete a"));
        idle = fixture.run("plain", Map.of());
        failing.addAll(fixture.run("rated", Map.of("x", 7, "y", true), "complete a", "complete b"));
        fixture.run("plain", Map.of(), "complete c");
        log = fixture.leaves();
    }

    @AfterAll
    static void close() {
        fixture.close();
    }

    private static ModelFileSource texts(Supplier<RuntimeException> atTheDecision) {
        Map<String, byte[]> texts = new HashMap<>();
        fixture.files().forEach(file -> texts.put(VerifiedModelCache.hash(file), file));
        String rates = VerifiedModelCache.hash(RATES.getBytes(StandardCharsets.UTF_8));
        return hash -> {
            if (hash.equals(rates)) {
                throw atTheDecision.get();
            }
            return Optional.ofNullable(texts.get(hash));
        };
    }

    private static List<byte[]> genuineRecords() {
        return new ArrayList<>(log.stream().map(Leaf::publicPart).toList());
    }

    private static LedgerConformance read(ModelFileSource texts, List<byte[]> records) {
        LedgerConformance checker = new LedgerConformance(texts);
        for (int leaf = 0; leaf < records.size(); leaf++) {
            checker.read(leaf, records.get(leaf));
        }
        return checker;
    }

    private static List<CaseConformance> resultsOf(LedgerConformance checker, String process) {
        return checker.allResults().stream()
                .filter(one -> one.model().orElseThrow().key().equals(process))
                .toList();
    }

    @Test
    void caseIsNotCheckedFromThereOnAndOthersAre() {
        LedgerConformance checker = read(texts(() -> new IllegalStateException("a citizen's name")), genuineRecords());
        assertThat(resultsOf(checker, "rated")).hasSize(2).allSatisfy(result -> {
            assertThat(result.verdict()).isEqualTo(Verdict.NOT_JUDGED);
            assertThat(result.findings()).singleElement().satisfies(finding -> {
                assertThat(finding.code()).isEqualTo("judge-failed");
                assertThat(finding.element()).isEqualTo("d");
                assertThat(finding.details()).containsEntry("failure", "IllegalStateException");
                for (Locale locale : List.of(Locale.ENGLISH, Locale.SIMPLIFIED_CHINESE)) {
                    assertThat(new CheckerFindingFormatter(locale).format(finding))
                            .contains("IllegalStateException")
                            .doesNotContain("{", "citizen");
                }
            });
        });
        assertThat(resultsOf(checker, "plain")).hasSize(2).allSatisfy(result -> {
            assertThat(result.verdict()).isEqualTo(Verdict.CONFORMANT);
        });
    }

    @Test
    void itsCertificateIsDueAtItsEndAndSaysNotChecked() {
        LedgerConformance checker = read(texts(() -> new IllegalStateException("out")), genuineRecords());
        CaseConformance ended = resultsOf(checker, "rated").getLast();
        CaseCertificate certificate =
                CaseCertificate.of("log.example", log.size(), "root", ended).orElseThrow();
        assertThat(new String(certificate.statement(), StandardCharsets.UTF_8))
                .contains("\"verdict\":\"not-judged\"", "\"code\":\"judge-failed\"", "\"deviations\":[]");
    }

    @Test
    void witnessListsItAsNotCheckedAndNoLaterStepAsDeviating() {
        BpmnConformanceChecker checker = new BpmnConformanceChecker(texts(() -> new IllegalStateException("out")));
        assertThat(checkAll(checker))
                .hasSize(2)
                .allSatisfy(finding -> assertThat(finding).isInstanceOf(ConformanceFinding.Unchecked.class));
    }

    @Test
    void newCheckerChecksTheCaseOnceItsModelIsAvailable() {
        AtomicBoolean available = new AtomicBoolean();
        Map<String, byte[]> texts = new HashMap<>();
        fixture.files().forEach(file -> texts.put(VerifiedModelCache.hash(file), file));
        String rates = VerifiedModelCache.hash(RATES.getBytes(StandardCharsets.UTF_8));
        ModelFileSource some = hash ->
                hash.equals(rates) && !available.get() ? Optional.empty() : Optional.ofNullable(texts.get(hash));
        BpmnConformanceChecker checker = new BpmnConformanceChecker(some);
        assertThat(checkAll(checker))
                .hasSize(2)
                .allSatisfy(found -> assertThat(found).isInstanceOf(ConformanceFinding.Unchecked.class));
        assertThat(checker.canCheckMore()).isFalse();
        available.set(true);
        assertThat(checker.canCheckMore()).isTrue();
        BpmnConformanceChecker fresh = new BpmnConformanceChecker(some);
        assertThat(checkAll(fresh)).isEmpty();
        assertThat(fresh.canCheckMore()).isFalse();
    }

    private static List<ConformanceFinding> checkAll(BpmnConformanceChecker checker) {
        List<ConformanceFinding> found = new ArrayList<>();
        List<byte[]> records = genuineRecords();
        for (int leaf = 0; leaf < records.size(); leaf++) {
            found.addAll(checker.check(leaf, records.get(leaf)));
        }
        return found;
    }

    @Test
    void jvmErrorStopsTheChecker() {
        ModelFileSource full = texts(() -> {
            throw new OutOfMemoryError("as a test wants it");
        });
        List<byte[]> records = genuineRecords();
        assertThatThrownBy(() -> read(full, records)).isInstanceOf(OutOfMemoryError.class);
    }

    /** After an unreadable record, the case's position and wait states are unknown. */
    @Test
    void caseWithARecordThatCannotBeReadIsNotCheckedFromThereOn() throws Exception {
        for (String broken : List.of("actor", "v", "transitions")) {
            List<byte[]> records = genuineRecords();
            RecordForger forger = new RecordForger(failing);
            ObjectNode record = forger.records().getFirst();
            switch (broken) {
                case "v" -> record.put("v", 99);
                case "actor" -> record.putNull("actor");
                default -> record.withArray("transitions").addNull();
            }
            records.set((int) failing.getFirst().index(), forger.toBytes().getFirst());
            LedgerConformance checker = read(texts(IllegalStateException::new), records);
            String name = record.get("case").asString();
            assertThat(checker.result(name).orElseThrow().findings())
                    .as(broken)
                    .singleElement()
                    .satisfies(finding -> assertThat(finding.code()).isEqualTo("unreadable"));
            assertThat(checker.unreadable()).isEmpty();
        }
    }

    @Test
    void anotherCaseOfTheSameRecordIsChecked() throws Exception {
        List<byte[]> records = genuineRecords();
        ObjectNode first = new RecordForger(failing).records().get(1);
        String failed = first.get("case").asString();
        RecordForger plain = new RecordForger(idle);
        ObjectNode second = plain.records().getFirst();
        Set<String> places = second.properties().stream().map(Map.Entry::getKey).collect(Collectors.toSet());
        assertThat(places).contains("case", "process", "version", "model", "time");
        second.get("transitions").forEach(one -> {
            ObjectNode moved = ((ObjectNode) one).deepCopy();
            for (String member : List.of("case", "process", "version", "model")) {
                moved.set(member, second.get(member));
            }
            first.withArray("transitions").add(moved);
        });
        records.set((int) failing.get(1).index(), first.toString().getBytes(StandardCharsets.UTF_8));
        second.putArray("transitions");
        records.set((int) idle.getFirst().index(), second.toString().getBytes(StandardCharsets.UTF_8));
        LedgerConformance checker = read(texts(IllegalStateException::new), records);
        assertThat(checker.result(failed).orElseThrow().deviations()).isEmpty();
        assertThat(checker.result(second.get("case").asString()).orElseThrow().verdict())
                .isEqualTo(Verdict.CONFORMANT);
    }
}
