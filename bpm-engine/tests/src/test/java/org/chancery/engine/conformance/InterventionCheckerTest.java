package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.StreamSupport;
import org.chancery.engine.conformance.CaseConformance.Verdict;
import org.chancery.engine.spi.conformance.CheckerFinding;
import org.chancery.ledger.Leaf;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Tests that a manual intervention is one deviation, that the case continues, and that forgeries are reported. */
class InterventionCheckerTest {

    private static final String LINE = """
            start s
            user a
            user b
            end e
            s -> a
            a -> b
            b -> e
            """;

    /** The same model with an extra step, and with the last step renamed and wrapped in a subprocess. */
    private static final String LONGER = """
            start s
            user a
            boundary late on=a timer=PT8H
            user c
            sub p {
            start ps
            user b2
            end pe
            ps -> b2
            b2 -> pe
            }
            end e
            end e2
            s -> a
            a -> c
            c -> p
            p -> e
            late -> e2
            """;

    /** A model whose last step is inside a payment subprocess. */
    private static final String PAID = """
            start s
            user a
            sub pay {
            start ps
            user t
            end pe
            ps -> t
            t -> pe
            }
            end e
            s -> a
            a -> pay
            pay -> e
            """;

    private static ScriptedEngineFixture fixture;

    @TempDir
    private Path temp;

    @BeforeAll
    static void open() throws Exception {
        fixture = new ScriptedEngineFixture();
        fixture.deploy("line.bpmn", ProcessModelBuilder.of("line", "", LINE));
        fixture.deploy("paid.bpmn", ProcessModelBuilder.of("paid", "", PAID));
        fixture.deploy("many.bpmn", ProcessModelBuilder.of("many", "", LINE.replace("user b", "user b multi=2")));
        fixture.deploy("deep.bpmn", ProcessModelBuilder.of("deep", "", """
                start s
                user a
                sub p {
                start ps
                user x
                user y
                end pe
                ps -> x
                x -> y
                y -> pe
                }
                end e
                s -> a
                a -> p
                p -> e
                """));
    }

    @AfterAll
    static void close() {
        fixture.close();
    }

