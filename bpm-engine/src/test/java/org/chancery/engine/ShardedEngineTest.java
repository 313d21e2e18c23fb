package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.Moving.decide;
import static org.chancery.engine.Moving.form;
import static org.chancery.engine.Moving.variable;
import static org.chancery.engine.MovingNode.EAST;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.ANALYST;
import static org.chancery.engine.casework.BareEngine.AUDITOR;
import static org.chancery.engine.casework.BareEngine.FOUNDER;
import static org.chancery.engine.casework.BareEngine.OFFICER;
import static org.chancery.engine.casework.BareEngine.STRANGER;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that several shards on one node appear to users as a single engine. */
@EachDatabase
class ShardedEngineTest {

    private static MovingNode node;
    private static ShardedEngine engine;

    @BeforeAll
    static void start(@TempDir Path folder) {
        node = new MovingNode(folder);
        engine = node.engine();
    }

    @AfterAll
    static void allIsInOrder() {
        try (MovingNode stopping = node) {
            stopping.isInOrder();
        }
    }

    private static String file(String company, String district) {
        return Moving.file(engine, FOUNDER, "leave", form(company, district, ""));
    }

    private static void refused(Runnable act, String code) {
        assertThatThrownBy(act::run).isInstanceOf(EngineException.class).hasMessageContaining(code);
    }

    @Test
    void casesGoToTheShardOfTheirJurisdictionAndAreFoundAmongAll() {
        List<String> filed = List.of(file("pine 1", "3101"), file("pine 2", "6501"), file("pine 3", "3102"));

        assertThat(filed).map(engine.shards()::of).containsExactly(EAST, Shards.MAIN, EAST);
        assertThat(node.shard(EAST).cases().list(AUDITOR, "pine", 0, 10)).hasSize(2);
        assertThat(engine.cases().list(AUDITOR, "pine", 0, 10))
                .map(Cases.Summary::number)
                .isEqualTo(filed.reversed());
        assertThat(engine.cases().list(AUDITOR, "pine", 1, 1))
                .map(Cases.Summary::number)
                .containsExactly(filed.get(1));
        assertThat(engine.tasks().inbox(AMR_LI)).map(Tasks.Task::caseNumber).containsSubsequence(filed);
        assertThat(engine.models()
                        .diagram(engine.cases().view(FOUNDER, filed.getFirst()).definitionId()))
                .contains("leftMessage");
        assertThat(engine.cases().list(STRANGER, "", 0, 10)).isEmpty();
        refused(() -> engine.cases().view(STRANGER, filed.getFirst()), "not-found");
        refused(() -> engine.cases().view(AUDITOR, "LEAVE-20261225-222222-NOWHERE"), "not-found");
    }

    @Test
    void anInboxIsOneListOverAllShards() {
        List<String> filed = List.of(file("larch 1", "3101"), file("larch 2", "6501"), file("larch 3", "3102"));
        Inboxes inboxes = engine.workplace().inboxes();
        Inboxes.Filter larch = Inboxes.Filter.of(Inboxes.Whose.UNASSIGNED).searching("larch");

        Inboxes.Page page = inboxes.page(AMR_LI, larch, new Inboxes.Sort(Inboxes.Sort.By.TITLE, "", true), 1, 5);
        assertThat(page.total()).isEqualTo(3);
        assertThat(page.rows()).map(row -> row.task().caseNumber()).containsExactly(filed.get(1), filed.get(0));
        assertThat(inboxes.next(AMR_LI, larch, ""))
                .map(next -> next.row().task().caseNumber())
                .hasValue(filed.getFirst());
        assertThat(inboxes.counts(AMR_LI, List.of(larch, larch.in("31")))).containsExactly(2, 1);
    }

