package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.fixtures.TestActors.AMR_LI;
import static org.chancery.engine.fixtures.TestActors.AMR_WANG;
import static org.chancery.engine.fixtures.TestActors.TAX_ZHAO;
import static org.chancery.engine.fixtures.TestActors.person;

import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.account.OrganisationService;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.cases.LicenceBundles;
import org.junit.jupiter.api.Test;

/** Tests the ownership, lifetime and save rate limit of task form drafts. */
abstract class TaskDraftChecks extends AbstractCaseDocumentChecks {

    TaskDraftChecks(DocumentFixture fixture) {
        super(fixture);
    }

    @Test
    void draftIsPrivateUnvalidatedAndDoesNotChangeTheCase() {
        Map<String, Object> half = Map.of("score", "not a number", "reason", "还在核对");
        assertRejected("document.assignee-only", () -> documentService.saveDraft(AMR_LI, task, half));
        engine.tasks().claim(AMR_LI, task);
        Map<String, Object> given = engine.tasks().open(AMR_LI, task).values();
        List<CaseService.Step> trail = engine.cases().auditTrail(applicant, number);

        documentService.saveDraft(
                AMR_LI, task, Map.of("score", "not a number", "reason", "还在核对", "company", "read only"));
        long saved = ledgerSize();
        documentService.saveDraft(AMR_LI, task, half);

        assertThat(ledgerSize()).as("the same again is no record").isEqualTo(saved);
        assertThat(draft(AMR_LI)).isEqualTo(half);
        assertThat(engine.tasks().open(AMR_LI, task).values()).isEqualTo(given);
        assertThat(engine.cases().auditTrail(applicant, number)).isEqualTo(trail);
        assertRejected("document.assignee-only", () -> documentService.findDraft(AMR_WANG, task));
        assertRejected("document.assignee-only", () -> documentService.saveDraft(AMR_WANG, task, half));
        assertRejected("task.other-department", () -> documentService.findDraft(TAX_ZHAO, task));
        assertRejected(
                "document.draft-too-long",
                () -> documentService.saveDraft(AMR_LI, task, Map.of("reason", "x".repeat(200_000))));
    }

    @Test
    void draftSurvivesUnassignmentAndEndsWithItsTask() throws SQLException {
        engine.tasks().claim(AMR_LI, task);
        documentService.saveDraft(AMR_LI, task, Map.of("reason", "李的草稿"));
        engine.tasks().release(AMR_LI, task);
        engine.tasks().claim(AMR_WANG, task);
        assertThat(draft(AMR_WANG)).isEmpty();
        documentService.saveDraft(AMR_WANG, task, Map.of("reason", "王的草稿"));
        engine.tasks().release(AMR_WANG, task);
        engine.tasks().claim(AMR_LI, task);
        assertThat(draft(AMR_LI)).isEqualTo(Map.of("reason", "李的草稿"));
        assertThat(countRows("CH_DRAFT", "TASK_ID_", task)).isEqualTo(2);

        grant();

        assertThat(countRows("CH_DRAFT", "TASK_ID_", task)).isZero();
    }

    @Test
    void substituteContinuesTheAbsentUsersDraft() {
        Actor absent = person("p-" + UUID.randomUUID(), "amr", Role.CLERK, "amr");
        Actor deputy = person("p-" + UUID.randomUUID(), "amr", Role.CLERK, "amr");
        OrganisationService duties = engine.organisation();
        duties.enrol(List.of(absent, deputy));
        engine.tasks().claim(absent, task);
        documentService.saveDraft(absent, task, Map.of("reason", "一半"));
        assertRejected("document.assignee-only", () -> documentService.findDraft(deputy, task));

        Instant now = Instant.now();
        duties.createSubstitution(
                absent,
                new OrganisationService.SubstitutionTerms(
                        absent.personId(), deputy.personId(), now, now.plusSeconds(3600), Set.of()));

        assertThat(draft(deputy)).isEqualTo(Map.of("reason", "一半"));
        documentService.saveDraft(deputy, task, Map.of("reason", "一半，另一半"));
        assertThat(draft(deputy)).isEqualTo(Map.of("reason", "一半，另一半"));
        assertThat(draft(absent)).isEqualTo(Map.of("reason", "一半"));
    }

    @Test
    void draftThatIsSavedWhileItsTaskIsCompletedIsNotLeftBehind() throws Exception {
        for (int round = 0; round < 6; round++) {
            number = engine.cases().start(applicant, "licence", LicenceBundles.application(), "race " + round);
            task = task(AMR_LI);
            engine.tasks().claim(AMR_LI, task);
            List<String> outcomes =
                    race(this::grant, () -> documentService.saveDraft(AMR_LI, task, Map.of("reason", "迟到")));
            assertThat(outcomes.getFirst()).isEqualTo("done");
            assertThat(countRows("CH_DRAFT", "TASK_ID_", task)).isZero();
        }
    }

    @Test
    void savingIsRateLimitedAndKeepsTheLastDraft() {
        Actor hasty = newClerk();
        engine.tasks().claim(hasty, task);
        Map<String, Object> large = Map.of("reason", "x".repeat(150_000));
        documentService.saveDraft(hasty, task, large);
        long before = ledgerSize();

        assertRejected(
                "document.rate-limited",
                () -> documentService.saveDraft(hasty, task, Map.of("reason", "y".repeat(150_000))));
        documentService.saveDraft(hasty, task, large);

        assertThat(ledgerSize()).isEqualTo(before);
        assertThat(draft(hasty)).isEqualTo(large);
        documentService.saveDraft(hasty, task, Map.of("reason", "短"));
        assertThat(draft(hasty)).isEqualTo(Map.of("reason", "短"));
    }
}
