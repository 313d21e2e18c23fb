package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.Mending.OPERATOR;
import static org.chancery.engine.casework.BareEngine.ADMIN;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.AMR_WANG;
import static org.chancery.engine.casework.BareEngine.AUDITOR;
import static org.chancery.engine.casework.BareEngine.FOUNDER;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.chancery.engine.Operations.Batch;
import org.chancery.engine.Operations.Cause;
import org.chancery.engine.Operations.DryRun;
import org.chancery.engine.Operations.Failure;
import org.chancery.engine.Operations.Ground;
import org.chancery.engine.Operations.Incident;
import org.chancery.engine.Operations.Request;
import org.chancery.engine.Operations.Source;
import org.chancery.engine.Operations.State;
import org.chancery.engine.Operations.Steering;
import org.chancery.engine.casefile.Sql;
import org.chancery.engine.trial.InMemoryLedger;
import org.chancery.engine.trial.TrialDatabase;
import org.chancery.ledger.Leaf;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.operaton.bpm.engine.ExternalTaskService;

/** Tests grouping incidents by cause, and the batches that retry them. */
class IncidentsTest {

    private Mending office;

    @BeforeEach
    void open(@TempDir Path folder) {
        office = new Mending(folder);
    }

    @AfterEach
    void close() {
        office.close();
    }

    private List<String> stuck(int count) {
        office.broken.set(true);
        List<String> numbers = Stream.generate(office::file).limit(count).toList();
        assertThat(office.runJobs()).isEqualTo(count);
        return numbers;
    }

    private List<Cause> causes() {
        return office.operations().causes(OPERATOR);
    }

    private DryRun dryRun() {
        return office.operations()
                .dryRun(OPERATOR, Request.retry(causes().getFirst().id()));
    }

    private static boolean tells(Leaf leaf, String type) {
        return new String(leaf.publicPart(), StandardCharsets.UTF_8).contains("\"type\":\"" + type + "\"");
    }

    private long records(String type) {
        return LongStream.range(0, office.node.ledger.head().size())
                .filter(leaf -> tells(office.node.ledger.leaf(leaf), type))
                .count();
    }

    @Test
    @Tag(Suite.FAULTS)
    void fiveHundredCasesOfABrokenServiceAreOneGroupAndOneRetryDrainsIt() throws InterruptedException {
        List<String> numbers = stuck(500);
        assertThat(causes()).singleElement().satisfies(cause -> {
            assertThat(cause.count()).isEqualTo(500);
            assertThat(cause.element()).isEqualTo("send");
            assertThat(cause.failure()).contains("IllegalStateException").doesNotContain("Aygul");
        });
        long before = office.engine.ledger().head().size();
        DryRun shown = dryRun();
        assertThat(shown.items()).extracting(Operations.Item::caseNumber).containsExactlyInAnyOrderElementsOf(numbers);
        assertThat(shown.left()).isZero();
        assertThat(office.engine.ledger().head().size()).isEqualTo(before);

        office.broken.set(false);
        List<Long> progress = new CopyOnWriteArrayList<>();
        String id = office.order(shown);
        while (office.batch(id).state() != State.FINISHED) {
            long done = office.batch(id).done();
            progress.add(done);
            LicenceNode.until("progress", () -> office.batch(id).done() > done || done == 500);
        }

        assertThat(progress).isSorted().anyMatch(done -> done > 0 && done < 500);
        assertThat(office.batch(id))
                .extracting(Batch::total, Batch::done, Batch::failed)
                .containsExactly(500L, 500L, 0L);
        assertThat(causes()).isEmpty();
        assertThat(records("retried")).isEqualTo(500);
        assertThat(office.runJobs()).isZero();
        assertThat(office.tokens(numbers.getLast())).containsExactly("review");
        assertThat(office.steps(numbers.getLast(), "retried")).singleElement().satisfies(step -> {
            assertThat(step.actor()).isEqualTo(OPERATOR.personId());
            assertThat(step.details()).containsEntry("ground", "FAULT_MENDED").containsEntry("batch", id);
        });
        assertThat(office.remarks()).isEmpty();
    }

