package org.chancery.features.registers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.features.registers.RegisterFixture.ANALYST;
import static org.chancery.features.registers.RegisterFixture.AUDITOR;
import static org.chancery.features.registers.RegisterFixture.COLLEAGUE;
import static org.chancery.features.registers.RegisterFixture.PARCELS;
import static org.chancery.features.registers.RegisterFixture.REGISTRAR;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.chancery.audit.conformance.ConformanceChecker;
import org.chancery.engine.PermitFixture;
import org.chancery.engine.RelocationServiceFixture;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.EngineException.ModelRefused;
import org.chancery.engine.api.erasure.ErasureService.LegalBasis;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.EngineConfig;
import org.chancery.engine.api.value.SpreadsheetText;
import org.chancery.engine.conformance.LedgerConformance;
import org.chancery.engine.fixtures.InMemoryLedger;
import org.chancery.engine.fixtures.InMemorySideLedgers;
import org.chancery.engine.fixtures.InMemorySubjectKeyStore;
import org.chancery.engine.fixtures.TestActors;
import org.chancery.engine.node.ShardedEngine;
import org.chancery.engine.workbench.OfflineWorkbench;
import org.chancery.features.registers.RegisterLoadService.Report;
import org.chancery.features.registers.RegisterService.Entry;
import org.chancery.ledger.Sha256;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a register whose keys are personal, and personal columns in loads of other registers. */
class PersonalRegisterTest {

    private static final Actor OFFICER = new Actor("p-officer", "amr", Set.of(Actor.Role.DATA_OFFICER), Set.of());
    private static final Actor SECOND_OFFICER = new Actor("p-second", "amr", Set.of(Actor.Role.DATA_OFFICER), Set.of());
    private static final String BARRED = "barred";
    private static final String FIND = "findEntry; lockEntry=false; personalValues=barredUntil=until";
    private static final String DECLARATION = """
            {"id":"barred","type":"default","register":{"key":"citizenId","custodian":"land","visibility":"personal"},
             "components":[
              {"type":"textfield","key":"citizenId","label":"Id","properties":{"check":"upper-case"}},
              {"type":"textfield","key":"reason","label":"Reason"},
              {"type":"datetime","subtype":"date","key":"until","label":"Until"}]}""";
    private static final String FORM = """
            {"id":"apply","components":[
             {"type":"textfield","key":"parcel","properties":{"privacy":"public"}},
             {"type":"textfield","key":"legalRepId","properties":{"subject":"legalRep"}},
             {"type":"checkbox","key":"isBarred","readonly":true}]}""";
    private static final String MAPPING = """
            <camunda:inputOutput><camunda:outputParameter name='isBarred'><camunda:script scriptFormat='feel'>
            barredUntil != null and barredUntil >= date("2030-01-01")
            </camunda:script></camunda:outputParameter></camunda:inputOutput></extensionElements></serviceTask>""";

