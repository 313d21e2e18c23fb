package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.chancery.engine.ReleaseNodeFixture.EAST;
import static org.chancery.engine.ReleaseNodeFixture.WEST;
import static org.chancery.engine.ReleaseWorkflowFixture.COLLEAGUE;
import static org.chancery.engine.ReleaseWorkflowFixture.REASON;
import static org.chancery.engine.ReleaseWorkflowFixture.assertRejected;
import static org.chancery.engine.ReleaseWorkflowFixture.termsWithoutMigration;
import static org.chancery.engine.fixtures.TestActors.ANALYST;
import static org.chancery.engine.fixtures.TestActors.AUDITOR;
import static org.chancery.engine.fixtures.TestActors.FOUNDER;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.AbstractMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelRevisionRef;
import org.chancery.engine.api.node.ShardRegistry;
import org.chancery.engine.api.workbench.DraftService;
import org.chancery.engine.api.workbench.ReleaseService.MigrationPolicy;
import org.chancery.engine.api.workbench.ReleaseService.Proof;
import org.chancery.engine.api.workbench.ReleaseService.State;
import org.chancery.engine.api.workbench.ReleaseService.Step;
import org.chancery.engine.api.workbench.ReleaseService.Terms;
import org.chancery.ledger.Receipt;
import org.junit.jupiter.api.Test;

/** Tests when a release takes effect, and what can stop it before then. */
abstract class ReleaseEffectiveDateChecks extends AbstractReleaseChecks {

    ReleaseEffectiveDateChecks(ReleaseNodeFixture fixture) {
        super(fixture);
    }

    @Test
    void releaseTakesEffectAtMidnightAndOpenCasesKeepTheirVersion() {
        String draft = releaseDriver.createDraft();
        String id = releaseDriver.release(draft, termsWithoutMigration(Optional.of(monday)));
        assertThat(releaseDriver.drafts().get(ANALYST, draft).state()).isEqualTo(DraftService.State.RELEASED);
        assertThat(releases.pending(AUDITOR)).anyMatch(one -> one.id().equals(id));

        setClock(startOfDay(monday).minusMillis(1));
        String sunday = releaseDriver.submit(WEST);
        setClock(startOfDay(monday));
        String first = releaseDriver.submit(WEST);

        assertThat(Stream.of(sunday, first, releaseDriver.submit(EAST)))
                .map(number -> releaseDriver.executionState(number).version())
                .containsExactly(1, 2, 2);
        assertThat(releaseDriver.latestRelease(draft).steps())
                .allMatch(step -> step.leaf().isPresent())
                .extracting(Step::state, Step::by)
                .containsExactly(
                        tuple(State.PROPOSED, ANALYST.personId()),
                        tuple(State.APPROVED, COLLEAGUE.personId()),
                        tuple(State.IN_FORCE, COLLEAGUE.personId()));
        String files = releaseDriver
                .drafts()
                .files(ANALYST, releaseDriver.lastRevision(draft))
                .hash();
        assertThat(releaseDriver.findRecords("release-proposed", id))
                .singleElement()
                .asString()
                .contains(REASON, files, monday.toString(), "\"actor\"");
        assertThat(releaseDriver.findRecords("release-in-force", id))
                .singleElement()
                .asString()
                .contains(files, "\"deployed\"", "\"actor\"");
    }

    @Test
    void submissionThatSpansMidnightUsesTheNewVersion() {
        releaseDriver.release(releaseDriver.createDraft(), termsWithoutMigration(Optional.of(monday)));
        setClock(startOfDay(monday).minusMillis(1));
        Map<String, Object> slow = new AbstractMap<>() {
            @Override
            public Set<Map.Entry<String, Object>> entrySet() {
                if (StackWalker.getInstance()
                        .walk(frames -> frames.anyMatch(at -> at.getClassName().endsWith(".FormInputValidator")))) {
                    setClock(startOfDay(monday));
                }
                return Map.<String, Object>of("district", WEST).entrySet();
            }
        };

        String number = engine.shards()
                .engine(ShardRegistry.MAIN)
                .cases()
                .start(FOUNDER, releaseDriver.service(), slow, "slow");

        assertThat(releaseDriver.executionState(number).version()).isEqualTo(2);
    }

    @Test
    void modelOfAnyMomentIsProvedByTheRecordsOfItsDeploymentAndOfTheNext() throws InterruptedException {
        Instant created = clock.instant();
        String draft = releaseDriver
                .drafts()
                .createFromVersion(
                        ANALYST, new ModelRevisionRef.DeployedVersion(releaseDriver.service(), 1), "Other words");
        releaseDriver
                .drafts()
                .save(
                        ANALYST,
                        releaseDriver.lastRevision(draft),
                        Map.of(releaseDriver.service() + "_en.properties", "title=New"),
                        Set.of());
        releaseDriver.release(draft, termsWithoutMigration(Optional.of(monday)));
        setClock(startOfDay(monday).plusSeconds(3));
        fixture.awaitCondition("it is in force without any filing", () -> releaseDriver.version() == 2);

        Proof before = releases.proveActiveVersion(
                        releaseDriver.service(), startOfDay(monday).minusMillis(1))
                .orElseThrow();
        Proof after = releases.proveActiveVersion(releaseDriver.service(), startOfDay(monday))
                .orElseThrow();
        assertThat(before.period().version().version()).isEqualTo(1);
        assertThat(before.period().until()).hasValue(startOfDay(monday));
        assertThat(before.successor().map(Receipt::index))
                .isEqualTo(after.deployment().map(Receipt::index))
                .isEqualTo(releaseDriver.latestRelease(draft).steps().getLast().leaf());
        assertThat(after.successor()).isEmpty();
        assertThat(after.period().release().orElseThrow().reason()).isEqualTo(REASON);
        assertThat(after.files()).containsValue(ModelFiles.hash("title=New"));
        assertThat(releaseDriver
                        .findRecords(
                                "release-in-force",
                                releaseDriver.latestRelease(draft).id())
                        .getFirst())
                .contains(after.files().values());
        assertThat(releases.proveActiveVersion(releaseDriver.service(), created.minusSeconds(2)))
                .isEmpty();
        assertThat(releases.proveActiveVersion(
                        releaseDriver.service(), clock.instant().plusSeconds(1)))
                .isEmpty();
    }

