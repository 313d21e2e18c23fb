package org.chancery.engine.backtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.backtest.SubsidyOffice.ANALYST;
import static org.chancery.engine.backtest.SubsidyOffice.APPLICANT;
import static org.chancery.engine.backtest.SubsidyOffice.AUDITOR;
import static org.chancery.engine.backtest.SubsidyOffice.CLERK;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.chancery.engine.Backtests;
import org.chancery.engine.Backtests.Assumption;
import org.chancery.engine.Backtests.Case;
import org.chancery.engine.Backtests.Change;
import org.chancery.engine.Backtests.Count;
import org.chancery.engine.Backtests.Difference;
import org.chancery.engine.Backtests.Doubt;
import org.chancery.engine.Backtests.Kind;
import org.chancery.engine.Backtests.Order;
import org.chancery.engine.Backtests.Reason;
import org.chancery.engine.Backtests.Result;
import org.chancery.engine.Backtests.Run;
import org.chancery.engine.Backtests.Summary;
import org.chancery.engine.Backtests.Verdict;
import org.chancery.engine.EngineException;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.backtest.SubsidyOffice.Script;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backtests four past cases against hand-computed results. No test adds a case or deploys a model. */
class BacktestsTest {

    private static SubsidyOffice office;
    private static String small;
    private static String middling;
    private static String refused;
    private static String large;

    @BeforeAll
    static void open(@TempDir Path folder) {
        office = new SubsidyOffice(folder);
        small = office.play(Script.of(500, "good", 0));
        middling = office.play(Script.of(1500, "good", 10));
        refused = office.play(Script.of(2800, "bad", 20));
        large = office.play(Script.of(3500, "good", 48));
    }

    @AfterAll
    static void close() {
        office.close();
    }

    private static Run run(ModelFiles files) {
        return office.backtest(files, Instant.EPOCH);
    }

    private static Result result(ModelFiles files) {
        return run(files).result().orElseThrow();
    }

    private static List<Case> cases(ModelFiles files) {
        return office.backtests().cases(ANALYST, run(files).id());
    }

    @Test
    void anUnchangedModelChangesNothingAndNothingIsWritten() {
        long size = office.ledger.head().size();
        ModelFiles laidOutAnew = Subsidy.process("<endEvent id=\"paid\"/>", "<endEvent name=\"Paid\" id=\"paid\"/>");
        assertThat(office.backtests().finished(ANALYST, laidOutAnew)).isEmpty();

        Run run = run(laidOutAnew);

        assertThat(run.done()).isEqualTo(4);
        assertThat(office.backtests().finished(ANALYST, laidOutAnew)).contains(new Summary(4, 0, 0, 0, 0));
        assertThat(office.backtests().cases(AUDITOR, run.id())).isEmpty();
        assertThat(office.ledger.head().size()).isEqualTo(size);
    }

    @Test
    void theSameResultSoonerIsBetterAndLaterIsWorse() {
        Result hastier = result(Subsidy.process("PT30H", "PT10M"));
        assertThat(hastier.summary()).isEqualTo(new Summary(4, 3, 3, 0, 0));
        assertThat(hastier.median()).contains(Duration.ofMinutes(-50));

        Result slower = result(Subsidy.countersigned("plain", "PT6H"));
        assertThat(slower.summary()).isEqualTo(new Summary(4, 3, 0, 3, 0));
        assertThat(slower.outcomes()).isZero();
        assertThat(slower.assumed())
                .containsExactly(new Count<>(new Assumption("countersign", Duration.ofHours(6), false), 3));
        assertThat(slower.kinds()).contains(new Count<>(new Change(Kind.LATE, "promised"), 1));
    }

    @Test
    void beingGrantedLessIsWorseHoweverSoon() {
        ModelFiles strict = Subsidy.process("== 'good'", "== 'good' and amount lt 3000", "== 'bad'", "!= ''");

        assertThat(cases(strict)).singleElement().satisfies(one -> {
            assertThat(one.number()).isEqualTo(large);
            assertThat(one.verdict()).isEqualTo(Verdict.WORSE);
            assertThat(one.differences())
                    .startsWith(new Difference(new Change(Kind.STATUS, ""), "GRANTED", "REFUSED"))
                    .endsWith(new Difference(new Change(Kind.DURATION, ""), "PT52H", "PT48H"));
        });
    }