    private static RegisterFixture node;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        node = new RegisterFixture(directory, "open");
        assertThat(deploy(pack(FIND))).isEmpty();
        assertThat(isBarred(apply("NOBODY-X"))).as("before the first load").isEqualTo("false");
        load(false, "citizenId,until\nLISTED-X,2040-05-06\nEXPIRED-X,2020-01-01");
    }

    @AfterAll
    static void checkAndStop() {
        node.close();
    }

    private static ModelFiles pack(String step) {
        String process = ParcelPack.process("found", false, step, "wait")
                .replace("'parcels'", "'barred'")
                .replace("'parcel'", "'legalRepId'");
        return ParcelPack.withProcesses(
                        step.equals(FIND) ? process.replace("</extensionElements></serviceTask>", MAPPING) : process)
                .with(
                        Map.of(
                                "barred.register",
                                DECLARATION,
                                "pack.json",
                                "{\"process\":\"found\"}",
                                "apply.form",
                                FORM,
                                "wait.form",
                                "{\"id\":\"wait\",\"components\":[{\"type\":\"checkbox\",\"key\":\"isBarred\",\"readonly\":true}]}"));
    }

    private static List<String> deploy(ModelFiles files) {
        try {
            node.engine.models().deploy(ANALYST, "barred", files.resources());
            return List.of();
        } catch (ModelRefused refused) {
            return refused.findings().stream().map(ModelRefused.Finding::code).toList();
        }
    }

    private static CsvLoader.Outcome propose(boolean update, String csv) throws IOException {
        return new CsvLoader(node.engine, REGISTRAR, BARRED, update, rows -> {})
                .propose("barred.csv", () -> new ByteArrayInputStream(csv.getBytes(UTF_8)));
    }

    private static Report load(boolean update, String csv) throws IOException {
        CsvLoader.Outcome outcome = propose(update, csv);
        assertThat(outcome.report().problems()).isEmpty();
        node.loads().approve(COLLEAGUE, outcome.load().orElseThrow());
        return node.awaitDone(outcome.load().orElseThrow()).written();
    }

    private static RegisterFixture.Filed apply(String id) {
        return node.file("found", "A", "legalRepId", id);
    }

    private static String isBarred(RegisterFixture.Filed filed) {
        String task =
                node.engine.tasks().inbox(REGISTRAR, filed.number()).getFirst().id();
        return String.valueOf(node.engine.tasks().open(REGISTRAR, task).values().get("isBarred"));
    }

    private static Optional<Entry> find(String id) {
        String reference = node.registers().locate(REGISTRAR, BARRED, id);
        return node.registers().find(REGISTRAR, BARRED, reference, Optional.empty(), Optional.empty());
    }

    @ParameterizedTest
    @CsvSource({"LISTED-X, true", "listed-x, true", "EXPIRED-X, false", "NOBODY-X, false"})
    void onlyTheClerkSeesTheAnswer(String id, String expected) {
        RegisterFixture.Filed filed = apply(id);

        assertThat(isBarred(filed)).isEqualTo(expected);
        assertThat(filed.field("isBarred")).isEmpty();
    }

    @Test
    void checkCharacterInLowerCaseNamesTheSamePerson() throws IOException {
        assertThat(propose(false, "citizenId,until\nLOWER-x,2040-01-01\nLOWER-X,2041-01-01")
                        .report()
                        .problems())
                .extracting(RegisterLoadService.Problem::code)
                .containsExactly("load.duplicate");

        load(false, "citizenId,until\nLOWER-x,2040/1/1");

        assertThat(load(false, "citizenId,until\nLOWER-X,2040-01-01").unchanged())
                .isOne();
    }

    @Test
    void partsOfAFileMakeOneLoad() throws IOException {
        CsvLoader loader = new CsvLoader(node.engine, REGISTRAR, BARRED, false, rows -> {});
        Function<String, SpreadsheetText.Source> part =
                row -> () -> new ByteArrayInputStream(("citizenId,until\n" + row).getBytes(UTF_8));

        Optional<String> load = loader.addPart(Optional.empty(), "parts.csv", part.apply("PART-1,2040-01-01"), false)
                .load();
        assertThat(loader.addPart(load, "", part.apply("PART-2,never"), true).load())
                .isEmpty();
        loader.addPart(load, "", part.apply("PART-2,2040-01-01"), true);

        assertThatThrownBy(() -> loader.addPart(load, "", part.apply("PART-3,2040-01-01"), true))
                .isInstanceOf(EngineException.NotFound.class);
        node.loads().approve(COLLEAGUE, load.orElseThrow());
        assertThat(node.awaitDone(load.orElseThrow()).written().created()).isEqualTo(2);
    }

    @Test
    void hitAndMissLeaveTheSameTraces() {
        assertThat(traces(apply("LISTED-X"))).hasSizeGreaterThan(2).isEqualTo(traces(apply("NOBODY-X")));
    }

    /** Returns the latest read without its times and names, and the sizes of the case's ciphertexts. */
    private static List<String> traces(RegisterFixture.Filed filed) {
        String record = node.records().stream()
                .filter(text -> text.contains("entry-read"))
                .toList()
                .getLast();
        assertThat(record).doesNotContain("keyHash", "\"seen\"");
        List<String> traces = new ArrayList<>(node.query(
                "select V.NAME_ || octet_length(B.BYTES_) from ACT_RU_VARIABLE V, ACT_GE_BYTEARRAY B, ACT_RU_EXECUTION E"
                        + " where B.ID_ = V.BYTEARRAY_ID_ and E.ID_ = V.PROC_INST_ID_ and E.BUSINESS_KEY_ = '"
                        + filed.number() + "' order by V.NAME_"));
        traces.add(record.replaceAll("\"[\\w-]{22,}\"|\"instance\":\"[^\"]*\"|[\\d.]+", ""));
        return traces;
    }

    @Test
    void nothingStoredHasAKeyOrAValue() throws IOException {
        String staged =
                propose(false, "citizenId,until\nSTAGED-X,2040-05-06").load().orElseThrow();
        node.load(false, "number,area,owner\nP-1,5,Jane Loaded");
        String parcels = node.propose(false, "number,area,owner\nP-2,5,Jane Staged".getBytes(UTF_8))
                .load()
                .orElseThrow();

        String stored = String.join("\n", node.records())
                + node.query("select KEY_ || DOCUMENT_ || CIPHERTEXTS_ from CH_REGISTER_ENTRY")
                + node.query("select KEYS_ from CH_REGISTER_CHANGE")
                + node.query("select utf8tostring(ROWS_) from CH_REGISTER_BATCH");

        assertThat(stored)
                .contains("P-2")
                .doesNotContain("LISTED-X", "STAGED-X", "2040-05-06", "Jane Loaded", "Jane Staged")
                .doesNotContain(HexFormat.of().formatHex("LISTED-X".getBytes(UTF_8)))
                .doesNotContain(Sha256.base64Url("barred\0LISTED-X"), Sha256.base64Url("0\0LISTED-X"));
        assertThat(node.loads().staged(COLLEAGUE, staged, 0).getFirst().cells())
                .isEqualTo(Map.of("citizenId", "STAGED-X", "until", "2040-05-06"));
        assertThat(node.loads().staged(COLLEAGUE, parcels, 0).getFirst().cells())
                .containsEntry("owner", "Jane Staged");
    }

    @Test
    void loadChangesAndEndsAnEntry() throws IOException {
        load(false, "citizenId,until\nCHANGED-X,2040-01-01");

        assertThat(load(false, "citizenId,until\nCHANGED-X,2040-01-01").unchanged())
                .isOne();
        assertThat(load(true, "citizenId,until\nCHANGED-X,2041-01-01").updated())
                .isOne();
        assertThat(find("changed-x").orElseThrow().values())
                .isEqualTo(Map.of("citizenId", "CHANGED-X", "until", LocalDate.of(2041, 1, 1)));
        assertThat(load(true, "citizenId,closed\nCHANGED-X,true").updated()).isOne();
        assertThat(isBarred(apply("CHANGED-X"))).isEqualTo("false");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            citizenId,until/LISTED-X,2041-01-01 | load.exists
            citizenId,closed/LISTED-X,true      | load.exists
            citizenId,closed/NOBODY-X,true      | load.absent
            citizenId,closed/LISTED-X,yes       | field.boolean
            citizenId,until/,2041-01-01         | register.key
            citizenId,until/NEW-X,soon          | field.date
            citizenId,reason/NEW-X,LONG         | register.personal-too-long
            """)
    void badRowIsExplainedAndCreatesNoKey(String csv, String code) throws IOException {
        int before = node.keys.changes();

        assertThat(propose(false, csv.replace('/', '\n').replace("LONG", "a".repeat(255)))
                        .report()
                        .problems())
                .extracting(RegisterLoadService.Problem::code)
                .containsExactly(code);
        assertThat(node.keys.changes()).isEqualTo(before);
    }

    @Test
    void keysAreCreatedOncePerBatch() throws IOException {
        int before = node.keys.changes();

        Report report = load(
                false,
                IntStream.range(0, 1_000)
                        .mapToObj(i -> "MANY-" + i + ",2040-01-01")
                        .collect(Collectors.joining("\n", "citizenId,until\n", "")));

        assertThat(report.created()).isEqualTo(1_000);
        assertThat(node.keys.changes() - before).isEqualTo(2);
        assertThat(isBarred(apply("MANY-999"))).isEqualTo("true");
    }

    @Test
    void missingSecretIsNotAMiss() {
        node.keys.unavailable().add("register:barred");
        try {
            assertThatThrownBy(() -> apply("LISTED-X")).isInstanceOf(EngineException.NotCurrent.class);
        } finally {
            node.keys.unavailable().clear();
        }
    }

    @Test
    void onlyTheCustodianLooksUpOneExactKey() {
        RegisterService registers = node.registers();
        String reference = registers.locate(REGISTRAR, BARRED, "LISTED-X");

        assertThatThrownBy(() -> registers.locate(AUDITOR, BARRED, "LISTED-X"))
                .hasMessageContaining("register.custodian-only");
        assertThatThrownBy(() -> registers.history(AUDITOR, BARRED, reference, 9))
                .hasMessageContaining("register.custodian-only");
        assertThatThrownBy(() -> registers.history(REGISTRAR, BARRED, "LISTED-X", 9))
                .hasMessageContaining("register.personal");
        assertThatThrownBy(() -> registers.search(REGISTRAR, BARRED, "citizenId", "", ""))
                .hasMessageContaining("register.personal");
        assertThatThrownBy(() -> registers.extract(REGISTRAR, BARRED, reference))
                .hasMessageContaining("register.personal");
        assertThatThrownBy(() -> registers.changes(Actor.TWIN, BARRED, "")).hasMessageContaining("register.personal");
    }

    @ParameterizedTest
    @CsvSource({"findEntry", "holdEntry", "createEntry", "findEntry; lockEntry=false; entryValues=v=version"})
    void taskThatWouldRevealSomethingIsRefused(String step) {
        assertThat(deploy(pack(step))).containsExactly("entry-task.personal-register");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            barred.register | "personal"}        | "personal","documents":{}}                    | declaration.personal-rule
            barred.register | "Reason"           | "Reason","properties":{"privacy":"public"}    | declaration.personal-field
            barred.register | "check":"upper-case" | "privacy":"public"                          | declaration.key
            barred.register | "check":"upper-case" | ''                                          | migration.fixed
            apply.form      | "privacy":"public" | "privacy":"public","lookup":"barred"          | entry-task.personal-lookup
            """)
    void declarationOrFormThatWouldRevealSomethingIsRefused(String file, String from, String to, String code) {
        ModelFiles pack = pack(FIND);

        assertThat(deploy(pack.with(Map.of(file, pack.texts().get(file).replace(from, to)))))
                .contains(code);
    }

    @Test
    void personalKeyIsStillRefusedForAnotherRegister() {
        String process =
                ParcelPack.process("bank", false, "findEntry; lockEntry=false").replace("'parcel'", "'name'");

        assertThat(deploy(ParcelPack.withProcesses(process))).containsExactly("data.personal");
    }

    @Test
    void loadedOwnerIsReadLikeOneThatACaseEntered() {
        node.load(false, "number,area,owner\nP-3,5,Jane Doe");

        assertThat(node.file("find", "P-3").field("foundOwner")).isEqualTo("Jane Doe");
        assertThat(node.load(false, "number,area,owner\nP-3,5,Jane Doe")
                        .written()
                        .unchanged())
                .isOne();
        assertThat(node.load(true, "number,area,owner\nP-3,5,John Doe")
                        .written()
                        .updated())
                .isOne();
        assertThat(node.latest("P-3").values()).containsEntry("owner", "John Doe");
    }

    private static String erase(String register, String key) {
        EntryErasureService erasures = node.engine.service(EntryErasureService.class);
        String id = erasures.request(OFFICER, register, key, LegalBasis.COURT_ORDER);
        assertThatThrownBy(() -> erasures.confirm(OFFICER, id)).hasMessageContaining("erasure.second-person");
        assertThat(erasures.list(SECOND_OFFICER).getFirst().target().item()).isEqualTo(key);
        erasures.confirm(SECOND_OFFICER, id);
        assertThat(erasures.list(OFFICER))
                .allMatch(erasure -> erasure.target().item().isEmpty());
        return erasures.certificate(OFFICER, id).text();
    }

    @Test
    void erasedPersonIsNoLongerListedUntilALaterLoad() throws IOException {
        load(false, "citizenId,until\nERASED-X,2040-01-01\nKEPT-X,2040-01-01");
        String reference = find("ERASED-X").orElseThrow().key();
        String waiting =
                propose(true, "citizenId,until\nERASED-X,2041-01-01").load().orElseThrow();

        assertThat(erase(BARRED, "erased-x")).contains("subject-erased");
        node.loads().approve(COLLEAGUE, waiting);

        assertThat(node.awaitDone(waiting).written().problems())
                .extracting(RegisterLoadService.Problem::code)
                .containsExactly("load.unreadable");
        assertThat(node.registers()
                        .history(REGISTRAR, BARRED, reference, 9)
                        .getFirst()
                        .erased())
                .containsExactly("citizenId", "until");
        assertThat(isBarred(apply("ERASED-X"))).isEqualTo("false");
        assertThat(isBarred(apply("KEPT-X"))).isEqualTo("true");
        assertThat(load(false, "citizenId,until\nERASED-X,2040-01-01").created())
                .isOne();
        assertThat(isBarred(apply("ERASED-X"))).isEqualTo("true");
    }

    @Test
    void erasingALoadedOwnerKeepsThePublicValuesAndOtherOwners() {
        node.load(false, "number,area,owner\nP-4,5,Jane Doe\nP-5,5,John Doe");

        erase(PARCELS, "P-4");

        assertThat(node.latest("P-4").erased()).containsExactly("owner");
        assertThat(node.latest("P-4").values()).containsOnlyKeys("number", "area");
        assertThat(node.latest("P-5").values()).containsEntry("owner", "John Doe");
        node.load(true, "number,area,owner\nP-4,5,New Owner");
        assertThat(node.latest("P-4").values()).containsEntry("owner", "New Owner");
    }

    @Test
    void erasureNeedsAnOfficerAndLoadedValues() {
        EntryErasureService erasures = node.engine.service(EntryErasureService.class);

        assertThatThrownBy(() -> erasures.request(REGISTRAR, BARRED, "LISTED-X", LegalBasis.COURT_ORDER))
                .hasMessageContaining("erasure.officers-only");
        assertThatThrownBy(() -> erasures.request(OFFICER, PARCELS, "NOBODY-X", LegalBasis.COURT_ORDER))
                .hasMessageContaining("register.nothing-loaded");
    }

    @Test
    void erasureDoesNotTellAnOfficerThatAPersonIsNotListed() {
        assertThat(erase(BARRED, "NEVER-LISTED-X")).contains("subject-erased");
    }

    @Test
    void witnessReportsAnErasureWithoutAConfirmation() {
        node.load(false, "number,area,owner\nP-6,5,Jane Doe");
        erase(PARCELS, "P-6");
        List<String> records = node.records().stream()
                .map(text -> text.replace("subject-erasure-confirmed", "subject-erasure-declined"))
                .toList();
        LedgerConformance witness = new LedgerConformance(node::findModel);

        assertThat(IntStream.range(0, records.size()).boxed())
                .flatMap(leaf -> witness.read(leaf, records.get(leaf).getBytes(UTF_8)))
                .anyMatch(finding -> finding.code().equals("erasure-unconfirmed"));
    }

    @Test
    void witnessListsTheAnswerAsAPremise() {
        apply("LISTED-X");
        LedgerConformance witness = new LedgerConformance(node::findModel);
        List<String> records = node.records();
        IntStream.range(0, records.size())
                .forEach(leaf -> witness.read(leaf, records.get(leaf).getBytes(UTF_8)));
        String read = records.stream()
                .filter(text -> text.contains("entry-read"))
                .toList()
                .getLast();

        assertThat(LedgerConformance.casesIn(0, read.getBytes(UTF_8)))
                .flatMap(name -> witness.result(name).orElseThrow().premises())
                .anyMatch(premise -> premise.toString().contains("barredUntil"));
    }

    @Test
    void witnessAcceptsAReadWithoutAKeyOnlyForAPersonalRegister() {
        String closed = ParcelPack.process("ordinary", false, "findEntry; lockEntry=false");
        String personal = ParcelPack.process("byPublicKey", false, FIND).replace("'parcels'", "'others'");
        String declaration = DECLARATION.replace(BARRED, "others");
        assertThat(deploy(ParcelPack.withProcesses(closed, personal).with(Map.of("others.register", declaration))))
                .isEmpty();
        node.load(false, "number,area\nP-7,5");
        node.file("byPublicKey", "P-7");
        node.file("ordinary", "P-7");
        List<String> records = node.records().stream()
                .map(text -> text.contains("\"process\":\"ordinary\"") ? text.replace("keyHash", "keyMash") : text)
                .toList();
        ConformanceChecker witness = node.engine.newConformanceChecker();

        assertThat(IntStream.range(0, records.size()).boxed())
                .flatMap(leaf -> witness.check(leaf, records.get(leaf).getBytes(UTF_8)))
                .singleElement()
                .asString()
                .contains("ordinary-1");
    }

    @Test
    void caseInAnotherShardReadsItWithTheMainShardsKeys(@TempDir Path directory) {
        ModelFiles pack = pack(FIND);
        String bpmn = pack.texts()
                .get("parcels.bpmn")
                .replaceFirst("<camunda:property ", "<camunda:property name='jurisdiction' value='parcel'/>$0");
        InMemoryLedger ledger = new InMemoryLedger();
        ledger.sides(new InMemorySideLedgers());
        EngineConfig config = RegisterFixture.config("engine-1", directory, pack.with(Map.of("parcels.bpmn", bpmn)));
        try (ShardedEngine engine = ShardedEngine.start(config, ledger, new InMemorySubjectKeyStore())) {
            engine.shards().add(TestActors.ADMIN, "east", Set.of("31"));
            Engine east =
                    RelocationServiceFixture.RETRY.call(() -> engine.shards().engine("east"));
            RegisterLoadService loads = engine.service(RegisterLoadService.class);
            String load = loads.create(REGISTRAR, BARRED, "barred.csv", false);
            Map<String, String> cells = Map.of("citizenId", "LISTED-X", "until", "2040-01-01");
            loads.stage(REGISTRAR, load, List.of(new RegisterLoadService.Row(2, cells)));
            loads.propose(REGISTRAR, load);
            loads.approve(COLLEAGUE, load);

            String number = RelocationServiceFixture.RETRY.call(() -> east.cases()
                    .start(
                            PermitFixture.newApplicant(),
                            "found",
                            Map.of("parcel", "310101", "legalRepId", "LISTED-X"),
                            "key"));

            String task = east.tasks().inbox(REGISTRAR, number).getFirst().id();
            assertThat(east.tasks().open(REGISTRAR, task).values()).containsEntry("isBarred", true);
        }
    }

    @Test
    void scenariosFillAndCheckIt() {
        ModelFiles pack = pack(FIND).with(Map.of("scenarios/barred.scenario", """
                # A barred representative.
                register barred contains LISTED-X
                    until = 2040-05-06
                in barred, LISTED-X has until = 2040-05-06
                in barred, NOBODY-X is absent
                the applicant files for found
                    legalRepId = LISTED-X
                fact isBarred is true
                """));
        try (OfflineWorkbench workbench =
                new OfflineWorkbench(Clock.systemUTC(), List.of(), RegisterFixture.CHECKS, List.of())) {
            assertThat(workbench.test(pack, Locale.ENGLISH, result -> {}).results())
                    .singleElement()
                    .satisfies(result -> assertThat(result.failure()).isEmpty());
        }
    }
}
