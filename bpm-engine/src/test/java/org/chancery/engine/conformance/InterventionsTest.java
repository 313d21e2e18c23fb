package org.chancery.engine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
import org.chancery.engine.conformance.CaseJudgement.Verdict;
import org.chancery.ledger.Leaf;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a manual intervention is one deviation, that the case continues, and that forgeries are reported. */
class InterventionsTest {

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

    private static Office office;

    @TempDir
    private Path temp;

    @BeforeAll
    static void open() throws Exception {
        office = new Office();
        office.deploy("line.bpmn", Sketch.of("line", "", LINE));
        office.deploy("paid.bpmn", Sketch.of("paid", "", PAID));
        office.deploy("many.bpmn", Sketch.of("many", "", LINE.replace("user b", "user b multi=2")));
        office.deploy("deep.bpmn", Sketch.of("deep", "", """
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
        office.close();
    }

    private static List<String> codes(List<Finding> findings) {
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
    void aModificationIsOneDeviation(String process, String acts, String cancelled, String begun) throws IOException {
        List<Leaf> before = office.all();
        Forger made = new Forger(office.run(process, Map.of(), acts.split("; ")));
        CaseJudgement judged = ConstructsTest.judge(office, before, made.written());
        assertThat(judged.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.code()).isEqualTo("modified");
            assertThat(finding.details()).containsEntry("cancelled", cancelled).containsEntry("begun", begun);
        });
        assertThat(judged.ended()).isPresent();
    }

    private static CaseJudgement modified(String role, Consumer<ObjectNode> lie) throws IOException {
        List<Leaf> before = office.all();
        Forger made = new Forger(office.run("line", Map.of(), "modify cancel=a before=b as=" + role, "complete b"));
        change(made, "modified", lie);
        return ConstructsTest.judge(office, before, made.written());
    }

    private static void change(Forger made, String type, Consumer<ObjectNode> lie) {
        made.records()
                .forEach(record -> record.get("transitions").forEach(told -> {
                    if (told.get("type").asText().equals(type)) {
                        lie.accept((ObjectNode) told);
                    }
                }));
    }

    @Test
    void liesAboutAModificationAreNamed() throws IOException {
        assertThat(codes(modified("CLERK", told -> {}).deviations()))
                .containsExactlyInAnyOrder("no-administrator line", "modified line");
        assertThat(codes(
                        modified("ADMINISTRATOR", told -> told.remove("before")).deviations()))
                .containsExactlyInAnyOrder("modified line", "not-reached b");
        assertThat(codes(modified("ADMINISTRATOR", told -> told.remove("cancelled"))
                        .deviations()))
                .containsExactlyInAnyOrder("modified line", "stopped-without-cause a");
        assertThat(codes(modified(
                                "ADMINISTRATOR",
                                told -> told.withArray("before").add("a"))
                        .deviations()))
                .containsExactlyInAnyOrder("modified line", "not-carried-out a");
        assertThat(codes(modified("ADMINISTRATOR", told -> told.put("type", "status"))
                        .deviations()))
                .as("not told at all")
                .containsExactlyInAnyOrder("stopped-without-cause a", "not-reached b");
    }

    /** Copies the element's first transition of this type, as if from another activity instance. */
    private static ObjectNode again(Forger made, String type, String element) {
        ObjectNode told = made.records().stream()
                .flatMap(
                        record -> StreamSupport.stream(record.get("transitions").spliterator(), false))
                .filter(at -> at.path("type").asText().equals(type)
                        && at.path("element").asText().equals(element))
                .findFirst()
                .orElseThrow()
                .deepCopy();
        return told.has("instance") ? told.put("instance", "forged") : told;
    }

    /** Inserts forged transitions directly after the first matching one and drops all later records. */
    private static void behind(Forger made, String type, String element, ObjectNode... lies) {
        List<ObjectNode> records = made.records();
        for (int i = 0; i < records.size(); i++) {
            ArrayNode told = (ArrayNode) records.get(i).get("transitions");
            for (int at = 0; at < told.size(); at++) {
                if (told.get(at).path("type").asText().equals(type)
                        && told.get(at).path("element").asText().equals(element)) {
                    for (ObjectNode lie : lies) {
                        told.insert(++at, lie);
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
    void aSubprocessThatNobodyOrderedIsNamed(String change, String acts) throws IOException {
        List<Leaf> before = office.all();
        String[] all = acts.split("; ");
        Forger made = between(PAID, PAID.replace("end e\n", "end e\nend e2\n"), "pays", all);
        behind(
                made,
                change,
                "pays",
                again(made, "started", "pay"),
                again(made, "completed", "pay"),
                again(made, "passed", "e"));
        assertThat(codes(judge(before, made).deviations()))
                .contains(change + " pays")
                .anyMatch(code -> code.endsWith(" pay"));
    }

    @Test
    void aSubprocessAroundWhatWasOrderedDoesNotStartByItself() throws IOException {
        List<Leaf> before = office.all();
        Forger made = new Forger(office.run("paid", Map.of(), "modify before=t", "complete a"));
        ObjectNode start = again(made, "passed", "ps");
        ObjectNode task = again(made, "started", "t");
        start.set("scope", task.get("scope"));
        behind(made, "started", "pay", start, task);
        assertThat(codes(ConstructsTest.judge(office, before, made.written()).deviations()))
                .contains("modified paid", "not-reached ps");
    }

    /** Starts a case on the linear model and migrates it to the longer one. */
    private static Forger migrated(String process, String... acts) throws IOException {
        return between(LINE, LONGER, process, acts);
    }

    private static Forger between(String from, String to, String process, String... acts) throws IOException {
        office.deploy("moving.bpmn", Sketch.of(process, "", from));
        Forger begun = new Forger(office.run(process, Map.of(), acts[0]));
        office.deploy("moving.bpmn", Sketch.of(process, "", to));
        begun.records().addAll(new Forger(office.go(Arrays.copyOfRange(acts, 1, acts.length))).records());
        return begun;
    }

    private static CaseJudgement judge(List<Leaf> before, Forger made, byte[]... forged) throws IOException {
        List<Leaf> deployed = new ArrayList<>(before);
        office.all().stream()
                .skip(before.size())
                .filter(leaf -> new String(leaf.publicPart(), StandardCharsets.UTF_8).contains("\"deployed\""))
                .forEach(deployed::add);
        return ConstructsTest.judge(office, deployed, made.written(), forged);
    }

    @Test
    void aMigrationIsOneDeviationAndTheCaseGoesOnUnderTheNewModel() throws IOException {
        List<Leaf> before = office.all();
        Forger early = migrated("early", "set n 1", "migrate early", "complete a", "complete c", "complete b2");
        CaseJudgement judged = judge(before, early);
        assertThat(judged.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.code()).isEqualTo("migrated");
            assertThat(finding.details())
                    .isEqualTo(Map.of("from", "early 1", "to", "early 2", "moved", "a", "became", "a"));
        });
        assertThat(judged.ended()).isPresent();

        before = office.all();
        Forger halfway = migrated("halfway", "complete a", "migrate halfway b>b2", "complete b2");
        judged = judge(before, halfway);
        assertThat(codes(judged.findings())).as("into a subprocess").containsExactly("migrated halfway");
        assertThat(judged.deviations().getFirst().details())
                .containsEntry("moved", "b")
                .containsEntry("became", "b2");
        assertThat(judged.ended()).isPresent();
    }

    /** The token waits at an asynchronous continuation before or after an element that moves into a subprocess. */
    @ParameterizedTest
    @CsvSource({"a, user a asyncAfter, task b", "b, user a, task b asyncBefore"})
    void whatWaitsGoesOnInsideASubprocess(String at, String a, String b) throws IOException {
        String steps = a + "\n" + b + "\nuser c\na -> b\nb -> c\n";
        String process = "waits" + at;
        List<Leaf> before = office.all();
        Forger made = between(
                "start s\nend e\ns -> a\nc -> e\n" + steps,
                "start s\nend e\ns -> p\np -> e\nsub p {\nstart ps\nend pe\nps -> a\nc -> pe\n" + steps + "}\n",
                process,
                "complete a",
                "migrate " + process + " " + at + ">" + at,
                "job " + at,
                "complete c");
        CaseJudgement judged = judge(before, made);
        assertThat(codes(judged.findings())).containsExactly("migrated " + process);
        assertThat(judged.ended()).isPresent();
    }

    /** The engine migrates a running timer unchanged, regardless of its duration in the new model. */
    @Test
    void aTimerThatRanBeforeKeepsItsTime() throws IOException {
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
        List<Leaf> before = office.all();
        Forger made = between(timed, timed.replace("PT0S", "PT8H"), "timed", "set n 1", "migrate timed", "timer t");
        CaseJudgement judged = judge(before, made);
        assertThat(codes(judged.findings())).containsExactly("migrated timed");
        assertThat(judged.ended()).isPresent();
    }

    @Test
    void liesAboutAMigrationAreNamed() throws IOException {
        List<Leaf> before = office.all();
        Forger clerk = migrated("byclerk", "set n 1", "migrate byclerk as=CLERK", "complete a");
        assertThat(codes(judge(before, clerk).deviations()))
                .containsExactlyInAnyOrder("no-administrator byclerk", "migrated byclerk");

        before = office.all();
        Forger unenacted = migrated("byanalyst", "set n 1", "migrate byanalyst as=ANALYST", "complete a");
        assertThat(codes(judge(before, unenacted).deviations()))
                .containsExactlyInAnyOrder("no-administrator byanalyst", "migrated byanalyst");

        before = office.all();
        Forger otherwise = migrated("otherwise", "set n 1", "migrate otherwise", "complete a");
        change(otherwise, "migrated", told -> ((ObjectNode) told.get("elements")).put("a", "e"));
        assertThat(codes(judge(before, otherwise).deviations()))
                .contains("migrated otherwise", "moved-otherwise otherwise");

        before = office.all();
        Forger nowhere = migrated("nowhere", "set n 1", "migrate nowhere", "complete a");
        byte[] forged = (Sketch.of("nowhere", "", LONGER) + " ").getBytes(StandardCharsets.UTF_8);
        String hash = Library.hash(forged);
        String real = nowhere.records().getLast().get("model").asText();
        nowhere.records().stream()
                .filter(record -> record.path("model").asText().equals(real))
                .forEach(record -> record.put("model", hash));
        assertThat(codes(judge(before, nowhere, forged).deviations()))
                .as("a model that nobody deployed")
                .containsExactlyInAnyOrder("model-not-deployed nowhere", "migrated nowhere");

        before = office.all();
        Forger silent = migrated("silent", "set n 1", "migrate silent", "complete a");
        silent.records().forEach(record -> {
            ArrayNode kept = JsonNodeFactory.instance.arrayNode();
            record.get("transitions").forEach(told -> {
                if (!told.get("type").asText().matches("migrated|moved")) {
                    kept.add(told);
                }
            });
            record.set("transitions", kept);
        });
        assertThat(codes(judge(before, silent).deviations()))
                .as("not told at all")
                .contains("other-model a");
    }

    /** Two people record each deviation, and the case is certified as "recorded". A restart changes nothing. */
    @Test
    void bothCanBeRecordedAndAJudgeGoesOnAfterARestart() throws Exception {
        migrated("kept", "set n 1", "migrate kept", "modify cancel=a before=c", "complete c", "complete b2");
        List<byte[]> log =
                new ArrayList<>(office.all().stream().map(Leaf::publicPart).toList());
        Map<String, byte[]> texts = new HashMap<>();
        office.files().forEach(file -> texts.put(Library.hash(file), file));
        ModelTexts library = hash -> Optional.ofNullable(texts.get(hash));
        Conformance judge = new Conformance(library);
        log.forEach(record -> judge.read(judge.next(), record));
        CaseJudgement deviated = judge.all().getLast();
        assertThat(codes(deviated.findings())).containsExactly("migrated kept", "modified kept");
        for (Finding deviation : deviated.deviations()) {
            long proposal = log.size();
            for (String type : List.of("deviation-proposed", "deviation-recorded")) {
                byte[] record = recording(type, deviation, proposal);
                judge.read(judge.next(), record);
                log.add(record);
            }
        }
        CaseJudgement recorded = judge.of(deviated.caseName()).orElseThrow();
        assertThat(recorded.verdict()).isEqualTo(Verdict.RECORDED);

        List<String> cases = judge.all().stream().map(CaseJudgement::caseName).toList();
        Random random = new Random(7);
        Restarts restarts = new Restarts(temp, log, library, cases, random);
        Restarts.Said expected = restarts.inOneGo();
        assertThat(expected.certificates().get(deviated.caseName())).containsEntry("verdict", "recorded");
        assertThat(restarts.stopped("stopped", Restarts.Stop.CLOSED, 1, random)).isEqualTo(expected);
    }

    private static byte[] recording(String type, Finding deviation, long proposal) {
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
                .put("mark", deviation.mark())
                .put("role", "AUDITOR")
                .put("ground", "The registry had moved to another building.");
        if (!first) {
            step.put("proposal", proposal);
        }
        return record.toString().getBytes(StandardCharsets.UTF_8);
    }
}