    @Test
    void aBatchReachesOnlyWhatItsDryRunShowedAndListsWhatFailed() throws InterruptedException {
        List<String> numbers = stuck(3);
        DryRun shown = dryRun();
        String late = stuck(1).getFirst();
        Incident first = office.operations()
                .course(OPERATOR, numbers.getFirst())
                .incidents()
                .getFirst();
        assertThat(office.operations().trace(OPERATOR, first.id()).orElseThrow())
                .contains("Mending")
                .doesNotContain("Aygul");
        office.operations().retry(ADMIN, first.id(), Ground.FAULT_SOUGHT);
        office.refuses(
                "operation.not-stuck", () -> office.operations().retry(OPERATOR, first.id(), Ground.FAULT_SOUGHT));

        String id = office.order(shown);
        assertThat(office.finished(id)).extracting(Batch::done, Batch::failed).containsExactly(2L, 1L);
        office.operations().order(OPERATOR, id, shown, Ground.FAULT_MENDED);
        assertThat(records("batch-ordered")).isOne();
        assertThat(office.runJobs()).isEqualTo(3);
        assertThat(office.operations().failures(OPERATOR, id))
                .containsExactlyInAnyOrder(
                        new Failure(numbers.get(0), "operation.not-stuck", ""),
                        new Failure(numbers.get(1), "operation.stuck-again", ""),
                        new Failure(numbers.get(2), "operation.stuck-again", ""));

        office.broken.set(false);
        office.operations().steer(OPERATOR, id, Steering.REPEAT, Ground.FAULT_MENDED);
        assertThat(office.finished(id)).extracting(Batch::done, Batch::failed).containsExactly(3L, 0L);
        assertThat(office.operations().failures(OPERATOR, id)).isEmpty();
        assertThat(office.operations().incidents(OPERATOR, causes().getFirst().id(), 10))
                .extracting(Incident::caseNumber)
                .containsExactly(late);
        assertThat(office.remarks()).isEmpty();
        LicenceNode.agrees(office.engine);
    }

    @Test
    void aBatchOutlivesItsLeaderAndObeysPauseAndCancel() throws InterruptedException {
        List<String> numbers = stuck(12);
        AtomicInteger done = new AtomicInteger();
        InMemoryLedger ledger = office.node.ledger;
        ledger.afterCommit(leaf -> {
            if (tells(leaf, "retried") && done.incrementAndGet() == 3) {
                ledger.fail(InMemoryLedger.Fault.LOST_ANSWER, 1);
            } else if (done.get() == 4) {
                ledger.quorum(false);
            }
        });
        String id = office.order(dryRun());
        LicenceNode.until("the leader is cut off", () -> records("retried") >= 4);
        office.close();
        assertThat(records("retried")).isLessThan(12);
        ledger.afterCommit(leaf -> {});
        ledger.quorum(true);
        ledger.nextTerm();
        office.start();

        assertThat(office.finished(id)).extracting(Batch::done, Batch::failed).containsExactly(12L, 0L);
        numbers.forEach(number -> assertThat(office.steps(number, "retried")).hasSize(1));
        office.refuses(
                "operation.batch-state",
                () -> office.operations().steer(OPERATOR, id, Steering.PAUSE, Ground.MAINTENANCE));

        assertThat(office.runJobs()).isEqualTo(12);
        DryRun again = dryRun();
        // slows down each item until the batch has been paused
        ledger.afterCommit(leaf -> LockSupport.parkNanos(tells(leaf, "retried") ? 1_000_000_000L : 0));
        String second = office.order(again);
        office.operations().steer(OPERATOR, second, Steering.PAUSE, Ground.MAINTENANCE);
        ledger.afterCommit(leaf -> {});
        Batch paused = office.batch(second);
        String other =
                office.order(new DryRun(again.request(), List.of(again.items().getLast()), 0));
        assertThat(office.finished(other).done()).as("the worker has come by").isOne();
        assertThat(office.batch(second))
                .isEqualTo(paused)
                .extracting(Batch::state)
                .isEqualTo(State.PAUSED);
        office.operations().steer(OPERATOR, second, Steering.CANCEL, Ground.MAINTENANCE);
        office.refuses(
                "operation.batch-state",
                () -> office.operations().steer(OPERATOR, second, Steering.RESUME, Ground.MAINTENANCE));
        assertThat(causes().getFirst().count()).isEqualTo(11 - paused.done());
        LicenceNode.agrees(office.engine);
    }

    @Test
    void noteIsEncryptedAndErasedWithAnyOfItsSubjects() {
        stuck(1);
        String cause = causes().getFirst().id();

        office.operations().note(OPERATOR, cause, "The tall widow rang twice");
        assertThat(causes().getFirst().note().orElseThrow().text()).isEqualTo("The tall widow rang twice");
        assertThat(kept("select BY_, SEALED_ from CH_CAUSE_NOTE")).doesNotContain("widow");
        office.node.keys.erase(FOUNDER.personId());
        assertThat(causes().getFirst().note()).isEmpty();
        office.operations().note(OPERATOR, cause, "The post office is being asked");
        office.node.keys.erase(OPERATOR.personId());
        assertThat(causes().getFirst().note()).isEmpty();
        LicenceNode.agrees(office.engine);
    }