    @Test
    void aBatchAndTheSuspensionOfAServiceReachEveryShard() throws InterruptedException {
        List<String> filed = List.of(file("rowan 1", "3101"), file("rowan 2", "6501"));
        Operations operations = engine.workplace().operations();
        int version = operations.course(ADMIN, filed.getFirst()).version();
        for (boolean suspended : List.of(true, false)) {
            operations.suspendService(ADMIN, "leave", suspended, Operations.Ground.MAINTENANCE);
            if (suspended) {
                refused(() -> file("rowan 3", "3101"), "case.service-suspended");
            }
            Operations.DryRun shown =
                    operations.dryRun(ADMIN, Operations.Request.suspension("leave", version, suspended));
            String id = UUID.randomUUID().toString();
            operations.order(ADMIN, id, shown, Operations.Ground.MAINTENANCE);
            LicenceNode.until(
                    "the batch is done",
                    () -> operations.batch(ADMIN, id).orElseThrow().state() == Operations.State.FINISHED);

            assertThat(operations.batches(ADMIN).getFirst().done())
                    .isEqualTo(shown.items().size());
            assertThat(filed)
                    .allMatch(number -> operations.course(ADMIN, number).suspended() == suspended);
        }
    }

    @Test
    void aBacktestTriesTheNewestCasesOfAllShards() throws InterruptedException {
        List<String> filed = List.of(file("birch 1", "3101"), file("birch 2", "6501"), file("birch 3", "3102"));
        Backtests backtests = engine.workbench().backtests();
        ModelFiles files = engine.workbench().drafts().files(AUDITOR, new Edition.Deployed("leave", 1));

        String run = backtests.start(AUDITOR, new Backtests.Order("leave", files, Instant.EPOCH, 3, true));
        LicenceNode.until("it is over", () -> backtests.run(AUDITOR, run).state() != Backtests.State.RUNNING);

        assertThat(backtests.cases(AUDITOR, run))
                .allMatch(one -> one.doubt().orElseThrow().reason() == Backtests.Reason.OPEN)
                .map(Backtests.Case::number)
                .isEqualTo(filed.reversed());
    }

    @Test
    void noShardTakesWhatIsAnothers() {
        refused(() -> node.shard(EAST).cases().start(FOUNDER, "leave", form("a", "65", ""), "a"), "case.other-shard");
        refused(
                () -> node.shard(Shards.MAIN).cases().start(FOUNDER, "leave", form("a", "31", ""), "a"),
                "case.other-shard");
    }

    @Test
    void aShardThatCannotBeIsRefused() {
        Shards shards = engine.shards();
        refused(() -> shards.add(AUDITOR, "north", Set.of("11")), "shards.administrators-only");
        refused(() -> shards.add(ADMIN, "../north", Set.of("11")), "shards.name,");
        refused(() -> shards.add(ADMIN, Shards.MAIN, Set.of("11")), "shards.name-taken");
        refused(() -> shards.add(ADMIN, EAST, Set.of("11")), "shards.name-taken");
        refused(() -> shards.add(ADMIN, "north", Set.of()), "shards.jurisdictions");
        refused(() -> shards.add(ADMIN, "north", Set.of("3")), "shards.overlap");
        refused(() -> shards.add(ADMIN, "north", Set.of("3101")), "shards.overlap");
        shards.add(ADMIN, EAST, Set.of("31"));

        assertThat(shards.all()).map(Shards.Shard::name).containsOnlyOnce(EAST).doesNotContain("north");
    }

    @Test
    void aFilingUnderWayWhileItsJurisdictionMovesOpensOneCase() throws Exception {
        Supplier<String> filing = () -> engine.cases().start(FOUNDER, "leave", form("willow", "5101", ""), "willow");
        Thread founder = Thread.currentThread();
        FutureTask<Void> adding = new FutureTask<>(() -> engine.shards().add(ADMIN, "west", Set.of("51")), null);
        AtomicBoolean overtaken = new AtomicBoolean();
        node.ledger(Shards.MAIN).beforeCommit(entry -> {
            if (Thread.currentThread() == founder) {
                Thread administrator = Thread.ofPlatform().start(adding);
                while (!adding.isDone() && administrator.getState() != Thread.State.WAITING) {
                    LockSupport.parkNanos(1_000_000);
                }
                overtaken.set(adding.isDone());
            }
        });
        String first = filing.get();
        node.ledger(Shards.MAIN).beforeCommit(entry -> {});
        adding.get();

        assertThat(overtaken)
                .as("the shard was added before the filing was recorded")
                .isFalse();
        assertThat(Moving.PATIENT.on(filing)).isEqualTo(first);
        assertThat(file("willow 2", "5101")).endsWith("-WEST");
        refused(() -> engine.cases().start(FOUNDER, "leave", form("willow", "3101", ""), "willow"), "case.key-used");
    }