    @Test
    void anotherOutputOfADecisionIsNeitherBetterNorWorse() {
        assertThat(cases(Subsidy.table("1000", "2000")))
                .extracting(Case::number, Case::verdict)
                .containsExactly(tuple(middling, Verdict.CHANGED));
    }

    @Test
    void whatNobodyAnsweredLeavesACaseUndecidedAndItsStepTakesWhatItTakesOthers() {
        Run run = run(Subsidy.table("1000", "100"));

        assertThat(office.backtests().cases(ANALYST, run.id())).singleElement().satisfies(one -> {
            assertThat(one.number()).isEqualTo(small);
            assertThat(one.doubt()).contains(new Doubt(Reason.UNKNOWN_FACT, "found", "finding"));
            assertThat(one.differences())
                    .containsExactly(new Difference(new Change(Kind.DECISION, "lane/lane"), "fast", "slow"));
        });
        assertThat(run.result().orElseThrow().assumed())
                .containsExactly(new Count<>(new Assumption("inspect", Duration.ofHours(20), true), 1));
    }

    @Test
    void aNewFieldMattersOnlyWhereItIsRead() {
        ModelFiles asking = Subsidy.with(Subsidy.FILES, "apply.form", "[", "[" + Subsidy.field("number", "age") + ",");
        assertThat(result(asking).summary()).isEqualTo(new Summary(4, 0, 0, 0, 0));

        assertThat(result(Subsidy.with(asking, "lane.dmn", ">amount<", ">age<")).doubts())
                .containsExactly(new Count<>(new Doubt(Reason.UNKNOWN_FACT, "screen", "age"), 4));
    }

    @Test
    void whatIsNotInterpretedOrWouldGetStuckIsNeverUnchanged() {
        String call = "<callActivity id=\"passed\" calledElement=\"other\"/>";
        Map<ModelFiles, Doubt> doubts = Map.of(
                Subsidy.process("<exclusiveGateway id=\"passed\"/>", call),
                new Doubt(Reason.NOT_INTERPRETED, "passed", ""),
                Subsidy.process(
                        "sourceRef=\"screen\" targetRef=\"clock\"", "sourceRef=\"screen\" targetRef=\"screen\""),
                new Doubt(Reason.STUCK, "screen", ""),
                Subsidy.table("&lt; 1000", "-"),
                new Doubt(Reason.STUCK, "screen", ""),
                Subsidy.process("== 'good'", "== 'perfect'"),
                new Doubt(Reason.STUCK, "found", ""),
                Subsidy.process("${notify}", "${drop}"),
                new Doubt(Reason.UNKNOWN_WORK, "refuse", ""),
                Subsidy.with(Subsidy.countersigned("plain", "PT1H"), "subsidy.bpmn", "targetDuration", "remark"),
                new Doubt(Reason.NO_DURATION, "countersign", ""));

        doubts.forEach((files, doubt) ->
                assertThat(result(files).doubts()).extracting(Count::of).containsExactly(doubt));
    }

    @Test
    void aCaseIsNotUnchangedIfAWorkerWouldBeHandedOtherValues() {
        String mappings = "<camunda:inputOutput>";
        String setting = mappings + "<camunda:outputParameter name=\"%s\">1</camunda:outputParameter>";

        assertThat(result(Subsidy.process(mappings, setting.formatted("amount")))
                        .doubts())
                .containsExactly(new Count<>(new Doubt(Reason.UNKNOWN_WORK, "pay", ""), 3));
        ModelFiles notAsking = Subsidy.with(Subsidy.FILES, "apply.form", "," + Subsidy.field("number", "income"), "");
        assertThat(result(notAsking).summary()).isEqualTo(new Summary(4, 0, 0, 0, 3));
        assertThat(result(Subsidy.process(mappings, setting.formatted("novel"))).summary())
                .isEqualTo(new Summary(4, 0, 0, 0, 0));
    }