    @Test
    void newServiceAndFormAcceptTheFirstApplicationOfTheDay() {
        ReleaseWorkflowFixture fresh = new ReleaseWorkflowFixture(engine, releaseDriver.service() + "fresh");
        Map<String, String> files =
                ReleaseWorkflowFixture.files(fresh.service()).texts();
        fresh.release(
                releaseDriver.drafts().create(ANALYST, fresh.service(), "New", files),
                termsWithoutMigration(Optional.of(monday)));
        String draft = releaseDriver.createDraft();
        String form = files.get("apply.form").replace("[", "[{\"type\":\"textfield\",\"key\":\"note\"},");
        releaseDriver.drafts().save(ANALYST, releaseDriver.lastRevision(draft), Map.of("apply.form", form), Set.of());
        releaseDriver.release(draft, termsWithoutMigration(Optional.of(monday.plusDays(1))));

        setClock(startOfDay(monday));
        String first = RelocationServiceFixture.submit(
                engine.shards().engine(ShardRegistry.MAIN), FOUNDER, fresh.service(), Map.of("district", WEST));
        assertThat(fresh.executionState(first).version()).isEqualTo(1);
        setClock(startOfDay(monday.plusDays(1)));
        String number = RelocationServiceFixture.submit(
                engine, FOUNDER, releaseDriver.service(), Map.of("district", WEST, "note", "New"));
        assertThat(releaseDriver.executionState(number).version()).isEqualTo(2);
    }

    @Test
    void releaseCannotBeBackdated() {
        String draft = releaseDriver.createDraft();
        LocalDate today = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
        assertRejected(
                "release.effective-day", () -> releaseDriver.propose(draft, termsWithoutMigration(Optional.of(today))));
        assertRejected(
                "release.cut-over-day",
                () -> releaseDriver.propose(
                        draft,
                        new Terms(
                                REASON, Optional.of(monday), MigrationPolicy.CUT_OVER, Optional.of(monday), Map.of())));
        String id = releaseDriver.propose(draft, termsWithoutMigration(Optional.of(monday)));

        setClock(startOfDay(monday));

        assertRejected("release.date-passed", () -> releases.approve(COLLEAGUE, id));
        releases.sendBack(COLLEAGUE, id, "It is too late for this");
        assertThat(releaseDriver.latestRelease(draft).steps().getLast())
                .extracting(Step::state, Step::reason)
                .containsExactly(State.RETURNED, "It is too late for this");
    }

    @Test
    void onePersonCanRevokeAnApprovalBeforeItsDate() {
        String draft = releaseDriver.createDraft();
        releases.revoke(
                ANALYST,
                releaseDriver.release(draft, termsWithoutMigration(Optional.of(monday))),
                "The council has put it off");
        String again = releaseDriver.release(draft, termsWithoutMigration(Optional.of(monday.plusDays(1))));

        setClock(startOfDay(monday));
        assertThat(releaseDriver.executionState(releaseDriver.submit(WEST)).version())
                .isEqualTo(1);

        setClock(startOfDay(monday.plusDays(1)));
        assertThatThrownBy(() -> releases.revoke(ANALYST, again, "The council has put it off"))
                .hasMessageMatching("release.(date-reached|decided)");
        assertThat(releaseDriver.executionState(releaseDriver.submit(WEST)).version())
                .isEqualTo(2);
    }

    @Test
    void failedDeploymentIsRecordedOnceAndTheOldVersionStaysActive() {
        String draft = releaseDriver.createDraft();
        Map<String, String> both =
                Map.of("x.bpmn", ReleaseWorkflowFixture.files("shared").texts().get("permit.bpmn"));
        releaseDriver.drafts().save(ANALYST, releaseDriver.lastRevision(draft), both, Set.of());
        String id = releaseDriver.release(draft, termsWithoutMigration(Optional.of(monday)));
        new ReleaseWorkflowFixture(engine, "shared").releaseFirstVersion();

        setClock(startOfDay(monday));

        assertThat(Stream.of(releaseDriver.submit(WEST), releaseDriver.submit(WEST)))
                .allMatch(number -> releaseDriver.executionState(number).version() == 1);
        assertThat(releaseDriver.findRecords("release-failed", id))
                .singleElement()
                .asString()
                .contains("release.other-service");
        assertThat(releaseDriver.drafts().get(ANALYST, draft).state()).isEqualTo(DraftService.State.OPEN);
        assertThat(releases.pending(ANALYST)).anyMatch(one -> one.id().equals(id) && one.state() == State.FAILED);
    }
}