    /** Calls each shard directly, like two nodes that have not yet seen each other's application. */
    @Test
    void twoApplicationsThatTwoShardsTookUnderOneKeyAreEachKnownAgain() {
        BiFunction<Engine, String, String> filing = (asked, district) ->
                Moving.PATIENT.on(() -> asked.cases().start(FOUNDER, "leave", form("alder", district, ""), "alder"));
        String here = filing.apply(node.shard(Shards.MAIN), "65");
        String there = filing.apply(node.shard(EAST), "31");

        assertThat(filing.apply(engine, "65")).isEqualTo(here);
        assertThat(filing.apply(engine, "31")).isEqualTo(there);
        refused(() -> filing.apply(engine, "3101"), "case.key-used");
        assertThat(engine.cases().list(AUDITOR, "alder", 0, 10)).hasSize(2);
    }

    @Test
    void whatIsDeployedOnceIsInForceInEveryShard() {
        Map<String, byte[]> changed = Moving.files(Moving.BPMN.replace("\"Leave\"", "\"Leave for good\""));
        refused(() -> node.shard(EAST).models().deploy(ANALYST, "moving", changed), "shards.deploy-in-main");
        engine.models().deploy(ANALYST, "moving", changed);

        String definition = engine.cases().view(FOUNDER, file("birch", "31")).definitionId();

        assertThat(engine.models().diagram(definition)).contains("Leave for good");
        assertThat(versions(node.shard(EAST))).hasSize(4).containsExactlyInAnyOrderElementsOf(versions(engine));
    }