    @Test
    void aTemplateThatDeploymentRefusesIsNotPlayed() {
        assertThat(result(Subsidy.process("\"2\"", "\"6\"")).doubts())
                .as("more days promised than the law allows")
                .containsExactly(new Count<>(new Doubt(Reason.STUCK, "clock", ""), 4));
    }

    @Test
    void aDraftCannotMakeAnAnalystSeeWhatIsWithheld() {
        ModelFiles prying = Subsidy.with(
                Subsidy.table("\"fast\"", "income"), "subsidy.bpmn", "value=\"amount,", "value=\"income, amount,");
        Run run = run(prying);
        assertThat(office.backtests().cases(ANALYST, run.id())).isEmpty();
        assertThat(run.result().orElseThrow().concealed()).isEqualTo(1);
        assertThat(run.result().toString()).doesNotContain("4711");
        assertThat(office.backtests().cases(AUDITOR, run.id()).toString()).contains(small, "4711");

        assertThat(cases(Subsidy.table("quiet", "loud")))
                .flatExtracting(Case::differences)
                .containsOnly(new Difference(new Change(Kind.WITHHELD_DECISION, "lane/note"), "", ""));
    }

    @Test
    void theNewestCasesOfAPeriodAreTried() {
        Backtests backtests = office.backtests();
        ModelFiles louder = Subsidy.table("quiet", "louder");
        String two = backtests.start(ANALYST, new Order(Subsidy.KEY, louder, Instant.EPOCH, 2, false));
        office.over(two);
        assertThat(backtests.cases(ANALYST, two)).extracting(Case::number).containsExactly(large, refused);

        assertThat(office.backtest(louder, office.now()).total()).isZero();
    }

    @Test
    void aRunIsCancelledByWhoeverStartedItAndOnlyTwoRunAtOnce() {
        Backtests backtests = office.backtests();
        ModelFiles files = Subsidy.table("quiet", "unheard");
        Order order = new Order(Subsidy.KEY, files, Instant.EPOCH, 10, false);
        List<String> runs;
        synchronized (office.ledger) { // blocks leaf reads
            runs = List.of(backtests.start(ANALYST, order), backtests.start(ANALYST, order));
            refused("backtest.busy", () -> backtests.start(ANALYST, order));
            refused("backtest.of-another", () -> backtests.cancel(AUDITOR, runs.getFirst()));
            runs.forEach(run -> backtests.cancel(ANALYST, run));
        }
        assertThat(runs).map(office::over).allSatisfy(run -> {
            assertThat(run.state()).isEqualTo(Backtests.State.CANCELLED);
            assertThat(run.done()).isLessThan(2);
            assertThat(run.result()).isEmpty();
        });
        assertThat(backtests.finished(ANALYST, files)).isEmpty();
    }

    @Test
    void strangersAndFilesThatCannotBeReadAreRefused() {
        String run = run(Subsidy.FILES).id();
        Order order = new Order(Subsidy.KEY, Subsidy.FILES, Instant.EPOCH, 1, false);
        refused("workbench.analysts-only", () -> office.backtests().start(CLERK, order));
        refused("workbench.analysts-only", () -> office.backtests().cases(APPLICANT, run));

        String entity = "<!DOCTYPE d [<!ENTITY x SYSTEM \"file:///etc/passwd\">]><definitions";
        refused("backtest.unreadable", () -> run(Subsidy.table("<definitions", entity)));
        refused("backtest.unreadable", () -> run(Subsidy.process("<definitions", entity)));
        refused("backtest.unreadable", () -> run(Subsidy.process("targetRef=\"paid\"", "targetRef=\"bounce\"")));
        refused("backtest.no-process", () -> run(Subsidy.process("id=\"subsidy\"", "id=\"other\"")));
    }

    private static void refused(String code, Runnable act) {
        assertThatThrownBy(act::run)
                .isInstanceOfSatisfying(
                        EngineException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(code));
    }
}
