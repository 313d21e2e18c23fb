package org.chancery.engine.backtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.backtest.SubsidyFixture.ANALYST;
import static org.chancery.engine.backtest.SubsidyFixture.CLERK;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.sla.SlaPolicy;
import org.chancery.engine.api.sla.SlaService;
import org.chancery.engine.api.workbench.BacktestService.CaseResult;
import org.chancery.engine.api.workbench.BacktestService.Change;
import org.chancery.engine.api.workbench.BacktestService.Difference;
import org.chancery.engine.api.workbench.BacktestService.Kind;
import org.chancery.engine.api.workbench.BacktestService.Reason;
import org.chancery.engine.api.workbench.BacktestService.Run;
import org.chancery.engine.api.workbench.BacktestService.Summary;
import org.chancery.engine.api.workbench.BacktestService.Uncertainty;
import org.chancery.engine.backtest.SubsidyFixture.Script;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backtests after a new model version was deployed. Each test changes the past cases, so each has its own engine. */
class BacktestVersionsTest {

    private SubsidyFixture fixture;

    @BeforeEach
    void open(@TempDir Path directory) {
        fixture = new SubsidyFixture(directory);
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void olderMigratedModifiedAndOpenCasesMatchTheActiveVersion() {
        fixture.runCase(Script.of(500, "good", 0));
        fixture.runCase(Script.of(1500, "good", 10));
        fixture.runCase(Script.of(2800, "bad", 20));
        fixture.runCase(Script.of(3500, "good", 48));
        Script usual = Script.of(1500, "good", 5);
        var runtime = fixture.operaton().getRuntimeService();
        String modified = fixture.submit(usual);
        runtime.createProcessInstanceModification(fixture.instance(modified))
                .startBeforeActivity("passed")
                .cancelAllForActivity("inspect")
                .execute();
        fixture.finish(modified, usual);
        String migrated = fixture.submit(usual);
        assertThat(fixture.backtest(SubsidyModels.FILES, Instant.EPOCH).result())
                .isPresent();
        ModelFiles second = SubsidyModels.withEditedProcess("PT30H", "PT10M");
        fixture.deploy(second);
        var versions = fixture.engine.models().versions();
        runtime.newMigration(runtime.createMigrationPlan(
                                versions.getLast().definitionId(),
                                versions.getFirst().definitionId())
                        .mapEqualActivities()
                        .build())
                .processInstanceIds(fixture.instance(migrated))
                .execute();
        fixture.finish(migrated, usual);
        String open = fixture.submit(usual);
        assertThat(fixture.backtests().findLatestSummary(ANALYST, SubsidyModels.FILES))
                .as("of another version in force")
                .isEmpty();

        Run run = fixture.backtest(second, Instant.EPOCH);
        assertThat(run.result().orElseThrow().summary()).isEqualTo(new Summary(7, 0, 0, 0, 2));
        assertThat(fixture.backtests().cases(ANALYST, run.id()))
                .extracting(
                        CaseResult::number,
                        CaseResult::differences,
                        one -> one.uncertainty().map(Uncertainty::reason))
                .containsExactly(
                        tuple(open, List.of(), Optional.of(Reason.OPEN)),
                        tuple(modified, List.of(), Optional.of(Reason.MANUALLY_MODIFIED)));
    }

    @Test
    void clockIsRecalculatedWithItsAllowedPausesAndExtension() {
        ModelFiles own = SubsidyModels.withEditedProcess("startLegalClock", "startOwnClock");
        fixture.deploy(own);
        Script usual = Script.of(1500, "good", 1);
        String number = fixture.submit(usual);
        Instant submitted = fixture.now();
        SlaService sla = fixture.engine.sla();
        fixture.advanceClock(Duration.ofHours(26));
        sla.pause(CLERK, number, SlaPolicy.PauseReason.HEARING);
        fixture.advanceClock(Duration.ofHours(48)); // spans two closing times
        sla.resume(CLERK, number);
        sla.extend(new Actor("p-head", "amr", Set.of(Actor.Role.SUPERVISOR), Set.of("amr")), number);
        fixture.finish(number, usual);
        assertThat(fixture.backtest(own, submitted).result().orElseThrow().summary())
                .isEqualTo(new Summary(1, 0, 0, 0, 0));

        // the same limits, but from the template, which allows no pause or extension
        Run run = fixture.backtest(SubsidyModels.FILES, submitted);
        Instant closing = submitted.plus(Duration.ofHours(8));
        assertThat(fixture.backtests().cases(ANALYST, run.id()))
                .flatExtracting(CaseResult::differences)
                .contains(
                        new Difference(
                                new Change(Kind.DEADLINE, "statutory"),
                                closing.plus(Duration.ofDays(5 + 2 + 3)).toString(),
                                closing.plus(Duration.ofDays(5)).toString()),
                        new Difference(new Change(Kind.LATE, "promised"), "kept", "missed"));

        // a template with a shorter pause and a longer extension
        String statutory = "<camunda:property name=\"statutory\"";
        run = fixture.backtest(
                SubsidyModels.withEditedProcess(
                        statutory,
                        "<camunda:property name='pauseReasons' value='HEARING=1'/><camunda:property name='extensionDays' value='7'/>"
                                + statutory),
                submitted);
        assertThat(fixture.backtests().cases(ANALYST, run.id()))
                .flatExtracting(CaseResult::differences)
                .contains(new Difference(
                        new Change(Kind.DEADLINE, "statutory"),
                        closing.plus(Duration.ofDays(5 + 2 + 3)).toString(),
                        closing.plus(Duration.ofDays(5 + 1 + 7)).toString()));
    }
}