    private static List<String> versions(Engine of) {
        return of.models().versions().stream()
                .map(one -> one.key() + one.version() + one.sha256())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "value=\"district\", value=\"citizen\", model.jurisdiction",
        "value=\"district\", value=\"verdict\", model.jurisdiction",
        "value=\"arrival\", value=\"citizen\", 'model.message,'",
        "name=\"recipient\", name=\"to\", 'model.message,'",
        "${welcome}, ${sendMessage}, 'model.message,'",
        "sender\", citizen\", model.message-field"
    })
    void aModelThatWouldRouteOrSendWronglyIsRefused(String right, String wrong, String finding) {
        refused(
                () -> engine.models().deploy(ANALYST, "moving", Moving.files(Moving.BPMN.replace(right, wrong))),
                finding);
    }

    @Test
    void aNameIsTakenOnceAndANumberDrawnOnceInAllShards() {
        List<String> rivals = Stream.of("31", "65", "31", "65", "31", "65")
                .map(district -> file("oak", district))
                .toList();
        rivals.stream()
                .map(number ->
                        CompletableFuture.runAsync(() -> decide(engine, number, "granted"), Thread.ofPlatform()::start))
                .toList()
                .forEach(CompletableFuture::join);

        assertThat(rivals).map(number -> variable(engine, number, "named")).containsOnlyOnce(true);
        assertThat(rivals).map(number -> variable(engine, number, "serial")).doesNotHaveDuplicates();
    }

    @Test
    void whatFailedAfterItWasReservedIsKeptForThatCase() {
        String first = file("elm", "31");
        String rival = file("elm", "65");
        refused(() -> decide(engine, first, "fails"), "work-failed");
        decide(engine, rival, "granted");
        decide(engine, first, "granted");

        assertThat(variable(engine, rival, "named")).isEqualTo(false);
        assertThat(variable(engine, first, "named")).isEqualTo(true);
        assertThat(variable(engine, first, "serial")).isEqualTo((Long) variable(engine, rival, "serial") - 1);
    }

    @Test
    void aNameThatWasReservedAndNeverEnteredIsFreeOnceItsCaseHasEnded() {
        String first = file("ash", "31");
        refused(() -> decide(engine, first, "fails"), "work-failed");
        decide(engine, first, "refused");
        List<String> later = List.of(file("ash", "65"), file("ash", "31"));
        later.forEach(number -> decide(engine, number, "granted"));

        assertThat(later).map(number -> variable(engine, number, "named")).containsExactly(true, false);
    }

    @Test
    void anApplicantIsErasedShardByShard() {
        Actor person = new Actor("p-leaving", "public", Set.of(Actor.Role.APPLICANT), Set.of());
        String here = Moving.file(engine, person, "leave", form("fir", "65", ""));
        String there = Moving.file(engine, person, "leave", form("yew", "31", ""));
        Papers papers = engine.workplace().papers();
        byte[] lease = PaperOffice.pdf("lease", 1_100_000);
        Map<String, String> documents = Map.of(
                here, Moving.PATIENT.attach(papers, person, here, lease, Set.of()),
                there, Moving.PATIENT.attach(papers, person, there, lease, Set.of()));
        Erasures erasures = engine.erasures();
        assertThat(erasures.papers(OFFICER, here, person.personId()))
                .map(Erasures.Paper::caseNumber)
                .containsExactly(here, there);
        Supplier<String> request =
                () -> erasures.request(person, here, person.personId(), Erasures.Ground.PERSON_REQUEST, false);
        decide(engine, here, "granted");
        assertThat(erasures.holds(person, here, person.personId()))
                .map(Erasures.Hold::caseNumber)
                .containsExactly(there);

        erasures.decline(person, request.get());
        assertThat(erasures.list(person)).hasSize(2).allMatch(one -> one.state() == Erasures.State.DECLINED);

        erasures.confirm(OFFICER, request.get());
        String waiting = erasures.list(person).getFirst().id();
        refused(() -> erasures.confirm(OFFICER, waiting), "erasure.held");
        assertThat(citizen(person, here)).isEmpty();
        assertThat(citizen(person, there)).as("of the case that still runs").contains(Moving.CITIZEN);
        refused(() -> papers.content(person, here, documents.get(here)), "paper.not-shown");
        assertThat(papers.content(person, there, documents.get(there)).bytes()).isEqualTo(lease);
        assertThat(engine.isErased(person.personId())).isFalse();
        refused(() -> Moving.file(engine, person, "leave", form("box", "31", "")), "person.erased");

        decide(engine, there, "granted");
        erasures.confirm(OFFICER, waiting);
        assertThat(citizen(person, there)).isEmpty();
        refused(() -> papers.content(person, there, documents.get(there)), "paper.not-shown");
        assertThat(engine.isErased(person.personId())).isTrue();
    }

    @Test
    void noErasureIsConfirmedThatMissesWhatWasFiledElsewhereSince() {
        Actor person = new Actor("p-restless", "public", Set.of(Actor.Role.APPLICANT), Set.of());
        String here = Moving.file(engine, person, "leave", form("lime", "65", ""));
        decide(engine, here, "granted");
        String id = engine.erasures().request(person, here, person.personId(), Erasures.Ground.PERSON_REQUEST, false);
        String there = Moving.file(engine, person, "leave", form("plum", "31", ""));

        refused(() -> engine.erasures().confirm(OFFICER, id), "erasure.other-shards {cases=" + there);

        engine.erasures().request(OFFICER, there, person.personId(), Erasures.Ground.PERSON_REQUEST, true);
        assertThat(engine.erasures().confirm(OFFICER, id).state()).isEqualTo(Erasures.State.ERASED);
    }

    private static Optional<String> citizen(Actor applicant, String number) {
        return engine.cases().view(applicant, number).fields().stream()
                .filter(field -> field.name().equals("citizen"))
                .findFirst()
                .orElseThrow()
                .value();
    }
}
