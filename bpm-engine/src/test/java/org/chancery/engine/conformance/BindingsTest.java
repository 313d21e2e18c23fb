package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.chancery.ledger.Leaf;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which version of a process or decision an element's binding resolves to. */
class BindingsTest {

    private static Office office;

    @BeforeAll
    static void open() throws Exception {
        office = new Office();
    }

    @AfterAll
    static void close() {
        office.close();
    }

    @Test
    void anOldVersionOfWhatIsCalledIsNamed() throws IOException {
        String called = Sketch.of("inner", "", """
                start is
                end ie
                is -> ie
                """);
        office.deploy("inner.bpmn", called);
        office.deploy("outer.bpmn", Sketch.of("outer", "", """
                start s
                call c of=inner
                end e
                s -> c
                c -> e
                """));
        List<Leaf> made = office.run("outer", Map.of());
        office.deploy("inner.bpmn", called.replace("targetNamespace='t'", "targetNamespace='t2'") + " ");
        List<Leaf> before = new ArrayList<>(office.all());
        before.removeAll(made);
        namedOnceLater(before, made, "other-process c");
    }

    @Test
    void aTableThatWasReplacedLongBeforeIsNamed() throws IOException {
        String table = DecisionLiesTest.dmn("fees", "hitPolicy='FIRST'");
        office.deploy("fees.dmn", table);
        office.deploy("feed.bpmn", Sketch.of("feed", "x, y, fee", """
                start s
                rule d decision=fees into=fee
                end e
                s -> d
                d -> e
                """));
        List<Leaf> made = office.run("feed", Map.of("x", 7, "y", true));
        office.deploy("fees.dmn", table.replace("<text>30</text>", "<text>31</text>"));
        List<Leaf> before = new ArrayList<>(office.all());
        before.removeAll(made);
        namedOnceLater(before, made, "other-decision d");
    }

    @Test
    void aCaseThatBeginsUnderAModelReplacedLongBeforeIsNamed() throws IOException {
        String model = Sketch.of("renewed", "", """
                start s
                end e
                s -> e
                """);
        office.deploy("renewed.bpmn", model);
        List<Leaf> made = office.run("renewed", Map.of());
        office.deploy("renewed.bpmn", model + " ");
        List<Leaf> before = new ArrayList<>(office.all());
        before.removeAll(made);
        namedOnceLater(before, made, "model-superseded renewed");
    }

    /** Work started before a deployment may be recorded shortly after it. Step timestamps cannot extend this period. */
    private static void namedOnceLater(List<Leaf> before, List<Leaf> made, String finding) throws IOException {
        Instant now = Instant.now();
        Forger soon = new Forger(made);
        soon.records().forEach(record -> Forger.at(record, now.plusSeconds(30)));
        assertThat(deviations(before, soon)).isEmpty();

        Forger later = new Forger(made);
        later.records().forEach(record -> Forger.at(record, now.plusSeconds(3_600)));
        assertThat(deviations(before, later)).containsExactly(finding);

        later.records()
                .forEach(record -> record.get("transitions")
                        .forEach(at ->
                                ((ObjectNode) at).put("at", now.minusSeconds(60).toString())));
        assertThat(deviations(before, later)).as("told as of before").containsExactly(finding);
    }

    private static List<String> deviations(List<Leaf> before, Forger forger) throws IOException {
        return ConstructsTest.judge(office, before, forger.written()).deviations().stream()
                .map(finding -> finding.code() + " " + finding.element())
                .toList();
    }

    /**
     * A future date would keep the new table from becoming the latest. After nine entries, ledger time overrides it.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTableThatWasReplacedByOneDatedAheadIsNamed(boolean firstStepInTime) throws IOException {
        String tariff = "tariff-" + firstStepInTime;
        String table = DecisionLiesTest.dmn(tariff, "hitPolicy='FIRST'")
                .replace(
                        "</definitions>",
                        "<decision id='other-" + firstStepInTime + "' name='o' camunda:historyTimeToLive='P1D'>"
                                + "<variable id='v' name='o'/><literalExpression id='l'><text>1</text></literalExpression>"
                                + "</decision></definitions>");
        office.deploy("tariff.dmn", table);
        office.deploy("priced.bpmn", asking("priced", tariff));
        List<Leaf> made = office.run("priced", Map.of("x", 7, "y", true));
        office.deploy("tariff.dmn", table.replace("<text>30</text>", "<text>31</text>"));
        List<Leaf> before = new ArrayList<>(office.all());
        before.removeAll(made);
        Instant now = Instant.now();
        Forger deployed = new Forger(List.of(before.removeLast()));
        deployed.records().forEach(record -> {
            Forger.at(record, now.plus(Duration.ofDays(365)));
            if (firstStepInTime) {
                inTime((ArrayNode) record.get("transitions"), tariff, now);
            }
        });
        Forger later = new Forger(made);
        later.records().forEach(record -> Forger.at(record, now.plus(Duration.ofHours(2))));
        byte[] between = Forger.atTime(before.getFirst().publicPart(), now.plus(Duration.ofHours(1)));
        for (int entries : new int[] {LedgerTimes.LAST - made.size() - 1, LedgerTimes.LAST}) {
            List<byte[]> records = new ArrayList<>(deployed.written());
            records.addAll(Collections.nCopies(entries, between));
            records.addAll(later.written());
            assertThat(ConstructsTest.judge(office, before, records).deviations())
                    .as("after " + entries)
                    .extracting(finding -> finding.code() + " " + finding.element())
                    .isEqualTo(entries < LedgerTimes.LAST ? List.of() : List.of("other-decision d"));
        }
    }

    /** Moves the transition of the file's other decision to the front and gives it a correct timestamp. */
    private static void inTime(ArrayNode deployed, String dated, Instant now) {
        assertThat(deployed).hasSize(2);
        if (deployed.get(0).path("decision").asText().equals(dated)) {
            deployed.add(deployed.remove(0));
        }
        ((ObjectNode) deployed.get(0)).put("at", now.toString());
    }

    @Test
    void aVersionThatNobodyCanTellIsNotJudged() throws IOException {
        office.deploy(
                "tagged.dmn",
                DecisionLiesTest.dmn("tagged", "hitPolicy='FIRST'")
                        .replace("<decision id='tagged'", "<decision id='tagged' camunda:versionTag='one'"));
        String model = asking("tags", "tagged");
        Map<String, String> bindings = Map.of(
                "versionTag one", "camunda:decisionRefBinding='versionTag' camunda:decisionRefVersionTag='one'",
                "version ${v}", "camunda:decisionRefBinding='version' camunda:decisionRefVersion='${v}'");
        bindings.forEach((told, binding) ->
                assertThat(findings(model, binding)).as(told).containsExactly("NOT_JUDGED binding d " + told));
        assertThat(findings(model, "camunda:decisionRefBinding='version' camunda:decisionRefVersion='01'"))
                .isEmpty();
    }

    private static List<String> findings(String model, String binding) {
        try {
            office.deploy("tags.bpmn", model.replace("camunda:decisionRef=", binding + " camunda:decisionRef="));
            List<Leaf> before = office.all();
            Forger made = new Forger(office.run("tags", Map.of("x", 7, "y", true, "v", 1)));
            return ConstructsTest.judge(office, before, made.written()).findings().stream()
                    .map(finding -> finding.kind() + " " + finding.code() + " " + finding.element() + " "
                            + finding.details().get("facts"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String asking(String process, String decision) {
        return Sketch.of(process, "x, y, fee", """
                start s
                rule d decision=%s into=fee
                end e
                s -> d
                d -> e
                """.formatted(decision));
    }
}