    private static List<String> codes(List<CheckerFinding> findings) {
        return findings.stream()
                .map(finding -> finding.code() + " " + finding.element())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "line | modify cancel=a before=b; complete b | a | b",
                "line | modify visit=a after=a; complete b | a | b",
                "line | modify on=a-b visit=a; complete b | a | b",
                "line | modify before=b; complete b; complete a; complete b | - | b",
                "line | modify cancel=a | a | -",
                "many | modify cancel=a before=b#multiInstanceBody; complete b; complete b | a | b",
                "many | complete a; modify cancel=b#multiInstanceBody before=a; complete a; complete b; complete b | b | a",
                "deep | modify cancel=a before=y; complete y | a | y",
                "deep | complete a; modify cancel=x before=a; complete a; complete x; complete y | x | a",
                "deep | complete a; modify cancel=p before=p; complete x; complete y | p | p"
            })
    void modificationIsOneDeviation(String process, String actions, String cancelled, String started)
            throws IOException {
        List<Leaf> before = fixture.leaves();
        RecordForger made = new RecordForger(fixture.run(process, Map.of(), actions.split("; ")));
        CaseConformance result = BpmnConstructConformanceTest.checkLastCase(fixture, before, made.toBytes());
        assertThat(result.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.code()).isEqualTo("modified");
            assertThat(finding.details()).containsEntry("cancelled", cancelled).containsEntry("begun", started);
        });
        assertThat(result.ended()).isPresent();
    }

    private static CaseConformance checkModification(String role, Consumer<ObjectNode> forgery) throws IOException {
        List<Leaf> before = fixture.leaves();
        RecordForger made =
                new RecordForger(fixture.run("line", Map.of(), "modify cancel=a before=b as=" + role, "complete b"));
        change(made, "modified", forgery);
        return BpmnConstructConformanceTest.checkLastCase(fixture, before, made.toBytes());
    }

    private static void change(RecordForger made, String type, Consumer<ObjectNode> forgery) {
        made.records()
                .forEach(record -> record.get("transitions").forEach(json -> {
                    if (json.get("type").asString().equals(type)) {
                        forgery.accept((ObjectNode) json);
                    }
                }));
    }

    @Test
    void liesAboutAModificationAreReported() throws IOException {
        assertThat(codes(checkModification("CLERK", json -> {}).deviations()))
                .containsExactlyInAnyOrder("no-administrator line", "modified line");
        assertThat(codes(checkModification("ADMINISTRATOR", json -> json.remove("before"))
                        .deviations()))
                .containsExactlyInAnyOrder("modified line", "not-reached b");
        assertThat(codes(checkModification("ADMINISTRATOR", json -> json.remove("cancelled"))
                        .deviations()))
                .containsExactlyInAnyOrder("modified line", "stopped-without-cause a");
        assertThat(codes(checkModification(
                                "ADMINISTRATOR",
                                json -> json.withArray("before").add("a"))
                        .deviations()))
                .containsExactlyInAnyOrder("modified line", "not-carried-out a");
        assertThat(codes(checkModification("ADMINISTRATOR", json -> json.put("type", "status"))
                        .deviations()))
                .as("not told at all")
                .containsExactlyInAnyOrder("stopped-without-cause a", "not-reached b");
    }

    /** Copies the element's first transition of this type, as if from another activity instance. */
    private static ObjectNode copyTransition(RecordForger made, String type, String element) {
        ObjectNode json = made.records().stream()
                .flatMap(
                        record -> StreamSupport.stream(record.get("transitions").spliterator(), false))
                .filter(at -> at.path("type").asString().equals(type)
                        && at.path("element").asString().equals(element))
                .findFirst()
                .orElseThrow()
                .deepCopy()
                .asObject();
        return json.has("instance") ? json.put("instance", "forged") : json;
    }

    /** Inserts forged transitions directly after the first matching one and drops all later records. */
    private static void insertAfter(RecordForger made, String type, String element, ObjectNode... forgeries) {
        List<ObjectNode> records = made.records();
        for (int i = 0; i < records.size(); i++) {
            ArrayNode json = (ArrayNode) records.get(i).get("transitions");
            for (int at = 0; at < json.size(); at++) {
                if (json.get(at).path("type").asString().equals(type)
                        && json.get(at).path("element").asString().equals(element)) {
                    for (ObjectNode forgery : forgeries) {
                        json.insert(++at, forgery);
                    }
                    records.subList(i + 1, records.size()).clear();
                    return;
                }
            }
        }
    }

    /** A subprocess is not accepted merely because a step inside it was, or could have been, requested. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "modified | modify before=t; complete t",
                "modified | complete a; modify before=t; complete t; complete t",
                "migrated | set n 1; migrate pays; complete a; complete t",
                "migrated | complete a; migrate pays; complete t"
            })
    void unrequestedSubprocessIsReported(String change, String actions) throws IOException {
        List<Leaf> before = fixture.leaves();
        String[] all = actions.split("; ");
        RecordForger made = runAcrossVersions(PAID, PAID.replace("end e\n", "end e\nend e2\n"), "pays", all);
        insertAfter(
                made,
                change,
                "pays",
                copyTransition(made, "started", "pay"),
                copyTransition(made, "completed", "pay"),
                copyTransition(made, "passed", "e"));
        assertThat(codes(check(before, made).deviations()))
                .contains(change + " pays")
                .anyMatch(code -> code.endsWith(" pay"));
    }

    @Test
    void subprocessAroundWhatWasOrderedDoesNotStartByItself() throws IOException {
        List<Leaf> before = fixture.leaves();
        RecordForger made = new RecordForger(fixture.run("paid", Map.of(), "modify before=t", "complete a"));
        ObjectNode start = copyTransition(made, "passed", "ps");
        ObjectNode task = copyTransition(made, "started", "t");
        start.set("scope", task.get("scope"));
        insertAfter(made, "started", "pay", start, task);
        assertThat(codes(BpmnConstructConformanceTest.checkLastCase(fixture, before, made.toBytes())
                        .deviations()))
                .contains("modified paid", "not-reached ps");
    }

    /** Starts a case on the linear model and migrates it to the longer one. */
    private static RecordForger runMigration(String process, String... actions) throws IOException {
        return runAcrossVersions(LINE, LONGER, process, actions);
    }

    private static RecordForger runAcrossVersions(String from, String to, String process, String... actions)
            throws IOException {
        fixture.deploy("moving.bpmn", ProcessModelBuilder.of(process, "", from));
        RecordForger started = new RecordForger(fixture.run(process, Map.of(), actions[0]));
        fixture.deploy("moving.bpmn", ProcessModelBuilder.of(process, "", to));
        started.records()
                .addAll(new RecordForger(fixture.resume(Arrays.copyOfRange(actions, 1, actions.length))).records());
        return started;
    }

    private static CaseConformance check(List<Leaf> before, RecordForger made, byte[]... forged) throws IOException {
        List<Leaf> deployed = new ArrayList<>(before);
        fixture.leaves().stream()
                .skip(before.size())
                .filter(leaf -> new String(leaf.publicPart(), StandardCharsets.UTF_8).contains("\"deployed\""))
                .forEach(deployed::add);
        return BpmnConstructConformanceTest.checkLastCase(fixture, deployed, made.toBytes(), forged);
    }

    @Test
    void migrationIsOneDeviationAndTheCaseContinuesUnderTheNewModel() throws IOException {
        List<Leaf> before = fixture.leaves();
        RecordForger early =
                runMigration("early", "set n 1", "migrate early", "complete a", "complete c", "complete b2");
        CaseConformance result = check(before, early);
        assertThat(result.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.code()).isEqualTo("migrated");
            assertThat(finding.details())
                    .isEqualTo(Map.of("from", "early 1", "to", "early 2", "moved", "a", "became", "a"));
        });
        assertThat(result.ended()).isPresent();

        before = fixture.leaves();
        RecordForger halfway = runMigration("halfway", "complete a", "migrate halfway b>b2", "complete b2");
        result = check(before, halfway);
        assertThat(codes(result.findings())).as("into a subprocess").containsExactly("migrated halfway");
        assertThat(result.deviations().getFirst().details())
                .containsEntry("moved", "b")
                .containsEntry("became", "b2");
        assertThat(result.ended()).isPresent();
    }

    /** The token waits at an asynchronous continuation before or after an element that moves into a subprocess. */
    @ParameterizedTest
    @CsvSource({"a, user a asyncAfter, task b", "b, user a, task b asyncBefore"})
    void waitingStepContinuesInsideASubprocess(String at, String a, String b) throws IOException {
        String steps = a + "\n" + b + "\nuser c\na -> b\nb -> c\n";
        String process = "waits" + at;
        List<Leaf> before = fixture.leaves();
        RecordForger made = runAcrossVersions(
                "start s\nend e\ns -> a\nc -> e\n" + steps,
                "start s\nend e\ns -> p\np -> e\nsub p {\nstart ps\nend pe\nps -> a\nc -> pe\n" + steps + "}\n",
                process,
                "complete a",
                "migrate " + process + " " + at + ">" + at,
                "job " + at,
                "complete c");
        CaseConformance result = check(before, made);
        assertThat(codes(result.findings())).containsExactly("migrated " + process);
        assertThat(result.ended()).isPresent();
    }

    /** The engine migrates a running timer unchanged, regardless of its duration in the new model. */
    @Test
    void timerThatRanBeforeKeepsItsTime() throws IOException {
        String timed = """
                start s
                user a
                boundary t on=a timer=PT0S
                end e
                end e2
                s -> a
                a -> e
                t -> e2
                """;
        List<Leaf> before = fixture.leaves();
        RecordForger made =
                runAcrossVersions(timed, timed.replace("PT0S", "PT8H"), "timed", "set n 1", "migrate timed", "timer t");
        CaseConformance result = check(before, made);
        assertThat(codes(result.findings())).containsExactly("migrated timed");
        assertThat(result.ended()).isPresent();
    }

    @Test
    void liesAboutAMigrationAreReported() throws IOException {
        List<Leaf> before = fixture.leaves();
        RecordForger clerk = runMigration("byclerk", "set n 1", "migrate byclerk as=CLERK", "complete a");
        assertThat(codes(check(before, clerk).deviations()))
                .containsExactlyInAnyOrder("no-administrator byclerk", "migrated byclerk");

        before = fixture.leaves();
        RecordForger unreleased = runMigration("byanalyst", "set n 1", "migrate byanalyst as=ANALYST", "complete a");
        assertThat(codes(check(before, unreleased).deviations()))
                .containsExactlyInAnyOrder("no-administrator byanalyst", "migrated byanalyst");

        before = fixture.leaves();
        RecordForger otherwise = runMigration("otherwise", "set n 1", "migrate otherwise", "complete a");
        change(otherwise, "migrated", json -> ((ObjectNode) json.get("elements")).put("a", "e"));
        assertThat(codes(check(before, otherwise).deviations()))
                .contains("migrated otherwise", "moved-otherwise otherwise");

        before = fixture.leaves();
        RecordForger nowhere = runMigration("nowhere", "set n 1", "migrate nowhere", "complete a");
        byte[] forged = (ProcessModelBuilder.of("nowhere", "", LONGER) + " ").getBytes(StandardCharsets.UTF_8);
        String hash = VerifiedModelCache.hash(forged);
        String real = nowhere.records().getLast().get("model").asString();
        nowhere.records().stream()
                .filter(record -> record.path("model").asString().equals(real))
                .forEach(record -> record.put("model", hash));
        assertThat(codes(check(before, nowhere, forged).deviations()))
                .as("a model that nobody deployed")
                .containsExactlyInAnyOrder("model-not-deployed nowhere", "migrated nowhere");

        before = fixture.leaves();
        RecordForger silent = runMigration("silent", "set n 1", "migrate silent", "complete a");
        silent.records().forEach(record -> {
            ArrayNode kept = JsonNodeFactory.instance.arrayNode();
            record.get("transitions").forEach(json -> {
                if (!json.get("type").asString().matches("migrated|moved")) {
                    kept.add(json);
                }
            });
            record.set("transitions", kept);
        });
        assertThat(codes(check(before, silent).deviations()))
                .as("not told at all")
                .contains("other-model a");
    }

    /** Two people record each deviation, and the case is certified as "recorded". A restart changes nothing. */
    @Test
    void bothCanBeRecordedAndACheckerContinuesAfterARestart() throws Exception {
        runMigration("kept", "set n 1", "migrate kept", "modify cancel=a before=c", "complete c", "complete b2");
        List<byte[]> log =
                new ArrayList<>(fixture.leaves().stream().map(Leaf::publicPart).toList());
        Map<String, byte[]> texts = new HashMap<>();
        fixture.files().forEach(file -> texts.put(VerifiedModelCache.hash(file), file));
        ModelFileSource library = hash -> Optional.ofNullable(texts.get(hash));
        LedgerConformance checker = new LedgerConformance(library);
        log.forEach(record -> checker.read(checker.next(), record));
        CaseConformance deviated = checker.allResults().getLast();
        assertThat(codes(deviated.findings())).containsExactly("migrated kept", "modified kept");
        for (CheckerFinding deviation : deviated.deviations()) {
            long proposal = log.size();
            for (String type : List.of("deviation-proposed", "deviation-recorded")) {
                byte[] record = deviationRecord(type, deviation, proposal);
                checker.read(checker.next(), record);
                log.add(record);
            }
        }
        CaseConformance recorded = checker.result(deviated.caseName()).orElseThrow();
        assertThat(recorded.verdict()).isEqualTo(Verdict.RECORDED);

        List<String> cases =
                checker.allResults().stream().map(CaseConformance::caseName).toList();
        Random random = new Random(7);
        WitnessRestartFixture restarts = new WitnessRestartFixture(temp, log, library, cases, random);
        WitnessRestartFixture.Result expected = restarts.runWithoutRestarts();
        assertThat(expected.certificates().get(deviated.caseName())).containsEntry("verdict", "recorded");
        assertThat(restarts.runWithRestarts("stopped", WitnessRestartFixture.StopMode.CLOSED, 1, random))
                .isEqualTo(expected);
    }

    private static byte[] deviationRecord(String type, CheckerFinding deviation, long proposal) {
        ObjectNode record = JsonNodeFactory.instance.objectNode();
        record.put("v", 3).put("kind", "business").put("time", "2030-01-01T00:00:00Z");
        record.put("case", deviation.caseName());
        boolean first = type.equals("deviation-proposed");
        record.putObject("actor").put("org", "audit").put("key", first ? "one" : "other");
        ObjectNode step = record.putArray("transitions").addObject();
        step.put("type", type)
                .put("of", deviation.leaf())
                .put("element", deviation.element())
                .put("code", deviation.code())
                .put("mark", deviation.fingerprint())
                .put("role", "AUDITOR")
                .put("ground", "The registry had moved to another building.");
        if (!first) {
            step.put("proposal", proposal);
        }
        return record.toString().getBytes(StandardCharsets.UTF_8);
    }
}