    @Test
    void aNoteThatCannotBeOpenedHidesNoCause() {
        stuck(1);
        office.operations().note(OPERATOR, causes().getFirst().id(), "The post office is being asked");
        office.sql(connection -> Sql.change(connection, "update CH_CAUSE_NOTE set SEALED_ = ?", (Object) new byte[1]));
        assertThat(causes()).extracting(Cause::note).containsExactly(Optional.empty());
    }

    @Test
    void ofARefusalThatFailsAJobOnlyTheCodeAndThePlaceAreKept() {
        office.failure.set(name -> new EngineException.NotFound("citizen", name));
        stuck(1);
        office.failure.set(name -> {
            RuntimeException refusal = new EngineException.NotFound("citizen", "another one");
            refusal.addSuppressed(new IllegalArgumentException(name));
            return refusal;
        });
        stuck(1);

        assertThat(causes()).extracting(Cause::failure, Cause::count).containsExactly(tuple("not-found", 2L));
        assertThat(kept("select NAME_, BYTES_ from ACT_GE_BYTEARRAY"))
                .contains("IncidentsTest")
                .doesNotContain("Aygul");
        assertThat(kept("select JOB_EXCEPTION_MSG_, null from ACT_HI_JOB_LOG"))
                .contains("not-found")
                .doesNotContain("Aygul");
    }

    @Test
    void whatAnOperatorDidIsNeitherAlteredNorRemovedUnnoticed() throws Exception {
        String number = office.sent();
        office.operations().edit(OPERATOR, number, "capital", "5", "7654", Ground.WRONG_VALUE);
        stuck(1);
        office.finished(office.order(dryRun()));
        try (Connection beside = TrialDatabase.connect(office.node.where());
                Statement behind = beside.createStatement()) {
            behind.execute("update CH_BATCH set BY_ = 'somebody else'");
            behind.execute("delete from CH_HAND");
            assertThat(office.engine.audit(AUDITOR).differences())
                    .extracting(AuditReport.Difference::table)
                    .containsExactlyInAnyOrder("CH_BATCH", "CH_HAND");
        }
    }

    /** Runs a query for a text column and a binary column, and returns all rows as one string. */
    private String kept(String query) {
        return office.sql(connection -> Sql.ask(connection, query, row -> {
                    byte[] bytes = Objects.requireNonNullElse(row.getBytes(2), new byte[0]);
                    return row.getString(1) + new String(bytes, StandardCharsets.UTF_8);
                }))
                .toString();
    }

    @Test
    void aWorkersFailureIsACauseOfItsOwnAndANoteNamesNobody() {
        String paid = office.sent();
        office.complete(AMR_LI, paid);
        office.complete(AMR_WANG, paid);
        ExternalTaskService workers =
                ((EngineNode) office.engine).processEngine().getExternalTaskService();
        String task = workers.fetchAndLock(1, "w")
                .topic("it-pay", 60_000)
                .execute()
                .getFirst()
                .getId();
        workers.handleFailure(task, "w", "the bank is closed", 0, 0);
        stuck(2);
        Operations operations = office.operations();
        assertThat(causes()).extracting(Cause::source).containsExactly(Source.JOB, Source.WORKER);
        String cause = causes().getFirst().id();

        office.refuses("operation.note", () -> operations.note(OPERATOR, cause, "Fails for aygul tursun only"));
        operations.note(ADMIN, cause, "The post office is being asked");
        operations.note(OPERATOR, cause, "The post office is back at noon");
        assertThat(causes().getFirst().note().orElseThrow())
                .extracting(Operations.Note::text, Operations.Note::by)
                .containsExactly("The post office is back at noon", OPERATOR.personId());

        for (Actor other : List.of(AMR_LI, AUDITOR)) {
            office.refuses("operation.role", () -> operations.causes(other));
            office.refuses("operation.role", () -> operations.retry(other, task, Ground.FAULT_MENDED));
            office.refuses("operation.role", () -> operations.order(other, "", dryRun(), Ground.FAULT_MENDED));
        }
        operations.retry(OPERATOR, task, Ground.FAULT_MENDED);
        assertThat(workers.fetchAndLock(1, "w").topic("it-pay", 60_000).execute())
                .hasSize(1);
        assertThat(causes()).hasSize(1);
        assertThat(office.remarks()).isEmpty();
    }
}
