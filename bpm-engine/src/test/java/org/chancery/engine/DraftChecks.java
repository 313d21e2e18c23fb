package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.casework.BareEngine.AMR_LI;
import static org.chancery.engine.casework.BareEngine.AMR_WANG;
import static org.chancery.engine.casework.BareEngine.TAX_ZHAO;
import static org.chancery.engine.casework.BareEngine.person;

import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.chancery.engine.Actor.Role;
import org.chancery.engine.casework.LicenceParts;
import org.junit.jupiter.api.Test;

/** Tests the ownership, lifetime and save rate limit of task form drafts. */
abstract class DraftChecks extends InOneCase {

    DraftChecks(PaperOffice office) {
        super(office);
    }

    @Test
    void aDraftIsTheHoldersAloneIsNotValidatedAndLeavesTheCaseAsItIs() {
        Map<String, Object> half = Map.of("score", "not a number", "reason", "还在核对");
        refused("paper.holder-only", () -> papers.saveDraft(AMR_LI, task, half));
        engine.tasks().claim(AMR_LI, task);
        Map<String, Object> given = engine.tasks().open(AMR_LI, task).values();
        List<Cases.Step> trail = engine.cases().trail(applicant, number);

        papers.saveDraft(AMR_LI, task, Map.of("score", "not a number", "reason", "还在核对", "company", "read only"));
        long saved = leaves();
        papers.saveDraft(AMR_LI, task, half);

        assertThat(leaves()).as("the same again is no record").isEqualTo(saved);
        assertThat(draft(AMR_LI)).isEqualTo(half);
        assertThat(engine.tasks().open(AMR_LI, task).values()).isEqualTo(given);
        assertThat(engine.cases().trail(applicant, number)).isEqualTo(trail);
        refused("paper.holder-only", () -> papers.draft(AMR_WANG, task));
        refused("paper.holder-only", () -> papers.saveDraft(AMR_WANG, task, half));
        refused("task.other-department", () -> papers.draft(TAX_ZHAO, task));
        refused("paper.draft-too-long", () -> papers.saveDraft(AMR_LI, task, Map.of("reason", "x".repeat(200_000))));
    }

    @Test
    void aDraftOutlivesGivingBackAndEndsWithItsTask() throws SQLException {
        engine.tasks().claim(AMR_LI, task);
        papers.saveDraft(AMR_LI, task, Map.of("reason", "李的草稿"));
        engine.tasks().release(AMR_LI, task);
        engine.tasks().claim(AMR_WANG, task);
        assertThat(draft(AMR_WANG)).isEmpty();
        papers.saveDraft(AMR_WANG, task, Map.of("reason", "王的草稿"));
        engine.tasks().release(AMR_WANG, task);
        engine.tasks().claim(AMR_LI, task);
        assertThat(draft(AMR_LI)).isEqualTo(Map.of("reason", "李的草稿"));
        assertThat(rows("CH_DRAFT", "TASK_ID_", task)).isEqualTo(2);

        grant();

        assertThat(rows("CH_DRAFT", "TASK_ID_", task)).isZero();
    }

    @Test
    void aDeputyGoesOnFromTheDraftOfWhoIsAbsent() {
        Actor absent = person("p-" + UUID.randomUUID(), "amr", Role.CLERK, "amr");
        Actor deputy = person("p-" + UUID.randomUUID(), "amr", Role.CLERK, "amr");
        Duties duties = engine.workplace().duties();
        duties.enrol(List.of(absent, deputy));
        engine.tasks().claim(absent, task);
        papers.saveDraft(absent, task, Map.of("reason", "一半"));
        refused("paper.holder-only", () -> papers.draft(deputy, task));

        Instant now = Instant.now();
        duties.substitute(
                absent, new Duties.Cover(absent.personId(), deputy.personId(), now, now.plusSeconds(3600), Set.of()));

        assertThat(draft(deputy)).isEqualTo(Map.of("reason", "一半"));
        papers.saveDraft(deputy, task, Map.of("reason", "一半，另一半"));
        assertThat(draft(deputy)).isEqualTo(Map.of("reason", "一半，另一半"));
        assertThat(draft(absent)).isEqualTo(Map.of("reason", "一半"));
    }

    @Test
    void aDraftThatIsSavedWhileItsTaskIsCompletedIsNotLeftBehind() throws Exception {
        for (int round = 0; round < 6; round++) {
            number = engine.cases().start(applicant, "licence", LicenceParts.application(), "race " + round);
            task = task(AMR_LI);
            engine.tasks().claim(AMR_LI, task);
            List<String> outcomes = race(this::grant, () -> papers.saveDraft(AMR_LI, task, Map.of("reason", "迟到")));
            assertThat(outcomes.getFirst()).isEqualTo("done");
            assertThat(rows("CH_DRAFT", "TASK_ID_", task)).isZero();
        }
    }

    @Test
    void whoeverSavesTooMuchHasToWaitAndKeepsTheLastDraft() {
        Actor hasty = newClerk();
        engine.tasks().claim(hasty, task);
        Map<String, Object> large = Map.of("reason", "x".repeat(150_000));
        papers.saveDraft(hasty, task, large);
        long before = leaves();

        refused("paper.too-often", () -> papers.saveDraft(hasty, task, Map.of("reason", "y".repeat(150_000))));
        papers.saveDraft(hasty, task, large);

        assertThat(leaves()).isEqualTo(before);
        assertThat(draft(hasty)).isEqualTo(large);
        papers.saveDraft(hasty, task, Map.of("reason", "短"));
        assertThat(draft(hasty)).isEqualTo(Map.of("reason", "短"));
    }
}
