package org.chancery.engine.backtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.backtest.SubsidyOffice.ANALYST;
import static org.chancery.engine.backtest.SubsidyOffice.CLERK;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.Actor;
import org.chancery.engine.Backtests.Case;
import org.chancery.engine.Backtests.Change;
import org.chancery.engine.Backtests.Difference;
import org.chancery.engine.Backtests.Doubt;
import org.chancery.engine.Backtests.Kind;
import org.chancery.engine.Backtests.Reason;
import org.chancery.engine.Backtests.Run;
import org.chancery.engine.Backtests.Summary;
import org.chancery.engine.Deadlines;
import org.chancery.engine.Limits;
import org.chancery.engine.ModelFiles;
import org.chancery.engine.backtest.SubsidyOffice.Script;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backtests after a new model version was deployed. Each test changes the past cases, so each has its own engine. */
class BacktestVersionsTest {

    private SubsidyOffice office;

    @BeforeEach
    void open(@TempDir Path folder) {
        office = new SubsidyOffice(folder);
    }

    @AfterEach
    void close() {
        office.close();
    }

    @Test
    void olderMigratedChangedAndOpenCasesDifferInNothingFromTheVersionInForce() {
        office.play(Script.of(500, "good", 0));
        office.play(Script.of(1500, "good", 10));
        office.play(Script.of(2800, "bad", 20));
        office.play(Script.of(3500, "good", 48));
        Script usual = Script.of(1500, "good", 5);
        var runtime = office.operaton().getRuntimeService();
        String byHand = office.file(usual);
        runtime.createProcessInstanceModification(office.instance(byHand))
                .startBeforeActivity("passed")
                .cancelAllForActivity("inspect")
                .execute();
        office.finish(byHand, usual);
        String migrated = office.file(usual);
        assertThat(office.backtest(Subsidy.FILES, Instant.EPOCH).result()).isPresent();
        ModelFiles second = Subsidy.process("PT30H", "PT10M");
        office.deploy(second);
        var versions = office.engine.models().versions();
        runtime.newMigration(runtime.createMigrationPlan(
                                versions.getLast().definitionId(),
                                versions.getFirst().definitionId())
                        .mapEqualActivities()
                        .build())
                .processInstanceIds(office.instance(migrated))
                .execute();
        office.finish(migrated, usual);
        String open = office.file(usual);
        assertThat(office.backtests().finished(ANALYST, Subsidy.FILES))
                .as("of another version in force")
                .isEmpty();

        Run run = office.backtest(second, Instant.EPOCH);
        assertThat(run.result().orElseThrow().summary()).isEqualTo(new Summary(7, 0, 0, 0, 2));
        assertThat(office.backtests().cases(ANALYST, run.id()))
                .extracting(Case::number, Case::differences, one -> one.doubt().map(Doubt::reason))
                .containsExactly(
                        tuple(open, List.of(), Optional.of(Reason.OPEN)),
                        tuple(byHand, List.of(), Optional.of(Reason.BY_HAND)));
    }

    @Test
    void aClockIsCountedAnewWithThePausesAndTheExtensionThatItHadIfItAllowsThem() {
        ModelFiles own = Subsidy.process("startLegalClock", "startOwnClock");
        office.deploy(own);
        Script usual = Script.of(1500, "good", 1);
        String number = office.file(usual);
        Instant filed = office.now();
        Deadlines deadlines = office.engine.workplace().deadlines();
        office.pass(Duration.ofHours(26));
        deadlines.pause(CLERK, number, Limits.Ground.HEARING);
        office.pass(Duration.ofHours(48)); // spans two closing times
        deadlines.resume(CLERK, number);
        deadlines.extend(new Actor("p-head", "amr", Set.of(Actor.Role.SUPERVISOR), Set.of("amr")), number);
        office.finish(number, usual);
        assertThat(office.backtest(own, filed).result().orElseThrow().summary()).isEqualTo(new Summary(1, 0, 0, 0, 0));

        // the same limits, but from the template, which allows no pause or extension
        Run run = office.backtest(Subsidy.FILES, filed);
        Instant closing = filed.plus(Duration.ofHours(8));
        assertThat(office.backtests().cases(ANALYST, run.id()))
                .flatExtracting(Case::differences)
                .contains(
                        new Difference(
                                new Change(Kind.DEADLINE, "statutory"),
                                closing.plus(Duration.ofDays(5 + 2 + 3)).toString(),
                                closing.plus(Duration.ofDays(5)).toString()),
                        new Difference(new Change(Kind.LATE, "promised"), "kept", "missed"));
    }
}
